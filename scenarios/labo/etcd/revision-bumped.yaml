# A backup is restored with --bump-revision and --mark-compacted. The controller's watch is cancelled as compacted, so
# it lists again.
title: "Restaurer avec un saut de révision : le cache repart de zéro"
extends: revision-back.yaml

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
    act:
      type: restore
      member: m4
      backup: 0
      initialCluster: [m4]
      token: reprise-1
      bumpRevision: 1000000000
      markCompacted: true
  - plus: 500ms
    act: { type: start, member: m4 }
  - event: watch-cancelled
    where: { client: cache }
    plus: 20ms
    cue: "Restaurée avec un saut d’un milliard : la révision 6 qu’il demande est compactée. etcd le lui dit."
    focus: [cache, m4]

  - plus: 300ms
    act: { type: ask, client: cache, call: { kind: range, key: x } }
  - event: request-ended
    where: { client: cache, outcome: ok }
    plus: 20ms
    cue: "Il relit donc tout : x = 1. Les écritures d’après la sauvegarde sont perdues, et il le sait."

  - plus: 100ms
    act: { type: ask, client: cache, call: { kind: watch, key: x } }
  - plus: 100ms
    act: { type: write, client: api, key: x, value: "20" }
  - event: watched
    where: { client: cache }
    plus: 50ms
    cue: "Il reprend sa veille, et x = 20 lui arrive. Son cache dit vrai."
