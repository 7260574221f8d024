# A small cluster in a store keeps serving its tills while its link to the head office is cut.
title: "Edge : un mini cluster dans le magasin"
world: fleet

description:
  sites: [{ name: Magasin }, { name: Siège }]
  clusters: [{ name: Magasin, parts: [{ site: Magasin, voters: 3, capacity: 20 }] }]
  # The figures are illustrative: five requests per second, and `writes: 2` makes every second one a write.
  users:
    - { name: caisse 1, to: Magasin, every: 200ms, writes: 2 }
    - { name: caisse 2, to: Magasin, every: 200ms, writes: 2 }
  data: { primary: Magasin, copies: [Siège], mode: async, every: 1s, failover: person, silence: 1s }

story:
  - plus: 3s
    cue: "Trois petites machines dans le magasin. Le siège ne garde qu’un réplica."

  - plus: 300ms
    act: { type: cut, from: Magasin, to: Siège }
  - plus: 3s
    cue: "Le lien est coupé : le quorum est sur place, et les caisses vendent."

choices:
  - { name: couper, label: "Couper le lien", default: true }

  - name: eteindre-le-siege
    label: "Éteindre le siège"
    story:
      - plus: 300ms
        act: { type: lose-site, site: Siège }
      - plus: 3s
        cue: "Le magasin n’a pas besoin du siège pour vendre."
        expect: { sites.Magasin.decides: true, sites.Magasin.holder.role: primary }
