# Two members on A and one on B. B’s member cannot tell the loss of A from a cut link.
title: "2/1 : sans A, plus de déploiement"
extends: ../../commun/etcd-boutique.yaml

description:
  clients:
    - { name: kubectl B, site: B, endpoints: [m3] }
    - { name: kubectl A, site: A, endpoints: [m1, m2] }

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl B, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "Deux membres sur A, un sur B : m3 a une voix sur trois."

  - plus: 50ms
    act: { type: lose-site, site: A }
  - plus: 50ms
    act: { type: write, client: kubectl B, key: image, value: v2 }
  - event: role-changed
    where: { member: m3, to: candidate }
    plus: 20ms
    cue: "A est perdu. m3 se présente : il a une voix, il lui en faut deux."
    focus: [m3]

  - event: request-ended
    where: { why: deadline }
    plus: 20ms
    cue: "m3 recommence, élection après élection. kubectl abandonne."
    focus: [m3, kubectl B]

  - plus: 50ms
    act: { type: restore-site, site: A }
  - event: role-changed
    where: { to: leader }
    plus: 20ms
    act: { type: write, client: kubectl B, key: image, value: v2 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "A revient : un leader est élu, et les écritures reprennent."
    focus: [A]

  - plus: 50ms
    act: { type: cut, from: A, to: B }
  - plus: 50ms
    act: { type: write, client: kubectl A, key: image, value: v3 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    act: { type: write, client: kubectl B, key: image, value: v4 }
  - event: request-ended
    where: { why: deadline }
    plus: 20ms
    cue: "Seul le lien est coupé : A déploie, mais m3 entend le même silence."
    focus: [A–B, m3]
    expect: { served.can: true, members.m3.role: candidate }

choices:
  - name: eteindre-a
    label: "Éteindre A"
    story:
      - plus: 50ms
        act: { type: lose-site, site: A }
      - plus: 50ms
        act: { type: write, client: kubectl B, key: image, value: v2 }
      - event: request-ended
        where: { why: deadline }
        plus: 20ms
        cue: "m3 est seul : plus aucune écriture ne passe."
        focus: [m3]
        expect: { served.can: false, members.m3.role: candidate }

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

  - name: couper
    label: "Couper le lien"
    story:
      - plus: 50ms
        act: { type: cut, from: A, to: B }
      - plus: 50ms
        act: { type: write, client: kubectl B, key: image, value: v3 }
      - plus: 3s
        act: { type: write, client: kubectl A, key: image, value: v2 }
      - event: request-ended
        where: { why: deadline }
        plus: 20ms
        cue: "A écrit toujours, mais m3 entend le même silence."
        focus: [m3]
        expect: { served.can: true, members.m3.role: candidate }
