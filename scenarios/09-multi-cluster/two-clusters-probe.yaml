# A script promotes B after a silence, which a cut link produces too. Unlike in the comparison, half of the customers
# enter by B, so that both primaries sell.
title: "Deux clusters : un script bascule tout seul"
extends: ../comparaison/two-clusters.yaml

description:
  users:
    - { name: clients A, to: A, every: 200ms, writes: 2 }
    - { name: clients B, to: B, every: 200ms, writes: 2 }
  data: { failover: probe, silence: 30s }

story:
  - plus: 5.005s
    cue: "Un cluster par site et, pour cet essai, des clients des deux côtés."

  - plus: 1ms
    act: { type: cut, from: A, to: B }
  - plus: 20s
    afterClick: 5s
    cue: "Site éteint, ou lien coupé ? Pour le script, c’est le même silence."
    expect: { sites.A.decides: true, sites.B.decides: true, sites.B.holder.role: copy }

  - event: two-primaries
    plus: 9min 28s
    afterClick: 8s
    cue: "Le script promeut B : deux primaires vendent, pendant dix minutes."
    focus: [A/database, B/database]
    expect: { data.primaries.length: 2, users.clients A.canWrite: true, users.clients B.canWrite: true }

  - plus: 100ms
    act: { type: heal, from: A, to: B }
  - event: demoted
    plus: 2s
    cue: "On garde B, et on perd ce que A a vendu : dix minutes, un achat sur deux."
    focus: [A/database]
    expect: { data.primaries.length: 1, data.lostWrites: 1500 }
