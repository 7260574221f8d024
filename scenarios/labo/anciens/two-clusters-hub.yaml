# A hub administers one cluster per site. Losing it does not affect users.
#
# The lab lists `two-clusters-tools` instead. This file is kept for its id and its links.
title: "Un méta-cluster : le hub tombe"
extends: ../fleet/two-clusters.yaml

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
    focus: [A/policy, B/policy]

  - plus: 500ms
    act: { type: stop-hub }
  - plus: 2s
    cue: "Le hub est mort : le trafic continue, sans gestion centrale."
    focus: [A/app, B/app]

choices:
  - name: arreter-le-hub
    label: "Arrêter le hub"
    story:
      - plus: 500ms
        act: { type: stop-hub }
      - plus: 2s
        cue: "Sans le hub, les deux clusters servent toujours leurs clients."
        expect: { sites.A.decides: true, sites.B.decides: true }

  - name: eteindre-a
    label: "Éteindre A"
    story:
      - plus: 500ms
        act: { type: lose-site, site: A }
      - plus: 5s
        cue: "Le hub tourne, mais il ne bascule pas la base sur B."
        focus: [B/database]
        expect: { sites.B.holder.role: copy }
