# The scheduler places a pod once, so nothing moves back to a site that returns.
title: "A revient, mais pas ses pods"
extends: ../commun/trois-control-planes.yaml

description:
  vms:
    n1: { host: esx-a, role: node }
    n2: { host: esx-b, role: node }
  workloads: [{ name: boutique, kind: deployment, replicas: 2, on: [n1, n2] }]
  service: { name: boutique, rate: 180, workload: boutique, capacity: 200 }

story:
  - plus: 25s
    cue: "La boutique a un pod sur A, et un sur B."

  - plus: 5.05s
    act: { type: lose-site, site: A }
  - event: pod-ready
    plus: 1s
    cue: "A est éteint : son pod a été remplacé sur B."
    afterClick: 4.5s
    focus: [boutique-3]

  - plus: 5s
    act: { type: restore-site, site: A }
  - event: node-ready
    where: { node: n1 }
    plus: 2min
    cue: "A revient, et reste vide : Kubernetes ne déplace pas un pod qui tourne."
    afterClick: 3.5s
    focus: [A]
    expect: { nodes.n1.ready: true, pods.boutique-2.node: n2, pods.boutique-3.node: n2 }
