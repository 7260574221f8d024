# Active/active: one site can absorb the other's load only if each runs below half capacity. The load balancer alone
# moves the traffic, so there is no shared storage and no witness.
title: "Actif/actif : deux sites, un load balancer"
extends: ../commun/boutique-sur-vm.yaml

description:
  vms:
    - { name: boutique-a, host: esx-a, role: app, disk: site }
    - { name: boutique-b, host: esx-b, role: app, disk: site }
  service: { rate: 400, vms: [boutique-a, boutique-b] }

story:
  - plus: 20s
    cue: "Les deux sites servent les clients, à 40 % de charge chacun."
    focus: [load]

  - plus: 5s
    act: { type: lose-site, site: A }
    afterClick: 700ms
  - plus: 5s
    cue: "A s’éteint. B sert tout le monde, à 80 % de charge : ça tient."
    afterClick: 2.6s
    focus: [load]

  - plus: 1min
    act: { type: restore-site, site: A }
    afterClick: 200ms
  - event: recovered
    plus: 1s
    act: { type: set-rate, rate: 600 }
    afterClick: 4.4s
  - plus: 2s
    cue: "A est revenu, avec un projet de plus : 60 % par site. Tout est vert."
    afterClick: 5.5s
    focus: [load]
    expect: { service.served: 600 }

  - plus: 5s
    act: { type: lose-site, site: A }
  - event: overloaded
    plus: 2s
    cue: "A s’éteint de nouveau : 120 % pour B, qui ne sert plus personne."
    afterClick: 5s
    focus: [load, clients]

choices:
  - { name: quarante, label: "40 % par site", default: true }

  - name: soixante
    label: "60 % par site"
    story:
      - plus: 1s
        act: { type: set-rate, rate: 600 }
      - plus: 20s
        act: { type: lose-site, site: A }
      - event: overloaded
        plus: 2s
        cue: "A s’éteint. B reçoit 120 % et ne sert plus personne."
        focus: [load]
        expect: { service.served: 0 }
