# The third member runs on a cloud VM, at an illustrative round trip of 30 ms. The last steps cut the link from B to C,
# which is what the loss of A does when that link is routed through A.
title: Une VM dans le cloud comme troisième site
extends: ../commun/etcd-trois-zones.yaml

description:
  links:
    - { between: [A, B], latency: 1ms }
    - { between: [A, C], latency: 15ms }
    - { between: [B, C], latency: 15ms }
  clients: [{ name: kubectl, site: B, endpoints: [m2] }]

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 60ms
    cue: "C est dans le cloud. A et B font le quorum sans l’attendre."
    focus: [B–C, kubectl]

  - plus: 50ms
    act: { type: lose-site, site: A }
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: request-ended
    where: { outcome: ok }
    plus: 60ms
    cue: "Sans A, chaque écriture doit attendre le cloud."
    focus: [B–C, kubectl]

  - plus: 50ms
    act: { type: cut, from: B, to: C }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v3 }
  - event: request-ended
    plus: 20ms
    cue: "Et si le VPN du cloud passait par A, B reste seul, sans quorum."
    focus: [B–C, kubectl]
