# What the stretched clusters of `comparaison/` share: a shop on both sites, the database's primary on A, its replica
# and its operator on B, and a load balancer on each site behind a virtual IP. Each file adds its control planes.
extends: boutique-avec-base.yaml
world: platform-etcd
seed: 2

description:
  workloads: { boutique: { on: [n1, n3] } }
  service: { rate: 180 }
  entryPoint: { sites: [A, B] }
