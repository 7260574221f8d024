# One control plane in each of three zones. Site A is lost, and nobody acts.
extends: ../commun/boutique-comparee.yaml

description:
  sites: { C: {} }
  hosts: { esx-c: { site: C } }
  vms:
    cp3: { host: esx-b, role: control-plane, disk: site }
    cp2: { host: esx-c, role: control-plane, disk: site }

story:
  - plus: 30s
    act: { type: lose-site, site: A }
  - event: service-changed
    where: { failed: 0 }
    plus: 1min
    cue: "Tous les clients sont servis."
