# Active/passive: the age of the copy sets the RPO, and the manual recovery sets the RTO. The times are illustrative: a
# nightly backup at 02:00, the failure at 10:00, and four hours from noon to restore and start the VM.
title: Actif/passif par sauvegarde, dès la copie
extends: ../commun/boutique-sur-vm.yaml

description:
  storage: { backup: { first: 2h, every: 24h, to: B, restore: 4h - $vmStart } }
  # `sample` is the interval between two measurements of the traffic.
  settings: { sample: 15min }

story:
  - plus: 2h 1min
    cue: "La boutique tourne sur A. Chaque nuit, à 2 h, une copie part sur B."
    focus: [copies]

  - plus: 7h 59min
    act: { type: lose-site, site: A }
  - event: vm-stuck
    plus: 12s
    cue: "À 10 h, A brûle : 8 h de commandes perdues, pour un RPO de 24 h."
    focus: [rpo]

  - plus: 1h 59min 30s
    act: { type: restore-backup, vm: boutique }
  - plus: 4h 1min
    cue: "À 16 h, on rouvre sur B. Six heures : est-ce dans votre RTO ?"
    focus: [boutique, rto]
    expect: { recoveries.0.rpo: 8h, recoveries.0.rto: 6h }
