# One write to the shop’s Deployment, from kubectl to the quorum.
title: Un déploiement, jusqu’au quorum
extends: ../commun/etcd-boutique.yaml

description:
  drawLogs: true
  # Slow enough for the entry to be visibly on its way to m3 when it commits.
  links: [{ between: [A, B], latency: 3.5ms }]
  clients: [{ name: kubectl, site: B, endpoints: [m3] }]

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: port, value: "443" }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "Chaque membre tient un journal : les mêmes lignes, dans le même ordre."

  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: appended
    where: { member: m1 }
    plus: 150µs
    cue: "Le leader ajoute la v2 à son journal : une seule copie, rien n’est acquis."
    focus: [m1]

  - event: committed
    where: { member: m2 }
    plus: 20µs
    cue: "m2 l’a aussi : à deux sur trois, elle est commitée, sans attendre m3."
    focus: [m2]
    expect: { members.m1.role: leader, quorum: 2 }

  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "m3 la reçoit à son tour, et kubectl rend la main."
    focus: [m3, kubectl]
