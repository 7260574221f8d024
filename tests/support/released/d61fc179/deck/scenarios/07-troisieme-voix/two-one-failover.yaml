# Two control planes on A and one on B. After the loss of A, the hypervisor restarts its VMs on B: the API returns
# without an operator.
title: "2/1 : vSphere HA relance les VM de A sur B"
extends: ../commun/hotes-deux-sites.yaml
world: platform-etcd
seed: 2

description:
  sites: [{ name: A }, { name: B }, { name: C }]
  vms:
    - { name: cp1, host: esx-a, role: control-plane, disk: stretched }
    - { name: cp2, host: esx-a, role: control-plane, disk: stretched }
    - { name: cp3, host: esx-b, role: control-plane, disk: stretched }
  storage: { witness: C, preferred: A }
  clients: [{ name: kubectl, site: B }]

story:
  - plus: 25s
    cue: "Stockage hyperconvergé : chaque disque est écrit sur A et sur B."
    focus: [disks]

  - plus: 5s
    act: { type: lose-site, site: A }
  - plus: 17.5s
    cue: "A s’éteint. Une voix sur trois : le quorum est perdu."
    focus: [cp3]
    expect: { controlPlane.up: 1, controlPlane.members: 3 }

  - event: vm-booting
    plus: 3s
    cue: "Grâce au témoin, B garde les disques : vSphere HA y relance les VM."
    focus: [disks, witness]

  - event: api-restored
    plus: 1s
    act: { type: kubectl, client: kubectl, verb: get, resource: nodes }
  - event: request-ended
    where: { outcome: ok }
    plus: 1s
    cue: "Raft élit un leader, kubectl répond. Personne n’est intervenu."
    focus: [cp1, cp2]
    expect: { controlPlane.downtime: 2min 18s }
