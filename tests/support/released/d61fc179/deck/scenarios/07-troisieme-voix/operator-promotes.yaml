# The shop of `three-zero-raft`, with one control plane in each of three zones: the operator on B has an API to call.
title: "Trois zones : l’opérateur bascule la base"
extends: ../commun/boutique-avec-base.yaml
world: platform-etcd
seed: 2

description:
  sites: { C: {} }
  hosts: { esx-c: { site: C } }
  vms:
    cp2: { host: esx-b, role: control-plane, disk: site }
    cp3: { host: esx-c, role: control-plane, disk: site }

story:
  - plus: 25s
    cue: "La même boutique, le même opérateur, et un control plane par zone."
    focus: [operateur, targetRef]

  - plus: 5.05s
    act: { type: lose-site, site: A }
  - event: service-changed
    plus: 5s
    cue: "A tombe avec la base. Mais cette fois, l’API répond."
    focus: [base-0, clients]
    expect: { controlPlane.answers: true, service.served: 0 }

  - event: service-restored
    plus: 1s
    cue: "L’opérateur promeut le réplica, et met le Service à jour."
    focus: [base-1, targetRef]
    expect: { primary: base-1, service.failed: 0 }
