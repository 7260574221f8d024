# Two members on A and one on B. Without A, B’s member stands for election for ever.
title: "2/1 : sans A, une voix ne suffit pas"
extends: ../labo/etcd/shop-two-one.yaml

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl B, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "Deux membres sur A, un sur B, comme à onze heures."

  - plus: 50ms
    act: { type: lose-site, site: A }
  - event: role-changed
    where: { member: m3, to: candidate }
    plus: 20ms
    cue: "A est perdu. m3 se présente : il a une voix, il lui en faut deux."
    focus: [m3]

  - plus: 50ms
    act: { type: write, client: kubectl B, key: image, value: v2 }
  - event: request-ended
    where: { why: deadline }
    plus: 20ms
    afterClick: 5.5s
    cue: "m3 recommence, élection après élection. kubectl abandonne."
    focus: [m3, kubectl B]
    expect: { served.can: false, members.m3.role: candidate }

choices:
  - { name: eteindre-a, label: "Éteindre A", default: true }

  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 50ms
        act: { type: lose-site, site: B }
      - plus: 50ms
        act: { type: write, client: kubectl A, key: image, value: v2 }
      - event: request-ended
        where: { outcome: ok }
        plus: 20ms
        cue: "A garde deux voix sur trois : les écritures passent."
        focus: [kubectl A]
        expect: { served.can: true }
