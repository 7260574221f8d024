# With two master-eligible nodes, only one votes. A voting-only tiebreaker in a third zone makes three voters. When A
# fails, B's node is elected with two votes, and forced awareness leaves A's copy unassigned.
title: "Elasticsearch : deux zones et une troisième voix"
extends: ../commun/elasticsearch-deux-zones.yaml

description:
  # Two nodes per site. B needs a second one, or there would be nowhere to rebuild the copy anyway.
  nodes:
    es-a: { roles: [master, data] }
    es-b: { roles: [master, data] }
    a2: null
    b2: null
    tb: null
    es-c: { site: C, roles: [master, voting_only], startAt: null }
  indices: [{ name: produits, shards: 1, replicas: 1 }]
  clients: { cB: { nodes: [b1] } }

story:
  # Once the replica shard has started.
  - event: shard-started
    where: { primary: 0 }
    plus: 300ms
    cue: "L’allocation awareness range la copie en face de son primaire."
    focus: [a1, b1, copies]

  # At once, or the picture would show for an instant a count of votes that is about to change.
  - plus: 1µs
    act: { type: start, node: es-c }
  - event: config-changed
    where: { voters: 3 }
    plus: 500ms
    afterClick: 100ms
    cue: "Un témoin arrive dans une troisième zone : trois voix, une par zone."
    focus: [es-c]

  - plus: 300ms
    act: { type: lose-site, site: A }
  - event: mode-changed
    where: { node: es-b, to: leader }
    plus: 20ms
    afterClick: 10s
    cue: "A tombe. Avec la voix du témoin, es-b est élu : deux sur trois."
    focus: [es-b]

  - event: shard-promoted
    plus: 2s
    afterClick: 2.5s
    act: { type: index, client: cB }
  - event: request-ended
    plus: 1ms
    afterClick: 4.5s
    cue: "La copie devient primaire : on écrit de nouveau, sur B seul."
    focus: [b1]

choices:
  - name: sans-temoin
    label: "Sans témoin"
    story:
      - plus: 300ms
        act: { type: lose-site, site: A }
      - plus: 5s
        cue: "A tombe avec la seule voix : B ne peut élire aucun master."
        focus: [es-b]
        expect: { masters.length: 0 }

  - name: avec-temoin
    label: "Avec témoin"
    story:
      - plus: 1µs
        act: { type: start, node: es-c }
      - event: config-changed
        where: { voters: 3 }
        plus: 800ms
        afterClick: 1s
        act: { type: lose-site, site: A }
      - event: mode-changed
        where: { node: es-b, to: leader }
        plus: 20ms
        cue: "A tombe. Avec la voix de C, es-b devient master."
        focus: [es-b]
        expect: { masters.length: 1 }
