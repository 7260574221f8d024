# An isolated leader’s uncommitted write is lost. Source: etcd, “Failure modes”.
title: La mise en production qui n’a pas eu lieu
extends: ../commun/etcd-boutique.yaml

description:
  drawLogs: true
  clients:
    - { name: kubectl A, site: A, endpoints: [m1, m2] }
    - { name: kubectl B, site: B, endpoints: [m3] }

story:
  - event: role-changed
    where: { to: leader }
    plus: 600ms
    act: { type: write, client: kubectl A, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "La v1 est passée. Le réseau du leader va se couper pendant la v2."
    expect: { members.m1.role: leader }

  - plus: 50ms
    act: { type: write, client: kubectl A, key: image, value: v2 }
  - event: appended
    where: { member: m1 }
    plus: 10µs
    afterClick: 3.5s
    act: { type: isolate, member: m1 }
  - plus: 20ms
    afterClick: 6s
    cue: "m1 est coupé de tout. Lui seul a la v2 : elle n’est pas commitée."
    focus: [m1]

  - event: role-changed
    where: { to: leader }
    plus: 20ms
    afterClick: 5s
    cue: "Les deux autres élisent un leader, qui n’a pas la v2."

  - plus: 20ms
    act: { type: write, client: kubectl B, key: replicas, value: "5" }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "À la même place du journal, ils commitent une autre ligne."
    focus: [m1]

  - plus: 50ms
    act: { type: rejoin, member: m1 }
  - event: applied
    where: { member: m1, index: 4 }
    plus: 20ms
    cue: "m1 revient : le leader lui impose son journal, et la v2 est écrasée."
    focus: [m1, kubectl A]

choices:
  - name: breve
    label: "Coupure brève"
    story:
      - plus: 50ms
        act: { type: isolate, member: m1 }
      - plus: 50ms
        act: { type: write, client: kubectl A, key: image, value: v2 }
      - plus: 300ms
        act: { type: rejoin, member: m1 }
      - event: request-ended
        where: { outcome: ok }
        plus: 20ms
        cue: "m1 revient avant toute élection : la v2 est commitée."
        focus: [m1]
        expect: { members.m1.role: leader, members.m2.lastIndex: 3 }

  - name: longue
    label: "Coupure longue"
    story:
      - plus: 50ms
        act: { type: isolate, member: m1 }
      - plus: 50ms
        act: { type: write, client: kubectl A, key: image, value: v2 }
      - event: role-changed
        where: { to: leader }
        plus: 20ms
        act: { type: write, client: kubectl B, key: replicas, value: '5' }
      - event: request-ended
        where: { outcome: ok }
        plus: 70ms
        act: { type: rejoin, member: m1 }
      - event: applied
        where: { member: m1, index: 4 }
        plus: 20ms
        afterClick: 12s
        cue: "m1 revient après l’élection : sa v2 est écrasée."
        focus: [m1]
        expect: { members.m1.role: follower }
