# One cluster per site. B’s API survives the loss of A, but a person must promote the database’s replica.
#
# The lab lists `two-clusters-failover` instead. This file is kept for its id and its links.
title: "Un cluster par site : A tombe"
extends: ../fleet/two-clusters.yaml

description:
  sites: { Hub: null }
  hub: null

story:
  - plus: 3s
    cue: "Un cluster complet par site. B a un réplica de la base, en retard."
    focus: [A–B]

  - plus: 700ms
    act: { type: lose-site, site: A }
  - event: request-ended
    where: { users: clients B, why: timeout }
    nth: 2
    plus: 1ms
    afterClick: 3s
    cue: "A est perdu. L’API de B répond, mais sa base est en lecture seule."

  - plus: $decision + $commands
    afterClick: 4.5s
    act: { type: promote, site: B }
  - plus: 500ms
    afterClick: 6.5s
    act: { type: route, users: clients A, to: B }
  - event: request-ended
    where: { users: clients A, why: served, write: "yes" }
    plus: 1ms
    cue: "Quelqu’un promeut B. Ce qui n’était pas copié est perdu."
    focus: [B/person]

choices:
  - { name: eteindre-a, label: "Éteindre A", default: true }

  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 700ms
        act: { type: lose-site, site: B }
      - plus: 2s
        act: { type: route, users: clients B, to: A }
      - plus: 3s
        cue: "A a déjà le primaire : il suffit d’y envoyer les clients de B."
        focus: [A/database]
        expect: { sites.A.holder.role: primary, users.clients B.to: A }
