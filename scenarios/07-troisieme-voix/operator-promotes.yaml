# The shop of `three-zero-raft`, with one control plane in each of three zones: the operator on B has an API to call.
title: 'Trois zones : l’opérateur bascule la base'
extends: ../commun/boutique-avec-base.yaml
world: platform-etcd
# With this seed, cp1 leads, then cp3 with C’s vote.
seed: 20

description:
  sites: { C: {} }
  hosts: { esx-c: { site: C } }
  vms:
    cp2: { host: esx-c, role: control-plane, disk: site }
    cp3: { host: esx-b, role: control-plane, disk: site }

story:
  - plus: 25s
    cue: 'La même boutique, le même opérateur, et un control plane par zone.'
    focus: [operateur]

  - plus: 5.05s
    act: { type: lose-site, site: A }
  # Before etcd’s election, which is the next click.
  - plus: 500ms
    cue: 'A tombe avec la base. L’opérateur appelle l’API.'
    afterClick: 2s
    focus: [operateur]
    expect: { controlPlane.answers: false, service.served: 0 }

  - event: service-restored
    plus: 1s
    cue: 'L’opérateur promeut le réplica : on vend, sans les derniers achats.'
    afterClick: 6s
    focus: [base-1]
    expect: { primary: base-1, service.failed: 0, managedDatabase.isSynchronous: false }

choices:
  - name: eteindre-a
    label: 'Éteindre A'
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - event: service-restored
        plus: 1s
        cue: 'L’opérateur joint l’API, et promeut le réplica de B.'
        focus: [base-1]
        expect: { primary: base-1, service.failed: 0 }

  - name: eteindre-a-et-c
    label: 'Éteindre A et C'
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - plus: 1s
        act: { type: lose-site, site: C }
      - plus: 3min
        cue: 'Sans quorum, plus d’API : l’opérateur ne peut rien promouvoir.'
        focus: [clients]
        expect: { controlPlane.answers: false, primary: base-0 }
