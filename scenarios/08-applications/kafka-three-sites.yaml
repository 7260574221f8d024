# Three replicas on three sites, min.insync.replicas=2: after losing any site, Kafka has its data and takes writes.
title: Trois copies sur trois sites, minimum 2
extends: ../commun/kafka-deux-sites.yaml

description:
  sites: [{ name: A }, { name: B }, { name: C }]
  controllers: { k3: { site: C } }
  brokers:
    - { name: b1, site: A }
    - { name: b2, site: B }
    - { name: b3, site: C }
  topics: { commandes: { replicas: [b1, b2, b3] } }
  # Kafka's default producer. It stops with B.
  producers: [{ name: producteur, site: B, topic: commandes, acks: all, every: 12s, from: 4s, size: 1000000 }]
  consumers: { lecteur: { site: B } }

story:
  # `ended` is the end of a produce request.
  - event: ended
    nth: 2
    plus: 500ms
    cue: "Un contrôleur et une copie par site. Il doit rester deux copies dans l’ISR."

  - plus: 1s
    act: { type: burn-site, site: A }
  - event: ended
    plus: 500ms
    afterClick: 11s
    cue: "A brûle. Au moins 30 s d’attente, puis tout passe : rien n’est perdu."
    expect: { partitions.commandes.lost: 0, clients.producteur.counts.acknowledged: 6 }

choices:
  - name: bruler-a
    label: "Brûler A"
    story:
      - plus: 1s
        act: { type: burn-site, site: A }
      - event: ended
        plus: 500ms
        cue: "Il reste deux copies : tout est confirmé, rien n’est perdu."
        expect: { partitions.commandes.lost: 0, partitions.commandes.isr.length: 2 }

  - name: bruler-c
    label: "Brûler C"
    story:
      - plus: 1s
        act: { type: burn-site, site: C }
      - event: ended
        where: { outcome: acknowledged }
        plus: 500ms
        cue: "La copie de C sort de l’ISR : A continue avec B."
        expect: { partitions.commandes.leader: b1, partitions.commandes.isr.length: 2 }
