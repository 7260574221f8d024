# Two replicas on A and one on B, min.insync.replicas=2: losing A loses acknowledged messages and stops writes.
title: Trois copies, deux sur A et une sur B
extends: ../../commun/kafka-deux-sites.yaml

description:
  brokers: { b4: null }
  topics: { commandes: { replicas: [b1, b2, b3] } }

story:
  # `ended` is the end of a produce request.
  - event: ended
    nth: 1
    plus: 500ms
    cue: "Trois copies, deux sur A et une sur B. acks=all, min.insync.replicas 2."

  # In bytes per second. A batch must take over 30 s, or a real producer just slows down and B stays in the ISR.
  - event: ended
    nth: 1
    plus: 1s
    act: { type: throttle, from: A, to: B, bandwidth: 20000 }
  - event: isr-left
    where: { broker: b3 }
    plus: 1ms
    cue: "Le lien sature : b3 sort de l’ISR. Les deux qui comptent sont sur A."

  - event: ended
    where: { outcome: acknowledged }
    nth: 6
    plus: 1s
    act: { type: burn-site, site: A }
  - event: offline
    plus: 1s
    cue: "A brûle : des messages acquittés sont perdus, et la partition n’a plus de leader."

  - plus: 8s
    act: { type: elect-unclean, topic: commandes }
  - event: produce-refused
    plus: 500ms
    cue: "Même forcée de repartir, B n’écrit pas : une réplique sur deux exigées."
