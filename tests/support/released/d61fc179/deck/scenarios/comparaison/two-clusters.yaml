# One cluster per site. B's API never stops, but a person must promote B's copy of the database.
extends: ../labo/fleet/two-clusters.yaml

story:
  - plus: 30.7s
    act: { type: lose-site, site: A }
  - plus: $decision + $commands
    act: { type: promote, site: B }
  - act: { type: route, users: clients A, to: B }
  - plus: 10s
    cue: "Tous les clients sont servis."
