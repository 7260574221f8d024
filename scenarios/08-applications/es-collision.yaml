# The master fails. The seed makes both survivors campaign at once, so the first election fails and is retried.
title: "Elasticsearch : deux candidats en même temps"
world: elasticsearch
seed: 86

description:
  sites: [{ name: A }, { name: B }, { name: C }]
  links:
    - { between: [A, B], latency: 10ms }
    - { between: [B, C], latency: 10ms }
    - { between: [C, A], latency: 10ms }
  nodes:
    - { name: es-a, site: A, roles: [master] }
    - { name: es-b, site: B, roles: [master] }
    - { name: es-c, site: C, roles: [master] }
  indices: []
  clients: []

story:
  - plus: 3s
    cue: "Trois nœuds éligibles. Si le master tombe, chacun tire un délai au hasard."

  - plus: 300ms
    act: { type: crash, node: es-a }
  - event: join-refused
    nth: 2
    plus: 30ms
    cue: "Le master tombe. Deux délais trop proches : chacun vote pour soi."
    focus: [es-b, es-c]

  - event: mode-changed
    where: { node: es-b, to: leader }
    plus: 300ms
    cue: "Nouveau tirage, sur une plage plus large : es-b part seul, il est élu."
    focus: [es-b]
