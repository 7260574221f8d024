# Recovery from quorum loss on OpenShift without a backup (openshift-docs, dr-restoring-etcd-quorum-ha). etcd is stopped
# on the other hosts, a script turns the survivor into a single-member cluster, and the other control planes rejoin
# automatically.
#
# The script runs --force-new-cluster and bumps the revision (cluster-etcd-operator,
# bindata/etcd/quorum-restore-pod.yaml). The bump is not simulated.
title: "La reprise selon OpenShift : quorum-restore.sh, depuis le survivant"
extends: ../../commun/etcd-deux-sites.yaml
seed: 1

description:
  clients:
    - { name: c1, site: A, endpoints: [m1] }
    - { name: ops, site: B, endpoints: [m3] }
    - { name: api, site: B, endpoints: [m3] }
  settings: { version: "3.6.14" }

story:
  - event: committed
    where: { member: m3, index: 1 }
    plus: 600ms
    act: { type: write, client: api, key: x, value: "1" }
  - plus: 300ms
    act: { type: write, client: c1, key: x, value: "2" }
  - event: request-ended
    where: { client: c1 }
    plus: 500ms
    act: { type: crash, member: m3 }
  - plus: 100ms
    act: { type: write, client: c1, key: x, value: "3" }
  - event: request-ended
    where: { client: c1 }
    plus: 100ms
    act: { type: stop-client, client: c1 }
  - plus: 100ms
    act: { type: lose-site, site: A }
  - plus: 200ms
    act: { type: restart, member: m3 }
  - event: role-changed
    where: { member: m3 }
    plus: 500ms
    cue: "Le site A est perdu. Il manque à m3 une écriture : il redémarrait quand x = 3 a été commitée, à deux."

  - plus: 300ms
    act: { type: fence-site, site: A }
  - plus: 300ms
    act: { type: stop-client, client: api }
  - plus: 300ms
    act: { type: crash, member: m3 }
  - plus: 100ms
    cue: "OpenShift d’abord : etcd arrêté sur les autres hôtes. Ici A est éteint, son lien coupé ; sur B, le script arrête le reste."

  - plus: 500ms
    act: { type: etcdctl, client: ops, line: etcd --name m3 --data-dir /var/lib/etcd --force-new-cluster }
  - event: role-changed
    where: { member: m3, to: leader }
    plus: 50ms
    cue: "Sur m3, le script d’OpenShift force un nouveau cluster depuis son propre disque. Un membre, quorum d’un."
    focus: [m3, ops]

  - plus: 300ms
    act: { type: start-client, client: api }
  - plus: 300ms
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m3:2379 get x" }
  - event: command-ended
    plus: 50ms
    cue: "L’API revient : jusqu’à quinze minutes sur un vrai cluster. x vaut 2 : l’hôte était en retard, x = 3 est perdue."
    focus: [m3, api, ops]

  - plus: 300ms
    act: { type: heal, from: A, to: B }
  - plus: 100ms
    act: { type: wipe-disk, member: m1 }
  - plus: 100ms
    act: { type: wipe-disk, member: m2 }
  - plus: 300ms
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m3:2379 member add m1 --peer-urls=http://m1:2380" }
  - event: command-ended
    plus: 300ms
    act: { type: etcdctl, client: ops, line: etcd --name m1 --initial-cluster-state existing }
  - event: applied
    where: { member: m1 }
    plus: 6s
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m3:2379 member add m2 --peer-urls=http://m2:2380" }
  - event: command-ended
    plus: 300ms
    act: { type: etcdctl, client: ops, line: etcd --name m2 --initial-cluster-state existing }
  - event: applied
    where: { member: m2 }
    plus: 1s
    act: { type: write, client: api, key: x, value: "4" }
  - event: request-ended
    where: { client: api, outcome: ok }
    plus: 50ms
    cue: "Les autres control planes rejoignent, un par un. OpenShift n’a pas été essayé : suivez la procédure de Red Hat."
