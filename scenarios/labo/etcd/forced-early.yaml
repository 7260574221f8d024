# --force-new-cluster is run on one member while the others are up and reachable. They learn that they were removed and
# exit, which reduces a healthy cluster to one member.
title: Forcer un nouveau cluster pendant que les autres vivent
extends: ../../commun/etcd-deux-sites.yaml

description:
  clients:
    - { name: c1, site: A, endpoints: [m1, m2] }
    - { name: ops, site: B, endpoints: [m3] }

story:
  - event: committed
    where: { member: m3, index: 1 }
    plus: 600ms
    act: { type: write, client: c1, key: x, value: "1" }
  - event: request-ended
    where: { outcome: ok }
    plus: 300ms
    cue: "m1 est leader, tout va bien. Sur B, quelqu’un croit le site A mort."

  - plus: 100ms
    act: { type: crash, member: m3 }
  - plus: 100ms
    act: { type: write, client: c1, key: x, value: "2" }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "m3 est arrêté. A vit, et commite x = 2 à deux."

  - plus: 500ms
    act: { type: etcdctl, client: ops, line: etcd --name m3 --data-dir /var/lib/etcd --force-new-cluster }
  # A member exits on learning that it was removed.
  - event: gone
    plus: 1ms
    cue: "Il force m3 en nouveau cluster : pour lui, m1 et m2 sont retirés. Il le dit à m1, qui s’arrête."

  - event: gone
    plus: 500ms
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m3:2379 get x" }
  - event: command-ended
    plus: 20ms
    cue: "m2 s’arrête à son tour. Il reste un membre sur trois, et x = 2, commitée par A entre-temps, n’y est pas."
