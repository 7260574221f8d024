alt: "Trois magasins, chacun avec son mini cluster à trois voix. Au-dessus, un méta-cluster les administre. Le lien du troisième est coupé, et il vend encore."
caption: Un mini cluster par magasin, et un méta-cluster pour les administrer.
things:
  méta-cluster: { kind: zone, at: [50, 0], size: [520, 120], phone: { size: [440, 120] } }
  produits: { kind: text, label: "ACM, Anthos", tone: vote, font: 44, in: méta-cluster, at: [50, 72] }

  magasin-1: { kind: site, label: Magasin, at: [0, 67], size: [340, 296], phone: { size: [188, 480] } }
  magasin-1-voix-1: { kind: member, label: "", in: magasin-1, at: [27, 39], size: 52, phone: { size: 40 } }
  magasin-1-voix-2: { kind: member, label: "", in: magasin-1, at: [50, 39], size: 52, phone: { size: 40 } }
  magasin-1-voix-3: { kind: member, label: "", in: magasin-1, at: [73, 39], size: 52, phone: { size: 40 } }
  magasin-1-pod: { kind: pod, in: magasin-1, at: [31, 76], phone: { at: [50, 60] } }
  magasin-1-client: { kind: icon, icon: smiley, tone: good, size: 96, in: magasin-1, at: [69, 76], phone: { at: [50, 84] } }

  magasin-2: { kind: site, label: Magasin, at: [50, 67], size: [340, 296], phone: { size: [188, 480] } }
  magasin-2-voix-1: { kind: member, label: "", in: magasin-2, at: [27, 39], size: 52, phone: { size: 40 } }
  magasin-2-voix-2: { kind: member, label: "", in: magasin-2, at: [50, 39], size: 52, phone: { size: 40 } }
  magasin-2-voix-3: { kind: member, label: "", in: magasin-2, at: [73, 39], size: 52, phone: { size: 40 } }
  magasin-2-pod: { kind: pod, in: magasin-2, at: [31, 76], phone: { at: [50, 60] } }
  magasin-2-client: { kind: icon, icon: smiley, tone: good, size: 96, in: magasin-2, at: [69, 76], phone: { at: [50, 84] } }

  magasin-3: { kind: site, label: Magasin, at: [100, 67], size: [340, 296], phone: { size: [188, 480] } }
  magasin-3-voix-1: { kind: member, label: "", in: magasin-3, at: [27, 39], size: 52, phone: { size: 40 } }
  magasin-3-voix-2: { kind: member, label: "", in: magasin-3, at: [50, 39], size: 52, phone: { size: 40 } }
  magasin-3-voix-3: { kind: member, label: "", in: magasin-3, at: [73, 39], size: 52, phone: { size: 40 } }
  magasin-3-pod: { kind: pod, in: magasin-3, at: [31, 76], phone: { at: [50, 60] } }
  magasin-3-client: { kind: icon, icon: smiley, tone: good, size: 96, in: magasin-3, at: [69, 76], phone: { at: [50, 84] } }
arrows:
  - { from: méta-cluster, to: magasin-1 }
  - { from: méta-cluster, to: magasin-2 }
  - { from: méta-cluster, to: magasin-3 }
steps:
  - clear: true
    caption: "La fibre est coupée : le magasin garde son quorum, et vend toujours."
    things:
      méta-cluster: { kind: zone, at: [50, 0], size: [520, 120], phone: { size: [440, 120] } }
      produits: { kind: text, label: "ACM, Anthos", tone: vote, font: 44, in: méta-cluster, at: [50, 72] }

      magasin-1: { kind: site, label: Magasin, at: [0, 67], size: [340, 296], phone: { size: [188, 480] } }
      magasin-1-voix-1: { kind: member, label: "", in: magasin-1, at: [27, 39], size: 52, phone: { size: 40 } }
      magasin-1-voix-2: { kind: member, label: "", in: magasin-1, at: [50, 39], size: 52, phone: { size: 40 } }
      magasin-1-voix-3: { kind: member, label: "", in: magasin-1, at: [73, 39], size: 52, phone: { size: 40 } }
      magasin-1-pod: { kind: pod, in: magasin-1, at: [31, 76], phone: { at: [50, 60] } }
      magasin-1-client: { kind: icon, icon: smiley, tone: good, size: 96, in: magasin-1, at: [69, 76], phone: { at: [50, 84] } }

      magasin-2: { kind: site, label: Magasin, at: [50, 67], size: [340, 296], phone: { size: [188, 480] } }
      magasin-2-voix-1: { kind: member, label: "", in: magasin-2, at: [27, 39], size: 52, phone: { size: 40 } }
      magasin-2-voix-2: { kind: member, label: "", in: magasin-2, at: [50, 39], size: 52, phone: { size: 40 } }
      magasin-2-voix-3: { kind: member, label: "", in: magasin-2, at: [73, 39], size: 52, phone: { size: 40 } }
      magasin-2-pod: { kind: pod, in: magasin-2, at: [31, 76], phone: { at: [50, 60] } }
      magasin-2-client: { kind: icon, icon: smiley, tone: good, size: 96, in: magasin-2, at: [69, 76], phone: { at: [50, 84] } }

      magasin-3: { kind: site, label: Magasin, at: [100, 67], size: [340, 296], phone: { size: [188, 480] } }
      magasin-3-voix-1: { kind: member, label: "", in: magasin-3, at: [27, 39], size: 52, phone: { size: 40 } }
      magasin-3-voix-2: { kind: member, label: "", in: magasin-3, at: [50, 39], size: 52, phone: { size: 40 } }
      magasin-3-voix-3: { kind: member, label: "", in: magasin-3, at: [73, 39], size: 52, phone: { size: 40 } }
      magasin-3-pod: { kind: pod, in: magasin-3, at: [31, 76], phone: { at: [50, 60] } }
      magasin-3-client: { kind: icon, icon: smiley, tone: good, size: 96, in: magasin-3, at: [69, 76], phone: { at: [50, 84] } }

      coupure: { kind: icon, icon: x-circle, tone: bad, size: 64, at: [88, 30], phone: { at: [84, 30] } }
    arrows:
      - { from: méta-cluster, to: magasin-1 }
      - { from: méta-cluster, to: magasin-2 }
      - { from: méta-cluster, to: coupure, tone: bad }
