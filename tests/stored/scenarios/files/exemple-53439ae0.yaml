# Sur une diapositive : « scenario: ./scenarios/exemple.yaml ». Tous les champs : docs/scenarios.md.
title: Le site B tombe, puis revient
world: etcd
seed: 1

description:
  sites: [{ name: A }, { name: B }]
  links:
    - { between: [A, B], latency: 2.5ms }
  members:
    - { name: m1, site: A }
    - { name: m2, site: A }
    - { name: m3, site: B }
  clients:
    - { name: c1, site: A, endpoints: [m1, m2] }

# Une étape attend un événement (event) ou un délai (plus), puis agit (act) ou marque un clic (cue).
story:
  - event: role-changed
    where: { to: leader }
    plus: 500ms
    cue: "Trois membres, un leader."
  - plus: 100ms
    act: { type: lose-site, site: B }
  - plus: 3s
    act: { type: write, client: c1, key: x, value: "1" }
  - event: request-ended
    where: { outcome: ok }
    cue: "Le site B est perdu : à deux sur trois, on écrit encore."
  - plus: 1s
    act: { type: restore-site, site: B }
  - plus: 2s
    cue: "Le site B revient, et m3 rattrape son retard."
