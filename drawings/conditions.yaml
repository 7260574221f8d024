alt: "Quatre vérifications. Le lien : moins de 5 ms d’aller-retour entre A et B. Sur deux sites : le site préféré du stockage est celui qui a deux voix, et les règles de placement disent « should », car avec « must » les VM ne repartent pas sur B. Sur trois zones : un volume reste dans sa zone, donc la base se réplique elle-même, et il faut une seconde route entre A et B, aussi rapide. Enfin, le registre d’images, l’annuaire et le DNS ne vivent parfois que sur A : éteignez A pour de vrai."
caption: "Le lien : chaque écriture attend l’autre site."
things:
  A: { size: [330, 460], phone: { size: [170, 720] } }
  B: { size: [330, 460], phone: { size: [170, 720] } }
  disque-a: { kind: icon, icon: hard-drive, site: A, size: 150, phone: { size: 100 } }
  disque-b: { kind: icon, icon: hard-drive, site: B, size: 150, phone: { size: 100 } }
  moins de 5 ms: { kind: text, at: [50, 36], font: 64, width: 508, phone: { font: 44, width: 260 } }
  aller-retour: { kind: text, at: [50, 70], font: 36, regular: true }
arrows:
  - { from: A, to: B, at: 52 }
  - { from: B, to: A, at: 61 }
steps:
  - clear: true
    caption: "Deux sites : des règles « should », et deux voix sur le site préféré."
    things:
      A: { size: [330, 460], phone: { size: [170, 720] } }
      B: { size: [330, 460], phone: { size: [170, 720] } }
      voix: { kind: frame, at: [50, 36], size: [1168, 132], phone: { size: [600, 290] } }
      cp1: { kind: member, site: A, in: voix }
      cp2: { kind: member, site: A, in: voix }
      cp3: { kind: member, site: B, in: voix }
      disque-a: { kind: icon, icon: hard-drive, site: A, at: [50, 69.5], size: 96, highlight: true }
      disque-b: { kind: icon, icon: hard-drive, site: B, at: [50, 69.5], size: 96 }
      site préféré: { kind: text, site: A, at: [50, 89], font: 40, phone: { font: 30, width: 146 } }

      should: { kind: text, label: « should », tone: good, at: [50, 25.5], font: 60, phone: { font: 44 } }
      les VM repartent sur B: { kind: text, regular: true, at: [50, 44], font: 32, phone: { font: 28, width: 244 } }
      must: { kind: text, label: « must », tone: bad, at: [50, 63.5], font: 60, phone: { font: 44 } }
      impasse: { kind: bar, tone: bad, at: [38.3, 73.5], size: [210, 8], phone: { at: [37.5, 71], size: [86, 8] } }
      refus: { kind: icon, icon: x-circle, tone: bad, at: [50, 74], size: 44, phone: { at: [50, 71] } }
      elles restent éteintes: { kind: text, regular: true, at: [50, 82], font: 32, phone: { font: 28, width: 244 } }
    arrows:
      - { from: A, to: B, tone: good, at: 37 }

  - clear: true
    caption: "Trois zones : un volume reste dans sa zone, sauf si on le réplique."
    things:
      A: { size: [250, 460], phone: { size: [160, 720] } }
      C: { size: [250, 308], phone: { size: [160, 482] } }
      B: { size: [250, 460], phone: { size: [160, 720] } }
      base-a: { kind: pod, icon: database, site: A, at: [50, 27.4] }
      base-c: { kind: pod, icon: database, site: C, at: [50, 41] }
      base-b: { kind: pod, icon: database, site: B, at: [50, 27.4] }
      volume-a: { kind: icon, icon: hard-drive, label: volume, highlight: true, site: A, at: [50, 50.4], size: 64 }
      volume-c: { kind: icon, icon: hard-drive, label: volume, highlight: true, site: C, at: [50, 75.3], size: 64 }
      volume-b: { kind: icon, icon: hard-drive, label: volume, highlight: true, site: B, at: [50, 50.4], size: 64 }

      une seconde route aussi rapide: { kind: text, at: [50, 80], font: 40, phone: { font: 30, width: 268 } }
      route-1: { kind: link, at: [50, 88], size: [684, 8], phone: { size: [296, 8] } }
      route-2: { kind: link, at: [50, 93], size: [684, 8], phone: { size: [296, 8] } }
    # La base de A alimente B sans passer par C, pour que la réplication survive à la perte de C.
    arrows:
      - { from: base-a, to: base-c, label: se réplique, phone: { label: "" } }
      - { from: A, to: B, at: 72, label: se réplique, phone: { label: "" } }

  - clear: true
    caption: Cherchez ce qui ne vit que sur A, un jour où vous êtes tous là.
    things:
      A: { size: [330, 460], phone: { size: [170, 720] } }
      B: { size: [330, 460], phone: { size: [170, 720] } }

      images: { kind: frame, site: A, size: [280, 100], phone: { size: [140, 150] } }
      icone-images: { kind: icon, icon: package, size: 76, highlight: true, in: images, at: [18, 50], phone: { at: [50, 30] } }
      registre: { kind: text, in: images, at: [69, 50], font: 38, phone: { at: [50, 82], font: 30 } }

      comptes: { kind: frame, site: A, size: [280, 100], phone: { size: [140, 150] } }
      icone-comptes: { kind: icon, icon: user, size: 76, highlight: true, in: comptes, at: [18, 50], phone: { at: [50, 30] } }
      annuaire: { kind: text, in: comptes, at: [69, 50], font: 38, phone: { at: [50, 82], font: 30 } }

      noms: { kind: frame, site: A, size: [280, 100], phone: { size: [140, 150] } }
      icone-noms: { kind: icon, icon: globe, size: 76, highlight: true, in: noms, at: [18, 50], phone: { at: [50, 30] } }
      DNS: { kind: text, in: noms, at: [69, 50], font: 38, phone: { at: [50, 82], font: 30 } }

      registre-b: { kind: icon, icon: question, tone: bad, size: 84, site: B, at: [50, 29] }
      annuaire-b: { kind: icon, icon: question, tone: bad, size: 84, site: B, at: [50, 56.5] }
      dns-b: { kind: icon, icon: question, tone: bad, size: 84, site: B, at: [50, 84] }

      coupure: { kind: icon, icon: lightning-slash, tone: bad, size: 130, at: [50, 34] }
      consigne: { kind: text, label: "Éteignez A pour de vrai", at: [50, 65], font: 60, width: 492, phone: { font: 38, width: 244 } }
