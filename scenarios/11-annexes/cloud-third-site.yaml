# The third member runs on a cloud VM, at an illustrative round trip of 30 ms. B’s link to it is first routed through
# A, so it is cut when A is lost.
title: Une VM dans le cloud comme troisième site
extends: ../commun/etcd-trois-zones.yaml

description:
  sites: [{ name: A }, { name: B }, { name: cloud }]
  members: { m3: { site: cloud } }
  links:
    - { between: [A, B], latency: 1ms }
    - { between: [A, cloud], latency: 15ms }
    - { between: [B, cloud], latency: 15ms }
  clients: [{ name: kubectl, site: B, endpoints: [m2] }]

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - event: request-ended
    where: { outcome: ok }
    plus: 60ms
    cue: "m3 est à 30 ms : ça fonctionne, mais nous conseillons moins de 10 ms."
    focus: [B–cloud, kubectl]

  - plus: 50ms
    act: { type: lose-site, site: A }
  - act: { type: cut, from: B, to: cloud }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: request-ended
    plus: 20ms
    cue: "Si le VPN de B dépend de A, il tombe avec lui : B reste seul, sans quorum."
    focus: [B–cloud, kubectl]
    expect: { served.can: false }

  - plus: 50ms
    act: { type: heal, from: B, to: cloud }
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: request-ended
    where: { outcome: ok }
    plus: 60ms
    cue: "Avec son propre VPN, B a le quorum, mais chaque écriture attend le cloud."
    focus: [B–cloud, kubectl]
    expect: { served.can: true }
