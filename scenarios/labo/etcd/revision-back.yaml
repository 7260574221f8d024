# A backup is restored without --bump-revision. The revision goes backwards (454 → 355 on real etcd), so a watching
# controller misses new writes that reuse revisions it has already seen.
title: "Restaurer sans saut de révision : un cache qui ment"
extends: ../../commun/etcd-deux-sites.yaml
seed: 1

description:
  members: { m4: { site: B, spare: true } }
  clients:
    - { name: api, site: B, endpoints: [m3, m4] }
    - { name: cache, site: B, endpoints: [m3, m4] }
  settings: { version: "3.6.14" }

story:
  - event: committed
    where: { member: m3, index: 1 }
    plus: 500ms
    act: { type: write, client: api, key: x, value: "1" }
  - plus: 50ms
    act: { type: ask, client: cache, call: { kind: watch, key: x } }
  - plus: 100ms
    act: { type: ask, client: api, call: { kind: snapshot-save } }
  - plus: 100ms
    act: { type: write, client: api, key: x, value: "2" }
  - plus: 100ms
    act: { type: write, client: api, key: x, value: "3" }
  - plus: 100ms
    act: { type: write, client: api, key: x, value: "4" }
  - plus: 200ms
    cue: "Sauvegarde à la révision 2, puis trois écritures : révision 5. Un contrôleur suit x, il en est à 5."

  - plus: 100ms
    act: { type: lose-site, site: A }
  - act: { type: fence-site, site: A }
  - plus: 100ms
    act: { type: crash, member: m3 }
  - plus: 500ms
    act: { type: restore, member: m4, backup: 0, initialCluster: [m4], token: reprise-1 }
  - plus: 500ms
    act: { type: start, member: m4 }
  - event: role-changed
    where: { member: m4, to: leader }
    plus: 1.5s
    cue: "Restaurée sans saut : la révision recule de 5 à 2. Le contrôleur demande la suite à partir de 6."

  - plus: 100ms
    act: { type: write, client: api, key: x, value: "20" }
  - plus: 100ms
    act: { type: write, client: api, key: x, value: "30" }
  - plus: 500ms
    cue: "x change deux fois, révisions 3 et 4 : déjà vues, croit-il. Il n’entend rien, son cache dit encore x = 4."
    focus: [cache, m4]

  - plus: 100ms
    act: { type: write, client: api, key: x, value: "40" }
  - plus: 100ms
    act: { type: write, client: api, key: x, value: "50" }
  - event: watched
    where: { client: cache, revision: 6 }
    plus: 50ms
    cue: "Il n’entend de nouveau qu’à la révision 6, sans savoir ce qui lui manque."
