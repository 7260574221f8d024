# The comparison's two clusters. Once A is lost, a health check sends the customers to B, where they can only read until
# a person promotes its replica.
title: "Deux clusters : A s’éteint, vous basculez"
extends: ../comparaison/two-clusters.yaml

story:
  - plus: 3.85s
    cue: "Tous les clients entrent par A, qui confirme d’abord et copie ensuite."
    focus: [copies]
    expect: { sites.B.holder.behind: 4 }

  - plus: 1ms
    act: { type: lose-site, site: A }
  - plus: 3s
    afterClick: 2s
    cue: "A s’éteint avec quatre achats non copiés. L’API de B répond toujours."
    focus: [copies]
    expect: { sites.B.decides: true, sites.B.holder.behind: 4, users.clients.to: A }

  - event: entry-moved
    plus: 2s
    cue: "Les clients arrivent sur B : ils regardent, sans pouvoir acheter."
    focus: [dns]
    expect: { users.clients.to: B, users.clients.canWrite: false }

  - plus: $decision + $commands
    afterClick: 6s
    act: { type: promote, site: B }
  - event: recovered
    plus: 1ms
    afterClick: 7s
    cue: "Vous promouvez B : on vend, sans les quatre achats restés sur A."
    focus: [B/person]
    expect: { data.lostWrites: 4, data.rto: 15min, users.clients.canWrite: true }

choices:
  - { name: eteindre-a, label: "Éteindre A", default: true }

  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 1ms
        act: { type: lose-site, site: B }
      - plus: 5s
        cue: "A a déjà les clients et le primaire : on vend toujours."
        expect: { users.clients.failed: 0 }

  - name: couper-a-b
    label: "Couper A–B"
    story:
      - plus: 1ms
        act: { type: cut, from: A, to: B }
      - plus: 20s
        cue: "A vend toujours. Seule la copie prend du retard."
        focus: [copies]
        expect: { data.lostWrites: 0, users.clients.failed: 0 }
