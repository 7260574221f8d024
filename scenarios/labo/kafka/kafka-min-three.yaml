# Four replicas on two sites, min.insync.replicas=3: losing A loses no acknowledged message but stops writes.
title: Quatre copies sur deux sites, minimum 3
extends: ../../commun/kafka-deux-sites.yaml

description:
  topics: { commandes: { minInsyncReplicas: 3 } }

story:
  # `ended` is the end of a produce request.
  - event: ended
    nth: 2
    plus: 500ms
    cue: "Quatre copies, min.insync.replicas 3 : chaque OK veut dire une copie sur B au moins."

  - plus: 1s
    act: { type: burn-site, site: A }
  - event: leader-elected
    where: { broker: b3 }
    plus: 1s
    cue: "A brûle. Neuf secondes plus tard, b3 est leader, et rien d’acquitté n’est perdu."

  - event: produce-refused
    nth: 1
    plus: 500ms
    cue: "Mais deux répliques, c’est moins que trois : NOT_ENOUGH_REPLICAS."
    focus: [b3, b4, producteur]

  - plus: 1s
    act: { type: configure, topic: commandes, minInsyncReplicas: 2 }
  - event: ended
    where: { outcome: acknowledged }
    plus: 500ms
    cue: "Quelqu’un abaisse le minimum à 2, à la main : on écrit de nouveau."
