# A hub administers one cluster per site. Losing it does not affect users or releases.
title: "Un méta-cluster : le hub tombe"
extends: ../labo/fleet/two-clusters.yaml

description:
  hub: { manages: [A, B] }

story:
  - plus: 3s
    cue: "Un cluster par site et, au-dessus, un méta-cluster : le hub."
    focus: [Hub]

  - plus: 500ms
    act: { type: set-policy }
  - event: policy-applied
    nth: 2
    plus: 1ms
    cue: "On écrit un réglage sur le hub, et chaque cluster vient l’y chercher."
    focus: [Hub]

  - plus: 500ms
    act: { type: stop-hub }
  - plus: 500ms
    act: { type: deploy, cluster: A }
  - plus: 300ms
    act: { type: deploy, cluster: B }
  - plus: 1.2s
    cue: "Le hub est mort : le trafic continue, les déploiements aussi."
    focus: [A/app, B/app]
