# The partition of `shop-split-brain`, with a quorum. Both have the same fixed waits, so that they can be shown side by
# side.
title: Deux déploiements, un seul « OK »
extends: ../../commun/etcd-boutique.yaml

description:
  clients:
    - { name: kubectl A, site: A, endpoints: [m1, m2] }
    - { name: kubectl B, site: B, endpoints: [m3] }
  # The default version of etcd, which has pre-vote.
  settings: { version: null }

story:
  - plus: 4s
    act: { type: write, client: kubectl A, key: image, value: v1 }
  - plus: 50ms
    cue: "Pour écrire, il faut deux voix."

  - plus: 50ms
    act: { type: cut, from: A, to: B }
  - plus: 3.02s
    cue: "m3, seul, demande des voix."
    focus: [A–B, m3]

  - plus: 50ms
    act: { type: write, client: kubectl A, key: image, value: v2 }
  - plus: 50ms
    act: { type: write, client: kubectl B, key: image, value: v3 }
  # Outlasts the client’s 5 s and the member’s 7 s timeouts, so that the write cannot succeed once the link is back.
  - plus: 8s
    cue: "« OK » pour A, rien pour B."
    focus: [kubectl B]

  - plus: 50ms
    act: { type: heal, from: A, to: B }
  - plus: 2s
    cue: "La v2, confirmée, est partout."
    focus: [kubectl A]
