# A dead member is replaced: remove, add, start.
title: Remplacer un membre, commande par commande
extends: ../commun/etcd-boutique.yaml

description:
  members: { m4: { site: B, spare: true } }
  clients: { ops: { site: B, endpoints: [m1] } }

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  # etcd refuses membership changes until its members have been connected for 5 s.
  - plus: 6s
    act: { type: crash, member: m3 }
  - plus: 1.5s
    cue: "m3 est mort. Le quorum tient, et une machine neuve attend : m4."
    focus: [m3]

  - plus: 50ms
    act: { type: ask, client: ops, call: { kind: member-add, name: m4 } }
  - event: request-ended
    where: { why: unhealthy }
    plus: 20ms
    cue: "Ajouter m4 d’abord ? Refusé : à quatre, il faudrait trois voix."
    focus: [ops]

  - plus: 50ms
    act: { type: ask, client: ops, call: { kind: member-remove, name: m3 } }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "On retire d’abord m3 : il reste deux membres, et les deux répondent."
    focus: [m3]

  - plus: 50ms
    act: { type: ask, client: ops, call: { kind: member-add, name: m4 } }
  - event: request-ended
    where: { outcome: ok }
    plus: 70ms
    act: { type: etcdctl, client: ops, line: etcd --name m4 --initial-cluster-state existing }
  - event: applied
    where: { member: m4 }
    plus: 50ms
    cue: "On ajoute m4, qui démarre et reçoit le journal : trois voix sur trois."
    focus: [m4]
