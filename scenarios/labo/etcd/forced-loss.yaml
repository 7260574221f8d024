# All members are killed just after a write is acknowledged, then a follower restarts with --force-new-cluster. It has
# the entry but does not know that it was committed, and drops it (4 runs out of 4 on real etcd).
title: Une écriture confirmée, perdue par --force-new-cluster
extends: ../../commun/etcd-deux-sites.yaml

description:
  clients:
    - { name: c1, site: A, endpoints: [m1] }
    - { name: ops, site: B, endpoints: [m3] }

story:
  - event: committed
    where: { member: m3, index: 1 }
    plus: 600ms
    act: { type: write, client: c1, key: x, value: "1" }
  - event: request-ended
    where: { outcome: ok }
    plus: 300ms
    cue: "m1 est leader, x = 1 est partout."

  - plus: 100ms
    act: { type: write, client: c1, key: x, value: "2" }
  - event: request-ended
    where: { outcome: ok }
    plus: 1ms
    act: { type: lose-site, site: A }
  - plus: 4ms
    act: { type: crash, member: m3 }
  - plus: 50ms
    cue: "x = 2 est commitée, le client a reçu « OK ». Tout s’éteint aussitôt."

  - plus: 1s
    act: { type: fence-site, site: A }
  - act: { type: etcdctl, client: ops, line: etcd --name m3 --data-dir /var/lib/etcd --force-new-cluster }
  - event: role-changed
    where: { member: m3, to: leader }
    plus: 20ms
    cue: "m3 avait l’entrée, pas la nouvelle du commit : forcé, il l’écarte."

  - plus: 300ms
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m3:2379 get x" }
  - event: command-ended
    plus: 20ms
    cue: "Relue, x vaut 1 : une écriture confirmée est perdue. C’était le retard du survivant."
