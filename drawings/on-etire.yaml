# La fiche à emporter et la diapositive `merci` reprennent le dernier clic.
alt: Un cluster ne s’étire pas comme une VM ; à deux sites, il y en a un à ne pas perdre ; les applications ont le même problème. Au clic, la règle. Avec un control plane et une copie de la base dans un troisième site, à moins de 10 ms, étirez sur trois zones, base comprise. Sinon, si A et B sont à moins de 5 ms, si les VM repartent seules et si le stockage est synchrone, avec son témoin sur un troisième site, même loin, étirez sur deux sites. Sinon, faites deux clusters, un par site.
things:
  lecon-1: { kind: frame, size: [372, 400], phone: { size: [600, 240] } }
  vm: { kind: icon, icon: desktop-tower, in: lecon-1, at: [50, 31], size: 160, phone: { at: [22, 50], size: 130 } }
  texte-1: { kind: text, label: Un cluster ne s’étire pas comme une VM, in: lecon-1, at: [50, 66], font: 34, width: 350, phone: { at: [73, 50], font: 30, width: 300 } }

  lecon-2: { kind: frame, size: [372, 400], phone: { size: [600, 240] } }
  membres: { kind: frame, in: lecon-2, at: [50, 31], size: [360, 96], phone: { at: [22, 50], size: [270, 76] } }
  m1: { kind: member, state: lost, in: membres, size: 96, phone: { size: 76 } }
  m2: { kind: member, state: lost, in: membres, size: 96, phone: { size: 76 } }
  m3: { kind: member, in: membres, size: 96, phone: { size: 76 } }
  texte-2: { kind: text, label: "À deux sites, il y en a un à ne pas perdre", in: lecon-2, at: [50, 66], font: 34, width: 370, phone: { at: [73, 50], font: 30, width: 300 } }

  lecon-3: { kind: frame, size: [372, 400], phone: { size: [600, 240] } }
  base-perdue: { kind: pod, icon: database, state: lost, in: lecon-3, at: [36, 31], phone: { at: [14, 50] } }
  base: { kind: pod, icon: database, in: lecon-3, at: [64, 31], phone: { at: [30, 50] } }
  texte-3: { kind: text, label: Les applications ont le même problème, in: lecon-3, at: [50, 66], font: 34, width: 350, phone: { at: [73, 50], font: 30, width: 300 } }
steps:
  - clear: true
    things:
      question-1: { kind: group, label: "", at: [20.7, 21], size: [476, 204], phone: { at: [22.5, 13.8], size: [262, 216] } }
      proche: { kind: text, label: "Un 3ᵉ site à moins de 10 ms,", in: question-1, at: [50, 30], font: 32, phone: { at: [50, 21], font: 26, width: 236 } }
      troisieme-site: { kind: text, label: pour un control plane, in: question-1, at: [50, 50], font: 32, phone: { font: 26, width: 236 } }
      copie: { kind: text, label: "et une copie de la base ?", in: question-1, at: [50, 70], font: 32, phone: { at: [50, 79], font: 26, width: 236 } }

      # Un texte est centré sur son `at` : si sa longueur change, déplacez-le pour garder l’alignement à gauche.
      question-2: { kind: group, label: "", at: [73.7, 21], size: [606, 204], phone: { at: [50, 47], size: [592, 180] } }
      numero-1: { kind: text, label: "1.", in: question-2, at: [6.3, 16], font: 32, phone: { at: [9.5, 16], font: 28 } }
      lien-court: { kind: text, label: "A et B à moins de 5 ms ?", in: question-2, at: [41.3, 16], font: 32, phone: { at: [41.9, 16], font: 28 } }
      numero-2: { kind: text, label: "2.", in: question-2, at: [5.9, 41], font: 32, phone: { at: [9.1, 41], font: 28 } }
      vm-seules: { kind: text, label: "Les VM repartent seules ?", in: question-2, at: [42.3, 41], font: 32, phone: { at: [42.8, 41], font: 28 } }
      numero-3: { kind: text, label: "3.", in: question-2, at: [5.9, 66], font: 32, phone: { at: [9.1, 66], font: 28 } }
      stockage: { kind: text, label: "Stockage synchrone,", in: question-2, at: [35.8, 66], font: 32, phone: { at: [36.9, 66], font: 28 } }
      temoin: { kind: text, label: "témoin sur un 3ᵉ site, même loin ?", in: question-2, at: [53, 84], font: 32, phone: { at: [52.4, 84], font: 28 } }

      trois-zones: { kind: group, label: "", tone: good, at: [15.3, 75.5], size: [350, 240], phone: { at: [77.2, 13.8], size: [266, 216] } }
      voix-trois-zones: { kind: votes, votes: { A: 1, C: 1, B: 1 }, in: trois-zones, at: [50, 21] }
      verdict-trois-zones: { kind: text, label: Étirez, tone: good, font: 48, in: trois-zones, at: [50, 51], phone: { at: [50, 53], font: 38 } }
      sur trois zones: { kind: text, tone: good, font: 32, in: trois-zones, at: [50, 71] }
      base comprise: { kind: text, tone: good, font: 32, regular: true, in: trois-zones, at: [50, 87], phone: { font: 26 } }

      deux-sites: { kind: group, label: "", tone: good, at: [50, 75.5], size: [350, 240], phone: { at: [24, 85], size: [280, 216] } }
      voix-deux-sites: { kind: votes, votes: { A: 2, C: 0, B: 1 }, in: deux-sites, at: [50, 21] }
      verdict-deux-sites: { kind: text, label: Étirez, tone: good, font: 48, in: deux-sites, at: [50, 51], phone: { at: [50, 53], font: 38 } }
      sur deux sites: { kind: text, tone: good, font: 32, in: deux-sites, at: [50, 71] }
      avec un témoin: { kind: text, tone: good, font: 32, regular: true, in: deux-sites, at: [50, 87], phone: { font: 26 } }

      un-par-site: { kind: group, label: "", at: [84.7, 75.5], size: [350, 240], phone: { at: [76, 85], size: [280, 216] } }
      voix-un-par-site: { kind: votes, votes: { A: 3, B: 3 }, in: un-par-site, at: [50, 21] }
      Deux clusters: { kind: text, font: 48, in: un-par-site, at: [50, 51], phone: { at: [50, 53], font: 38 } }
      un par site: { kind: text, font: 32, in: un-par-site, at: [50, 71] }
    arrows:
      - { from: question-1, to: trois-zones, label: oui, tone: good }
      - { from: question-1, to: question-2, label: non }
      - { from: question-2, to: deux-sites, label: 3 fois oui, tone: good }
      - { from: question-2, to: un-par-site, label: sinon }
