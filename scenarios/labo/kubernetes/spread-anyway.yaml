# `spread-trap`, fixed with ScheduleAnyway.
title: "Remède : ScheduleAnyway"
extends: spread-trap.yaml

description:
  workloads: { web: { spread: soft } }
  settings: { drawing: spread }

story:
  - plus: 25s
    cue: "Quatre pods, deux par zone, maxSkew 1. Il en faut trois pour servir tout le monde."

  # Just after the Lease renewals at 30 s, so that detection takes the whole grace period.
  - plus: 5.05s
    act: { type: lose-site, site: A }
  - event: overloaded
    plus: 2s
    cue: "A tombe, Kubernetes attend. Deux pods sur quatre : 300 requêtes, de la place pour 200."

  - event: relieved
    plus: 2s
    cue: "Avec ScheduleAnyway, l’écart n’est qu’un souhait : les remplaçants naissent sur B."

  - plus: 30s
    act: { type: restore-site, site: A }
  - event: pod-gone
    nth: 2
    plus: 15s
    cue: "A revient : rien ne se rééquilibre tout seul, les quatre pods restent sur B."
