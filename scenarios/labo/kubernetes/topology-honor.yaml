# `topology-trap` with nodeTaintsPolicy: Honor, which leaves the lost zone out of the count.
title: "Deux zones : nodeTaintsPolicy écarte la zone morte"
extends: ../../08-applications/topology-trap.yaml

description:
  workloads: { boutique: { spread: honor } }

story:
  - plus: 25s
    cue: "Une ligne de plus : ne compter que les nœuds utilisables."
    focus: [nodeTaintsPolicy]

  # Just after the Lease renewals at 30 s, so that detection takes the whole grace period.
  - plus: 5.05s
    act: { type: lose-site, site: B }
  - event: overloaded
    plus: 2s
    cue: "Même panne : B s’éteint, et Kubernetes attend cinq minutes."
    focus: [clients]

  - event: service-changed
    where: { failed: 0, degraded: 0 }
    plus: 2s
    cue: "La zone morte ne compte plus : les remplaçants démarrent sur A."
    focus: [nodeTaintsPolicy, boutique-5, boutique-6]
    expect: { workloads.boutique.alive: 4 }

choices:
  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: B }
      - plus: 8min
        cue: "Huit minutes après, les quatre pods tournent sur A."
        focus: [clients]
        expect: { workloads.boutique.alive: 4 }

  - name: eteindre-a
    label: "Éteindre A"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - plus: 8min
        cue: "Sans A, plus de quorum : aucun réglage ne remplace les pods."
        expect: { controlPlane.answers: false, workloads.boutique.alive: 2 }
