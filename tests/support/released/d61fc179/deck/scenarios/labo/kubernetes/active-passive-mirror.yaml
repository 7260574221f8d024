# `active-passive-mirror-copy`, opened after the copy.
title: Actif/passif par miroir
extends: ../../02-disponibilite/active-passive-mirror-copy.yaml

story:
  - plus: 10h 1min
    cue: "Toutes les cinq minutes, la boutique est recopiée sur B, qui attend."
    focus: [copies]

  - plus: 2min
    act: { type: lose-site, site: A }
  - event: vm-stuck
    plus: 12s
    cue: "À 10 h 03, A brûle : trois minutes de commandes sont perdues."
    focus: [rpo]

  - plus: 14min 30s - $vmStart
    act: { type: fail-over, vm: boutique }
  - event: recovered
    plus: 30s
    cue: "À 10 h 18, la boutique rouvre sur B : un quart d’heure d’arrêt."
    focus: [boutique, rto]
