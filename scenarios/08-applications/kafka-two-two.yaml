# Four replicas on two sites, min.insync.replicas=2. The link saturates and the ISR shrinks to site A, which keeps
# acknowledging writes. Then A is destroyed.
title: Quatre copies sur deux sites, minimum 2
extends: ../commun/kafka-deux-sites.yaml

description:
  # Kafka's default producer. Few messages, so that all fit on the slide.
  producers:
    - { name: boutique, site: Clients, topic: commandes, acks: all, every: 16s, from: 2s, size: 1000000 }

story:
  # `ended` is the end of a produce request.
  - event: ended
    nth: 2
    plus: 500ms
    cue: "Ici, deux contrôleurs sur B. acks=all attend les copies à jour : l’ISR."

  # In bytes per second. A batch must take over 30 s, or a real producer just slows down and B stays in the ISR.
  - plus: 500ms
    act: { type: throttle, from: A, to: B, bandwidth: 20000 }
  # The third order since then has reached both copies of A.
  - event: replicated
    where: { broker: b2 }
    nth: 3
    plus: 500ms
    afterClick: 7s
    cue: "Le lien sature : les commandes attendent les copies de B."
    expect: { partitions.commandes.isr.length: 4, clients.boutique.counts.waiting: 3 }

  - event: ended
    where: { outcome: acknowledged }
    nth: 3
    plus: 500ms
    afterClick: 6.5s
    cue: "B sort de l’ISR. Deux copies suffisent, dans la même salle."

  - plus: 1s
    act: { type: burn-site, site: A }
  - event: offline
    plus: 2s
    cue: "Le site A brûle, avec des commandes confirmées. Kafka s’arrête."
    expect: { partitions.commandes.lost: 3 }

  - plus: 8s
    act: { type: elect-unclean, topic: commandes }
  # Before the producer finds the new leader, because its next orders would look like the lost ones.
  - event: leads
    plus: 2s
    afterClick: 3s
    cue: "B repart sans ces trois commandes. L’autre choix était de les refuser."
    focus: [b3]
    expect: { partitions.commandes.leader: b3, partitions.commandes.lost: 3, clients.boutique.counts.acknowledged: 2 }

choices:
  - name: bruler-a
    label: "Brûler A"
    story:
      - plus: 1s
        act: { type: burn-site, site: A }
      - event: ended
        where: { outcome: acknowledged }
        plus: 500ms
        cue: "B était dans l’ISR : il prend la suite, sans rien perdre."
        expect: { partitions.commandes.lost: 0, partitions.commandes.leader: b3 }

  - name: saturer-puis-bruler
    label: "Saturer, puis brûler A"
    story:
      - plus: 500ms
        act: { type: throttle, from: A, to: B, bandwidth: 20000 }
      - event: ended
        where: { outcome: acknowledged }
        nth: 3
        plus: 1.5s
        act: { type: burn-site, site: A }
      - event: offline
        plus: 2s
        cue: "B était sorti de l’ISR : des commandes confirmées brûlent avec A."
        expect: { partitions.commandes.lost: 3 }
