# Aucune diapositive ne montre ce dessin aujourd’hui : « reprise » montre reprise.mmd.
alt: "Si le site A peut revenir, on attend, et etcd ne perd rien. Au premier clic, il ne reviendra pas : on l’éteint pour de bon. Au deuxième, il reste un survivant, m3 : on repart de lui, et seul son retard est perdu. Au troisième, il n’en reste aucun : on restaure la sauvegarde sur une machine neuve, m4, et tout ce qui l’a suivie est perdu. Au dernier, dans les deux cas, on rajoute les autres membres."
caption: Si A revient à temps, le quorum aussi, et etcd ne perd rien.
things:
  A: { state: lost, size: [530, 290], phone: { size: [258, 410] } }
  B: { size: [530, 290], phone: { size: [258, 410] } }
  lien: { kind: link, at: [50, 35] }
  m1: { kind: member, site: A, size: 128 }
  m2: { kind: member, site: A, size: 128 }
  m3: { kind: member, site: B, size: 128 }
  geste: { kind: icon, icon: hourglass-medium, tone: good, size: 130, at: [29, 82], phone: { at: [50, 70.5] } }
  consigne: { kind: text, label: Attendre, tone: good, font: 104, at: [56.5, 82], phone: { at: [50, 89] } }
steps:
  - caption: "A ne reviendra pas : il ne doit plus jamais se rallumer."
    things:
      geste: { icon: lightning-slash, tone: bad, highlight: true, at: [19, 82] }
      consigne: { label: Éteint pour de bon, tone: bad, font: 76, phone: { font: 56 } }

  - clear: true
    caption: Sans A, le survivant refait un cluster à lui seul.
    things:
      cas-1: { kind: zone, label: "", size: [1168, 226], phone: { size: [600, 354] } }
      Il reste un survivant: { kind: text, font: 36, in: cas-1, at: [35, 18], phone: { at: [50, 10] } }
      survivant: { kind: member, label: m3, size: 96, in: cas-1, at: [7, 57.5], phone: { at: [12, 31] } }
      Repartir de lui: { kind: text, font: 64, in: cas-1, at: [35, 50.5], phone: { at: [60, 27], font: 52 } }
      perte-1: { kind: text, label: on perd ce qu’il n’a pas reçu, tone: bad, regular: true, font: 32, in: cas-1, at: [35, 81.5], phone: { at: [60, 42] } }
      depart-1: { kind: frame, size: 0, in: cas-1, at: [58, 57.5], phone: { at: [14, 52] } }
      m3: { kind: member, state: leader, in: cas-1, at: [73, 57.5], phone: { at: [38, 82] } }
    arrows:
      - { from: depart-1, to: m3 }

  - caption: La sauvegarde ne sert que s’il ne reste aucun membre.
    things:
      cas-2: { kind: zone, label: "", size: [1168, 226], phone: { size: [600, 354] } }
      Il n’en reste aucun: { kind: text, font: 36, in: cas-2, at: [35, 18], phone: { at: [50, 10] } }
      sauvegarde: { kind: icon, icon: database, size: 104, in: cas-2, at: [7, 57.5], phone: { at: [12, 31] } }
      La sauvegarde: { kind: text, font: 64, in: cas-2, at: [35, 50.5], phone: { at: [60, 27], font: 52 } }
      perte-2: { kind: text, label: on perd tout ce qui l’a suivie, tone: bad, regular: true, font: 32, in: cas-2, at: [35, 81.5], phone: { at: [60, 42] } }
      depart-2: { kind: frame, size: 0, in: cas-2, at: [58, 57.5], phone: { at: [14, 52] } }
      m4: { kind: member, state: leader, in: cas-2, at: [73, 57.5], phone: { at: [38, 82] } }
    arrows:
      - { from: depart-2, to: m4 }

  - caption: "Dans les deux cas : un seul membre, puis les autres, un par un."
    things:
      deuxieme-1: { kind: member, label: m4, size: 76, highlight: true, in: cas-1, at: [84, 57.5], phone: { at: [62, 82] } }
      troisieme-1: { kind: member, label: m5, size: 76, highlight: true, in: cas-1, at: [93.5, 57.5], phone: { at: [82, 82] } }
      deuxieme-2: { kind: member, label: m5, size: 76, highlight: true, in: cas-2, at: [84, 57.5], phone: { at: [62, 82] } }
      troisieme-2: { kind: member, label: m6, size: 76, highlight: true, in: cas-2, at: [93.5, 57.5], phone: { at: [82, 82] } }
