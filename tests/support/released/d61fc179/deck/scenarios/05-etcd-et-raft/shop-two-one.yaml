# Two members on A and one on B. B’s member cannot tell the loss of A from a cut link.
title: "2/1 : sans A, plus de déploiement"
extends: ../commun/etcd-boutique.yaml

description:
  clients: [{ name: kubectl, site: B, endpoints: [m3] }]

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "Deux membres sur A, un sur B : m3 a une voix sur trois."

  - plus: 50ms
    act: { type: lose-site, site: A }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: role-changed
    where: { member: m3, to: candidate }
    plus: 20ms
    cue: "A est perdu. m3 se présente : il a une voix, il lui en faut deux."
    focus: [m3]

  - event: request-ended
    where: { why: deadline }
    plus: 20ms
    cue: "m3 recommence, élection après élection. kubectl abandonne."
    focus: [m3, kubectl]

  - plus: 50ms
    act: { type: restore-site, site: A }
  - event: role-changed
    where: { to: leader }
    plus: 20ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "A revient : un leader est élu, et le déploiement, relancé, passe."
    focus: [A]

  - plus: 50ms
    act: { type: cut, from: A, to: B }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v3 }
  - event: request-ended
    where: { why: deadline }
    plus: 20ms
    cue: "Seul le lien est coupé : A vit, mais m3 entend le même silence."
    focus: [A–B, m3]
