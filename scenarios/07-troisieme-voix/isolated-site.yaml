# A is cut off from B and C, but not from its customers, twice: without the last two settings of public/reglages, then
# with them. They are made on a healthy cluster, since no API reaches an isolated site.
title: 'Trois zones : A coupé de tout, sans réglages puis avec'
extends: cut-link-cured.yaml

description:
  # cp3 restarts only between the two failures. With `$vmStart`, the second would meet the timers at another phase.
  vms: { cp3: { boot: 2min } }
  service: { trafficDistribution: PreferSameZone }

story:
  - plus: 25s
    cue: 'Trois zones. Les clients entrent par A, qui porte le primaire.'
    expect: { service.failed: 0, primary: base-0 }

  - plus: 1s
    act: { type: cut, from: A, to: B }
  - act: { type: cut, from: A, to: C }
  - event: primary-changed
    plus: 14s
    afterClick: 9s
    cue: 'Un réplica est promu : tout ce que A a vendu seul est perdu.'
    focus: [base-0, base-1]
    expect: { primary: base-1, managedDatabase.primaries.length: 2, service.failed: 0, service.lost: 500 }

  # Back to the start: the links return, then the primary. The slide skips what lies between two equal `afterClick`.
  - plus: 1ms
    afterClick: 100ms
    act: { type: heal, from: A, to: B }
  - act: { type: heal, from: A, to: C }
  # Left alone, the old primary would go on losing purchases until its shutdown ends.
  - act: { type: stop-part, part: pod, name: base-0 }
  - plus: 12s
    act: { type: start-part, part: pod, name: base-0 }
  - event: primary-demoted
    plus: 15s
    act: { type: stop-part, part: pod, name: base-1 }
  - event: primary-changed
    plus: 1s
    act: { type: start-part, part: pod, name: base-1 }
  - act: { type: kubectl, client: ops, verb: scale, workload: base, replicas: 3 }
  # The controllers' Lease returns to A too, as in the comparison. Their failover is part of the outage.
  - act: { type: stop-part, part: vm, name: cp3 }
  - plus: 30s
    act: { type: start-part, part: vm, name: cp3 }
  - event: vm-started
    where: { vm: cp3 }
    plus: 30s
    afterClick: 100ms
    act: { type: enable-setting, setting: synchronous }
  - plus: 1s
    afterClick: 5s
    act: { type: enable-setting, setting: releaseVip }
  - plus: 1s
    afterClick: 5.5s
    cue: 'On recommence : deux réglages, et un réplica sur C pour vendre sans B.'
    expect: { service.failed: 0, primary: base-0, pods.base-2.node: n4, workloads.base.alive: 3 }

  - plus: 1s
    act: { type: cut, from: A, to: B }
  - act: { type: cut, from: A, to: C }
  - plus: 40s
    afterClick: 5s
    cue: 'Sans copie, A ne confirme rien. Sa sonde échoue : il lâche la VIP.'
    expect: { service.served: 0, entryPoint.service.holders.length: 0 }

  - event: service-changed
    where: { failed: 0 }
    plus: 3s
    afterClick: 5s
    cue: 'Un réplica reprend en deux minutes environ : aucun achat n’est perdu.'
    focus: [rpo]
    expect:
      primary: base-1
      entryPoint.paths.0.entry: B
      service.longest: 1.6min
      # They are equal, so the second failure has lost nothing.
      service.lost: 500
      managedDatabase.lostBeforeSynchronous: 500
