# Operator-induced split brain: A keeps its majority behind a cut link while --force-new-cluster is run on B. Both
# clusters accept writes, and restoring the link does not merge them. This is why etcd must first be stopped on the
# other hosts (etcd, Disaster recovery; OpenShift, dr-restoring-etcd-quorum-ha).
title: Un split brain, fait à la main
extends: ../../commun/etcd-deux-sites.yaml

description:
  clients:
    - { name: c1, site: A, endpoints: [m1, m2] }
    - { name: c2, site: B, endpoints: [m3] }

story:
  - event: committed
    where: { member: m3, index: 1 }
    plus: 900ms
    cue: "m1 est leader. Un client de chaque côté."

  - plus: 100ms
    act: { type: cut, from: A, to: B }
  - plus: 300ms
    act: { type: write, client: c1, key: x, value: "9" }
  - event: role-changed
    where: { member: m3, to: candidate }
    plus: 50ms
    cue: "Le lien est coupé. A décide encore ; vu de B, A a l’air mort."

  - plus: 600ms
    act: { type: crash, member: m3 }
  - plus: 500ms
    act: { type: etcdctl, client: c2, line: etcd --name m3 --data-dir /var/lib/etcd --force-new-cluster }
  - event: role-changed
    where: { member: m3, to: leader }
    plus: 20ms
    cue: "Quelqu’un croit A mort et force un nouveau cluster sur m3 : deux leaders."

  - plus: 300ms
    act: { type: write, client: c2, key: x, value: "7" }
  - event: request-ended
    where: { outcome: ok }
    plus: 100ms
    act: { type: write, client: c1, key: x, value: "10" }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "x = 7 sur B, x = 10 sur A : les deux clients ont reçu « OK »."

  - plus: 500ms
    act: { type: heal, from: A, to: B }
  # Once m1 and m2 have both learnt that they were removed, and exited.
  - event: gone
    nth: 2
    plus: 200ms
    cue: "Le lien revient : m1 et m2 s’arrêtent. x = 10, confirmée, est perdue."
