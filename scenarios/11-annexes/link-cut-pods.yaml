# B is cut off from the majority. Its kubelet never hears of the eviction, so its pod runs beside the replacement.
title: "Lien coupé : A remplace des pods qui tournent encore"
extends: ../commun/hotes-deux-sites.yaml
world: platform-etcd
seed: 2

description:
  vms:
    - { name: cp1, host: esx-a, role: control-plane, disk: site }
    - { name: cp2, host: esx-a, role: control-plane, disk: site }
    - { name: cp3, host: esx-b, role: control-plane, disk: site }
    - { name: n1, host: esx-a, role: node }
    - { name: n2, host: esx-b, role: node }
  workloads: [{ name: boutique, kind: deployment, replicas: 2, on: [n1, n2] }]
  service: { name: boutique, rate: 180, workload: boutique, capacity: 200 }
  settings: { leaseSpread: 0 }

story:
  - plus: 25s
    cue: "Deux pods, un par site. On va couper le lien, sans rien éteindre."
    focus: [A–B]

  - plus: 5.05s
    act: { type: cut, from: A, to: B }
  - event: pod-ready
    plus: 1s
    cue: "Six minutes plus tard, A a remplacé le pod de B, qui tourne toujours."
    afterClick: 5s
    focus: [boutique-2, boutique-3]
    expect: { workloads.boutique.alive: 3, pods.boutique-2.status: Terminating }

  - plus: 5s
    act: { type: heal, from: A, to: B }
  - event: pod-gone
    plus: 12s
    cue: "Le lien revient : le kubelet de B apprend l’éviction, et arrête son pod."
    afterClick: 3.5s
    focus: [B]
    expect: { workloads.boutique.alive: 2 }
