# A database operator on B cannot fail over, because the API was lost with site A, which held all three control planes.
# No VM restarts on B: the disks are on A, and there is no HA licence.
title: "3/0, avec etcd : les trois voix tombent ensemble"
extends: ../commun/boutique-avec-base.yaml
world: platform-etcd
# The seed selects the first etcd leader.
seed: 1

description:
  hosts:
    - { name: esx-a1, site: A }
    - { name: esx-a2, site: A }
    - { name: esx-a3, site: A }
    - { name: esx-b, site: B }
  vms:
    - { name: cp1, host: esx-a1, role: control-plane, disk: site }
    - { name: cp2, host: esx-a2, role: control-plane, disk: site }
    - { name: cp3, host: esx-a3, role: control-plane, disk: site }
    - { name: n1, host: esx-a2, role: node, disk: site }
    - { name: n2, host: esx-b, role: node, disk: site }
    - { name: n3, host: esx-b, role: node, disk: site }
  settings: { ha: false }

story:
  - plus: 25s
    cue: "Trois control planes sur A. Sur B, l’opérateur qui bascule la base."
    focus: [operateur]
    expect: { controlPlane.members: 3 }

  # Just after the Lease renewals at 30 s, so that detection takes the whole grace period.
  - plus: 5.05s
    act: { type: lose-host, host: esx-a1 }
  - event: controller-elected
    plus: 5s
    cue: "Une VM tombe : deux control planes sur trois suffisent."
    afterClick: 2.5s
    focus: [cp2, cp3]

  - plus: 1min
    act: { type: lose-site, site: A }
    afterClick: 100ms
  # Before the operator’s Lease expires, which is the next click.
  - plus: 500ms
    cue: "Les trois tombent. Sans licence de bascule des VM, rien ne repart sur B."
    afterClick: 2s
    focus: [clients]

  - event: operator-blocked
    plus: 1s
    cue: "Aucune API ne répond à l’opérateur de B : il redémarre en boucle."
    afterClick: 10s
    focus: [operateur]

choices:
  - { name: une-vm, label: "Perdre une VM", default: true }

  - name: eteindre-a
    label: "Éteindre A"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - event: operator-blocked
        plus: 1s
        cue: "Sans A, plus d’API : le réplica de B n’est jamais promu."
        focus: [clients]
        expect: { controlPlane.answers: false, service.served: 0 }

  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: B }
      - plus: 7min
        cue: "Sans B, l’API répond, et les pods perdus repartent sur A."
        focus: [clients]
        expect: { controlPlane.answers: true, service.failed: 0 }
