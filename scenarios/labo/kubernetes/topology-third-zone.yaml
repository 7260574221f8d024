# A strict spread constraint counts every labelled zone, even one where no pod can run, such as a zone that holds only a
# control plane.
title: Une zone sans worker bloque la répartition stricte
extends: ../../commun/hotes-trois-zones.yaml
world: platform-etcd
seed: 2

description:
  vms:
    - { name: cp1, host: esx-a, role: control-plane, disk: site, labels: { topology.kubernetes.io/region: r1 } }
    - { name: cp2, host: esx-b, role: control-plane, disk: site, labels: { topology.kubernetes.io/region: r1 } }
    - { name: cp3, host: esx-c, role: control-plane, disk: site, labels: { topology.kubernetes.io/region: r1 } }
    - { name: n1, host: esx-a, role: node, labels: { topology.kubernetes.io/region: r1 } }
    - { name: n2, host: esx-b, role: node, labels: { topology.kubernetes.io/region: r1 } }
  # `spread`: `hard` is DoNotSchedule, `honor` adds nodeTaintsPolicy: Honor, and `soft` is ScheduleAnyway.
  workloads: [{ name: boutique, kind: deployment, replicas: 2, on: [n1, n2], spread: hard }]
  service: { name: boutique, rate: 150, workload: boutique, capacity: 100 }
  clients: [{ name: kubectl, site: A }]
  settings: { leaseSpread: 0 }

story:
  - plus: 25s
    cue: "C n’a qu’un control plane. Passons de deux à quatre pods."
    focus: [cp3]

  - plus: 5s
    act: { type: kubectl, client: kubectl, verb: scale, workload: boutique, replicas: 4 }
  - event: pod-pending
    where: { why: spread }
    nth: 2
    plus: 2s
    cue: "C compte pour 0 pod. Le remède : nodeTaintsPolicy à Honor."
    focus: [whenUnsatisfiable, pending]
