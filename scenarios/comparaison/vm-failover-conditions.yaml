# `vm-failover.yaml` with the conditions under which it survives every failure. As VMware asks, the workers and the
# volumes are on the stretched storage too, so a site that loses it stops writing. Placement rules are “should”.
# Requests stay in their zone.
extends: vm-failover.yaml

description:
  vms:
    cp1: { placement: should }
    cp2: { placement: should }
    cp3: { placement: should }
    n1: { disk: stretched, placement: should }
    n2: { disk: stretched, placement: should }
    n3: { disk: stretched, placement: should }
  workloads:
    base: { volume: single }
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
  # Without this file's `failoverDelay`, the operator promotes the replica while the primary's VM is still starting.
  database: { extends: ../../public/reglages/base-bascule-vm.yaml }
  entryPoint: { releaseVip: true }
