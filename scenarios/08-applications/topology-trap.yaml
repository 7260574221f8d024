# A strict spread constraint counts every labelled zone, even one where no pod can run, such as a lost site. B holds the
# minority of control planes, so the scheduler keeps running.
title: 'Deux zones : la répartition stricte bloque les remplaçants'
extends: ../commun/hotes-deux-sites.yaml
world: platform-etcd
seed: 2

description:
  vms:
    - { name: cp1, host: esx-a, role: control-plane, disk: site, labels: { topology.kubernetes.io/region: r1 } }
    - { name: cp2, host: esx-a, role: control-plane, disk: site, labels: { topology.kubernetes.io/region: r1 } }
    - { name: cp3, host: esx-b, role: control-plane, disk: site, labels: { topology.kubernetes.io/region: r1 } }
    - { name: n1, host: esx-a, role: node, labels: { topology.kubernetes.io/region: r1 } }
    - { name: n2, host: esx-a, role: node, labels: { topology.kubernetes.io/region: r1 } }
    - { name: n3, host: esx-b, role: node, labels: { topology.kubernetes.io/region: r1 } }
    - { name: n4, host: esx-b, role: node, labels: { topology.kubernetes.io/region: r1 } }
  # `spread`: `hard` is DoNotSchedule, `honor` adds nodeTaintsPolicy: Honor, and `soft` is ScheduleAnyway.
  workloads: [{ name: boutique, kind: deployment, replicas: 4, on: [n1, n2, n3, n4], spread: hard }]
  service: { name: boutique, rate: 300, workload: boutique, capacity: 100 }
  clients: [{ name: kubectl, site: A }]
  settings: { leaseSpread: 0 }

story:
  - plus: 24s
    cue: 'Chez vous, c’est à vous de poser les labels : un site, une zone.'
    focus: [labels]

  - plus: 1s
    cue: 'La contrainte : au plus un pod d’écart entre les zones.'
    focus: [maxSkew]

  # Just after the Lease renewals at 30 s, so that detection takes the whole grace period.
  - plus: 5.05s
    act: { type: lose-site, site: B }
  - event: overloaded
    plus: 2s
    cue: 'B s’éteint. Bientôt, tout va aux deux pods de A, qui sont débordés.'
    afterClick: 7s
    focus: [clients]
    expect: { controlPlane.gracePeriod: 50s }

  - event: pod-pending
    where: { why: spread }
    nth: 2
    plus: 2s
    cue: 'B est vide, mais sa zone compte encore : les remplaçants restent Pending.'
    afterClick: 3s
    focus: [maxSkew, pending]
    expect: { workloads.boutique.alive: 2 }

  - plus: 1s
    act: { type: enable-setting, setting: nodeTaintsPolicy }
  - event: service-changed
    where: { failed: 0, degraded: 0 }
    plus: 2s
    cue: 'Avec cette ligne, la zone morte ne compte plus : tout démarre sur A.'
    afterClick: 7.5s
    focus: [nodeTaintsPolicy]
    expect: { workloads.boutique.alive: 4 }

choices:
  - name: eteindre-b
    label: 'Éteindre B'
    story:
      - plus: 5.05s
        act: { type: lose-site, site: B }
      - plus: 8min
        cue: 'Huit minutes après, les remplaçants sont toujours Pending.'
        focus: [pending]
        expect: { workloads.boutique.alive: 2 }

  - name: rallumer-b
    label: 'Puis le rallumer'
    story:
      - plus: 5.05s
        act: { type: lose-site, site: B }
      - plus: 7min
        act: { type: restore-site, site: B }
      - event: service-changed
        where: { failed: 0, degraded: 0 }
        plus: 2s
        cue: 'Les remplaçants ne démarrent qu’au retour de B.'
        focus: [clients]
        expect: { workloads.boutique.alive: 4 }

  - name: honor
    label: 'Ajouter la ligne'
    story:
      - plus: 5.05s
        act: { type: enable-setting, setting: nodeTaintsPolicy }
      - plus: 1s
        act: { type: lose-site, site: B }
      - plus: 8min
        cue: 'Huit minutes après, les quatre pods tournent sur A.'
        focus: [clients]
        expect: { workloads.boutique.alive: 4 }
