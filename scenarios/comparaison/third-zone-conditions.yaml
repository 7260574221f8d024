# `third-zone.yaml` with the conditions under which it survives every failure. As CloudNativePG recommends, the database
# has an instance in each zone, on a volume of that zone; a write waits for one replica. Requests stay in their zone.
extends: third-zone.yaml

description:
  vms:
    # Reserved for the database. A shop pod evicted to C would otherwise get requests that a cut link makes it fail.
    n4: { host: esx-c, role: node, disk: site, taints: [{ key: postgres, effect: NoSchedule }] }
  workloads:
    base: { replicas: 3, on: [n1, n2, n4], tolerations: [{ key: postgres, operator: Exists }] }
    # As in public/reglages/boutique.yaml. No pod goes back to a repaired zone until someone restarts its Deployment.
    boutique:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: boutique } }
          matchLabelKeys: [pod-template-hash]
    operateur:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: operateur } }
          matchLabelKeys: [pod-template-hash]
  service: { trafficDistribution: PreferSameZone }
  # The file is for CloudNativePG 1.31, and keeps the default delays of the primary's Lease.
  database: { extends: ../../public/reglages/base-trois-zones.yaml, synchronous: true, primaryLease: {} }
  entryPoint: { releaseVip: true }
