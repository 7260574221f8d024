# One write, from the client to the commit: the leader proposes, a majority acknowledges.
title: Une écriture, du client au commit
extends: ../../commun/etcd-deux-sites.yaml

description:
  clients: [{ name: c1, site: A, endpoints: [m1, m2, m3] }]

story:
  - event: committed
    where: { member: m3, index: 1 }
    plus: 900ms
    cue: "m1 est leader, m2 et m3 suivent. Le client va écrire x = 7."

  - plus: 1ms
    act: { type: write, client: c1, key: x, value: "7" }
  - event: appended
    where: { member: m1 }
    plus: 150µs
    cue: "L’écriture est dans le journal du leader. Elle n’est pas commitée : un seul exemplaire."

  - event: message-sent
    where: { from: m2, to: m1, message: MsgAppResp }
    plus: 120µs
    cue: "m2 l’a sur son disque et l’acquitte : deux exemplaires sur trois, la majorité."

  - event: request-ended
    where: { outcome: ok }
    plus: 50µs
    cue: "Commitée. Le leader l’applique et répond « OK » au client."

  - event: applied
    where: { member: m3, index: 2 }
    plus: 100µs
    cue: "Les followers apprennent le commit par le message suivant, et l’appliquent à leur tour."
