# Active/passive: the age of the copy sets the RPO, and the manual recovery sets the RTO. A copy every five minutes, the
# loss three minutes after one, and a quarter of an hour to notice, decide and start the VM.
title: Actif/passif par miroir, dès la copie
extends: ../commun/boutique-sur-vm.yaml

description:
  vms: { boutique: { disk: replicated } }
  # `every` is the disk replication interval.
  storage: { every: 5min }
  settings: { sample: 5min }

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
    expect: { recoveries.0.rpo: 3min, recoveries.0.rto: 15min }
