# One control plane in each of three zones, with etcd. All kubelets renew their Lease at the same instant.
extends: hotes-trois-zones.yaml
world: platform-etcd
# With this seed, cp3 leads, so the loss of A needs no election.
seed: 1

description:
  vms:
    - { name: cp1, host: esx-a, role: control-plane, disk: site }
    - { name: cp2, host: esx-c, role: control-plane, disk: site }
    - { name: cp3, host: esx-b, role: control-plane, disk: site }
  settings: { leaseSpread: 0 }
