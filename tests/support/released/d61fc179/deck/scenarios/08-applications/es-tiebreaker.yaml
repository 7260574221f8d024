# With two master-eligible nodes, only one votes. A voting-only tiebreaker in a third zone makes three voters. When A
# fails, B's node is elected with two votes, and forced awareness leaves A's copy unassigned.
title: "Elasticsearch : deux zones et une troisième voix"
extends: ../commun/elasticsearch-deux-zones.yaml

story:
  # Once the replica shard has started.
  - event: shard-started
    where: { primary: 0 }
    plus: 300ms
    cue: "L’awareness sépare les copies. Un seul nœud vote, pour rester impair."
    focus: [a1, b1]

  - plus: 200ms
    act: { type: start, node: tb }
  - event: config-changed
    where: { voters: 3 }
    plus: 500ms
    cue: "Un témoin arrive dans une troisième zone : trois voix, une par zone."
    focus: [tb]

  - plus: 300ms
    act: { type: lose-site, site: A }
  - plus: 1s
    act: { type: count, client: cB }
  - event: mode-changed
    where: { node: es-b, to: leader }
    plus: 20ms
    cue: "A tombe. Avec la voix du témoin, es-b est élu : deux sur trois."
    focus: [es-b]

  - event: shard-promoted
    plus: 2s
    act: { type: index, client: cB }
  - event: shard-kept-unassigned
    where: { why: forced-awareness }
    plus: 500ms
    cue: "Le master promeut b1. Le réglage, lui, évite de tout recopier sur B."
    focus: [b1]
