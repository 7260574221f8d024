title: Kafka perd le site A
world: kafka
description:
  sites: [A, B, C]
  controllers: [{ name: k1, site: A }, { name: k2, site: B }, { name: k3, site: C }]
  brokers: [{ name: b1, site: A }, { name: b2, site: B }, { name: b3, site: C }]
  topics: [{ name: commandes, replicas: [b1, b2, b3], min.insync.replicas: 2 }]
  producers: [{ name: boutique, site: B, topic: commandes, acks: all, every: 2s }]
story:
  - plus: 7s
    cue: "Trois répliques, une par site."
  - plus: 500ms
    act: { type: lose-site, site: A }
  - event: ended
    where: { outcome: acknowledged }
    plus: 1s
    cue: "A est éteint : un autre leader est élu, et rien n’est perdu."
    expect: { partitions.commandes.lost: 0 }
choices:
  - { name: eteindre-a, label: "Éteindre A", default: true }
  - name: eteindre-c
    label: "Éteindre C"
    story:
      - { plus: 500ms, act: { type: lose-site, site: C } }
      - { plus: 30s, cue: "C est éteint : rien n’est perdu.", expect: { partitions.commandes.lost: 0 } }
  - name: rallumer-a
    label: "Rallumer A"
    from: 1
    story:
      - { plus: 1s, act: { type: restore-site, site: A } }
      - { plus: 30s, cue: "A revient." }
