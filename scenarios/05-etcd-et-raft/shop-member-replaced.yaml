# A dead member is replaced: remove it, then add a learner and start it.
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
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - plus: 1.5s
    cue: "m3 est mort. Le quorum tient, et une machine neuve attend : m4."
    focus: [m3]

  - plus: 50ms
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m1:2379 member add m4 --peer-urls=http://m4:2380" }
  - event: command-ended
    plus: 20ms
    afterClick: 2s
    cue: "Ajouter m4 ? Refusé : il compterait dans le quorum avant de démarrer."
    focus: [ops]

  # The hexadecimal id is m3’s.
  - plus: 50ms
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m1:2379 member remove b55822864e4c5298" }
  - event: command-ended
    plus: 20ms
    cue: "On retire d’abord m3 : il reste deux membres, et les deux répondent."
    focus: [m3]
    expect: { voters.length: 2 }

  - plus: 50ms
    act: { type: etcdctl, client: ops, line: "etcdctl --endpoints=m1:2379 member add m4 --learner --peer-urls=http://m4:2380" }
  - event: command-ended
    plus: 70ms
    act: { type: start, member: m4, state: existing }
  - event: applied
    where: { member: m4 }
    plus: 50ms
    cue: "m4 entre comme learner : il copie le journal, et votera une fois promu."
    focus: [m4]
    expect: { members.m4.standing: learner, voters.length: 2 }
