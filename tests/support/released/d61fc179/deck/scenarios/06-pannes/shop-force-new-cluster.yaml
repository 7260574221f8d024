# The preferred path of the runbook (docs/fiche.md). A console line that starts with # names a step outside etcd.
title: Repartir du survivant
extends: ../commun/etcd-boutique.yaml

description:
  clients:
    - { name: kubectl, site: B, endpoints: [m3] }
    - { name: ops, site: B, endpoints: [m3] }
  settings: { version: "3.6.14" }

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - plus: 500ms
    act: { type: lose-site, site: A }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v3 }
  - event: request-ended
    where: { why: deadline }
    plus: 20ms
    cue: "A est perdu. m3 survit avec la v2, mais sans quorum."
    focus: [m3]

  - plus: 50ms
    act: { type: cut, from: A, to: B }
  - plus: 50ms
    act: { type: etcdctl, client: ops, line: "# site A : éteint, hors du répartiteur" }
  - plus: 20ms
    cue: "On isole A : éteint pour de bon, et retiré du répartiteur."
    focus: [m1, m2]

  - plus: 50ms
    act: { type: crash, member: m3 }
  - plus: 50ms
    act: { type: etcdctl, client: ops, line: "# sur m3 : cp -a /var/lib/etcd …" }
  - plus: 20ms
    cue: "On arrête etcd sur m3, et on copie ses données."
    focus: [m3]

  - plus: 50ms
    act: { type: etcdctl, client: ops, line: "etcd --name m3 --force-new-cluster" }
  - event: role-changed
    where: { to: leader }
    plus: 20ms
    cue: "m3 repart seul, avec la v2 : on ne perd que son retard."
    focus: [m3]

  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v3 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "On retire l’option. kubectl répond, avec un seul membre."
    focus: [kubectl]
