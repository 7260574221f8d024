alt: Deux façons de mettre une troisième voix sur le site C. Avec le témoin du stockage, l’API revient en quelques minutes, C peut être loin, et la base est sur le stockage étiré. Avec un control plane, elle se remet en 20 s environ, C doit être proche, et la base a une copie par site. Dans les deux cas, testez le lien coupé.
things:
  temoin: { kind: group, label: "", at: [24.3, 42], size: [560, 420], phone: { at: [50, 21], size: [584, 320] } }
  voix-temoin: { kind: votes, votes: { A: 2, C: 0, B: 1 }, in: temoin, at: [50, 19] }
  Le témoin du stockage: { kind: text, font: 44, in: temoin, at: [50, 43], phone: { at: [50, 46], font: 40 } }
  api-temoin: { kind: text, label: "API arrêtée quelques minutes", font: 36, regular: true, in: temoin, at: [50, 60], phone: { font: 32 } }
  lieu-temoin: { kind: text, label: "Site C : peut être loin", font: 36, tone: good, in: temoin, at: [50, 74], phone: { font: 32 } }
  base-temoin: { kind: text, label: "Base : sur le stockage étiré", font: 36, regular: true, in: temoin, at: [50, 88], phone: { font: 32 } }

  zones: { kind: group, label: "", at: [75.7, 42], size: [560, 420], phone: { at: [50, 64], size: [584, 320] } }
  voix-zones: { kind: votes, votes: { A: 1, C: 1, B: 1 }, in: zones, at: [50, 19] }
  Un control plane: { kind: text, label: Un control plane sur C, font: 44, in: zones, at: [50, 43], phone: { at: [50, 46], font: 40 } }
  api-zones: { kind: text, label: "API perturbée environ 20 s", font: 36, tone: good, in: zones, at: [50, 60], phone: { font: 32 } }
  lieu-zones: { kind: text, label: "Site C : à moins de 10 ms", font: 36, regular: true, in: zones, at: [50, 74], phone: { font: 32 } }
  base: { kind: text, label: "Base : sur A, B et C", font: 36, regular: true, in: zones, at: [50, 88], phone: { font: 32 } }

  conseil: { kind: text, label: "Dans les deux cas, testez le lien coupé.", font: 44, at: [50, 93], phone: { font: 36, width: 380 } }
