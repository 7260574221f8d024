# One write to the shop’s Deployment, from kubectl to the quorum.
title: Un déploiement, jusqu’au quorum
extends: ../commun/etcd-boutique.yaml

description:
  drawLogs: true
  # Slow enough for the entry to be visibly on its way to m3 when kubectl is answered.
  links: [{ between: [A, B], latency: 8ms }]

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: port, value: "443" }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 40ms
    cue: "La v1 est passée. Chaque membre tient un journal, avec les mêmes lignes."

  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: appended
    where: { member: m1 }
    plus: 55µs
    afterClick: 3s
    cue: "Le leader ajoute la v2 à son journal : une seule copie, rien n’est acquis."
    focus: [m1]

  - event: committed
    where: { member: m1 }
    plus: 20µs
    afterClick: 4.5s
    cue: "m2 l’a aussi : commitée à deux sur trois, sans B. Le « OK » est en route."
    focus: [m2]
    expect: { members.m1.role: leader, quorum: 2 }

  - event: request-ended
    where: { outcome: ok }
    plus: 600µs
    cue: "kubectl reçoit son « OK », alors que m3 n’a pas encore la v2."
    focus: [kubectl, A–B]
    expect: { members.m1.lastIndex: 4, members.m3.lastIndex: 3 }

choices:
  - name: sans-m3
    label: "Sans m3"
    story:
      - plus: 50ms
        act: { type: crash, member: m3 }
      - plus: 50ms
        act: { type: write, client: kubectl, key: image, value: v2 }
      - event: request-ended
        where: { outcome: ok }
        plus: 20µs
        cue: "m1 et m2 suffisent : la v2 est commitée sans attendre B."
        focus: [m2]
        expect: { members.m2.lastIndex: 4, members.m3.lastIndex: 3 }

  - name: sans-m2
    label: "Sans m2"
    story:
      - plus: 50ms
        act: { type: crash, member: m2 }
      - plus: 50ms
        act: { type: write, client: kubectl, key: image, value: v2 }
      - event: request-ended
        where: { outcome: ok }
        plus: 20µs
        cue: "Le « OK » a dû attendre m3, sur l’autre site."
        focus: [m3]
        expect: { members.m2.lastIndex: 3, members.m3.lastIndex: 4 }

  - name: seul
    label: "m1 seul"
    story:
      - plus: 50ms
        act: { type: crash, member: m2 }
      - plus: 50ms
        act: { type: crash, member: m3 }
      - plus: 50ms
        act: { type: write, client: kubectl, key: image, value: v2 }
      - event: request-ended
        where: { why: deadline }
        plus: 20ms
        cue: "Une copie sur trois : la v2 n’est pas commitée."
        focus: [m1]
        expect: { served.can: false, members.m1.lastIndex: 4 }
