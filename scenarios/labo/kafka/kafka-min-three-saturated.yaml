# The cluster and failures of `kafka-two-two` with min.insync.replicas=3: writes wait instead of being lost.
title: "Minimum 3 : le lien sature, puis A brûle"
extends: ../../08-applications/kafka-two-two.yaml

description:
  topics: { commandes: { minInsyncReplicas: 3 } }

story:
  # `ended` is the end of a produce request.
  - event: ended
    nth: 2
    plus: 500ms
    cue: "Trois copies exigées : il y en a forcément une sur chaque site."

  # In bytes per second. A batch must take over 30 s, or a real producer just slows down and B stays in the ISR.
  - plus: 500ms
    act: { type: throttle, from: A, to: B, bandwidth: 20000 }
  - event: isr-left
    where: { broker: b4 }
    plus: 500ms
    cue: "Le lien sature, l’ISR tombe à deux : rien n’est confirmé sans B."

  # Before b3 can rejoin the ISR, so that the election starts from the state shown at the previous click.
  - plus: 1ms
    act: { type: burn-site, site: A }
  - event: retried
    where: { error: NOT_ENOUGH_REPLICAS }
    plus: 1ms
    cue: "A brûle. Éligible, b3 est élu sans perte, mais on ne vend plus."
    expect: { partitions.commandes.lost: 0, partitions.commandes.leader: b3 }
