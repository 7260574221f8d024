world: etcd
description:
  sites: [{ name: A }]
  links: []
  members: [{ name: m1, site: A }, { name: m2, site: A }, { name: m3, site: A }]
  clients: []
story:
  - { cue: Premier repère, plus: 3s }
  - { act: { type: crash, member: m1 }, plus: 1ms }
  - { cue: Deuxième repère, plus: 500ms }
  - { cue: Troisième repère, plus: 3s }
