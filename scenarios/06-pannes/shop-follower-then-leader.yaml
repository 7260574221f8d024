# A follower, then the leader, stops during a release. Source: etcd, “Failure modes”.
title: Un follower tombe, puis le leader
extends: ../commun/etcd-boutique.yaml
seed: 37

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "m1 est leader, m2 et m3 le suivent."
    expect: { members.m1.role: leader }

  - plus: 50ms
    act: { type: crash, member: m3 }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    afterClick: 5.2s
    cue: "Un follower tombe : les deux autres suffisent, et la v2 passe."
    focus: [m3]

  - plus: 50ms
    act: { type: restart, member: m3 }
  - event: applied
    where: { member: m3, index: 3 }
    # Until m3 is no longer drawn as just restarted.
    plus: 3.05s
    cue: "À son retour, m3 reçoit ce qu’il a manqué."
    focus: [m3]

  - plus: 50ms
    act: { type: crash, member: m1 }
  - event: role-changed
    where: { to: leader }
    plus: 20ms
    afterClick: 6.5s
    cue: "Le leader tombe : les écritures reprennent après une élection."
    focus: [m2]
    expect: { served.can: true, members.m2.role: leader }

choices:
  - { name: tuer-m3, label: "Tuer m3", default: true }

  - name: tuer-m1
    label: "Tuer m1"
    story:
      - plus: 50ms
        act: { type: crash, member: m1 }
      - event: role-changed
        where: { to: leader }
        plus: 20ms
        act: { type: write, client: kubectl, key: image, value: v2 }
      - event: request-ended
        where: { outcome: ok }
        plus: 20ms
        cue: "Après un délai et une élection, les écritures reprennent."
        focus: [kubectl]
        expect: { served.can: true, members.m1.status: down }

  - name: arreter-m1
    label: "Arrêter m1"
    story:
      - plus: 50ms
        act: { type: terminate, member: m1 }
      - event: role-changed
        where: { to: leader }
        plus: 200ms
        act: { type: write, client: kubectl, key: image, value: v2 }
      - event: request-ended
        where: { outcome: ok }
        plus: 20ms
        cue: "Arrêté proprement, m1 a passé la main avant de partir."
        focus: [kubectl]
        expect: { served.can: true, members.m1.status: down }
