# The cut link of `room-chooses`, then A cut off from everything. The settings of public/reglages are enabled one by
# one, to show what each does. On a real cluster they must be there beforehand: no API reaches an isolated site.
title: "Trois zones : le lien coupé, avec trois réglages"
extends: ../comparaison/third-zone.yaml

description:
  vms:
    n4: { host: esx-c, role: node, disk: site, taints: [{ key: postgres, effect: NoSchedule }] }
  workloads:
    base: { prefer: [n1, n2, n4], tolerations: [{ key: postgres, operator: Exists }] }
  clients: [{ name: ops, site: B }]
  settings: { drawing: requests }

story:
  - plus: 25s
    act: { type: cut, from: A, to: B }
  - plus: 3s
    cue: "Le lien est toujours coupé : une requête sur deux s’y perd."
    expect: { service.failed: 90 }

  - plus: 100ms
    act: { type: enable-setting, setting: trafficDistribution }
  - plus: 1s
    afterClick: 2s
    cue: "Chaque requête reste dans sa zone : A sert seul tous ses clients."
    focus: [clients]
    expect: { service.failed: 0, entryPoint.paths.length: 1, entryPoint.paths.0.podSite: A }

  - plus: 1s
    act: { type: cut, from: A, to: C }
  - event: primary-changed
    plus: 10s
    afterClick: 6.5s
    cue: "Ça ne suffit pas : coupé de tout, A vend, et ces achats sont perdus."
    focus: [base-0]
    expect: { primary: base-1, managedDatabase.primaries.length: 2, service.failed: 0 }

  # At once, so that the count of lost purchases stays the same.
  - plus: 1µs
    act: { type: enable-setting, setting: synchronous }
  - plus: 1s
    afterClick: 2.5s
    act: { type: kubectl, client: ops, verb: scale, workload: base, replicas: 3 }
  - plus: 15s
    afterClick: 5.5s
    cue: "Sans copie sur un autre site, A ne confirme plus aucun achat."
    focus: [synchronous]
    expect: { service.served: 0, pods.base-2.node: n4, pods.base-2.alive: true }

  - plus: 100ms
    act: { type: enable-setting, setting: releaseVip }
  - event: service-changed
    where: { failed: 0 }
    plus: 2s
    afterClick: 5s
    cue: "A lâche la VIP : les clients passent par B, et plus rien ne se perd."
    focus: [releaseVip, clients]
    expect: { service.failed: 0, entryPoint.paths.0.entry: B, entryPoint.service.holders.length: 1 }
