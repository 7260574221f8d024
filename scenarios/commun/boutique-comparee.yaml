# What the stretched clusters of `comparaison/` share: a shop on both sites, the database's primary on A and its
# asynchronous replica on B, each on a volume of its own site, and a pod of its operator per site. Customers enter by A,
# through a virtual IP set up as in kubeadm's guide. Each file adds its control planes.
extends: boutique-avec-base.yaml
world: platform-etcd
seed: 2

description:
  workloads:
    boutique: { on: [n1, n3] }
    operateur: { replicas: 2, on: [n1, n3] }
  # Every request is a purchase. One pod can serve them all.
  service: { rate: 5, capacity: 6 }
  entryPoint: { sites: [A, B] }
  # The version on which the cut link was tried.
  settings: { minor: 34 }
