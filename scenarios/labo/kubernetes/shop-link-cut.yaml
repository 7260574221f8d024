# The shop of the comparison, on three zones. Every worker still reaches the API through C, so nothing reacts.
title: 'Trois zones : seul le lien A–B tombe'
extends: ../../comparaison/third-zone.yaml

description:
  settings: { drawing: requests }

story:
  - plus: 25s
    cue: 'Trois zones. Les clients entrent par A, qui porte le primaire.'
    focus: [A–B]

  - plus: 5s
    act: { type: cut, from: A, to: B }
  - plus: 2min
    cue: 'Tous les workers restent Ready, et une requête sur deux se perd vers B.'
    focus: [clients]
    expect: { nodes.n3.ready: true, entryPoint.paths.1.share: 0.5, entryPoint.paths.1.failsAt: pod, primary: base-0 }

  - plus: 1s
    act: { type: heal, from: A, to: B }
  - plus: 10s
    cue: 'Rien ne l’aurait corrigé : il fallait que le lien revienne.'
    expect: { service.failed: 0 }
