# A is cut off from B and C but still gets customers. Source: CloudNativePG, issue 11280.
title: "Trois zones : A, coupé de tout, vend encore"
extends: ../../comparaison/third-zone.yaml

description:
  settings: { drawing: requests }

story:
  - plus: 25s
    cue: "Trois zones. Les clients entrent par A, qui porte le primaire."
    focus: [base-0]

  - plus: 5s
    act: { type: cut, from: A, to: B }
  - act: { type: cut, from: A, to: C }
  - event: primary-changed
    plus: 1s
    cue: "B promeut son réplica, mais le primaire de A écrit toujours."
    focus: [base-0, base-1]

  - event: primary-stopped
    plus: 1s
    cue: "Il finit par s’arrêter. A garde la VIP, et ne sert plus personne."
    focus: [load-balancer]
    expect: { service.served: 0 }

  - plus: 1s
    act: { type: heal, from: A, to: B }
  - act: { type: heal, from: A, to: C }
  - event: primary-demoted
    plus: 15s
    cue: "Les liens reviennent. Ce que A a vendu seul est perdu."
    focus: [clients]
    expect: { service.failed: 0 }
