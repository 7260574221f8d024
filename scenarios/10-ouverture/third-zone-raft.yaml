# `cold-open` with one control plane in each of three zones. B and C keep quorum when A is lost, and
# the 11:00 release succeeds.
title: "Trois zones, avec etcd : la mise en production passe"
extends: ../commun/boutique.yaml
world: platform-etcd
# The seed selects the first etcd leader.
seed: 2

description:
  sites: [{ name: A }, { name: B }, { name: C }]
  hosts: { esx-c: { site: C } }
  vms:
    - { name: cp1, host: esx-a, role: control-plane, disk: site }
    - { name: cp2, host: esx-c, role: control-plane, disk: site }
    - { name: cp3, host: esx-b, role: control-plane, disk: site }
    - { name: n1, host: esx-a, role: node }
    - { name: n2, host: esx-b, role: node }
    - { name: n3, host: esx-b, role: node }
  entryPoint: { sites: [A, B] }
  # The clock starts at 10:52:30: A is lost at 10:53, before the 11:00 release.
  settings: { startsAt: 10h 52min 30s }

story:
  - plus: 25s
    cue: "La même boutique, avec une voix par site et deux load balancers."
    focus: [cp2, cp3, load-balancer]

  - plus: 5.05s
    act: { type: lose-site, site: A }
  # At 10:59, past the pod’s eviction, so that the next click goes straight to the release.
  - plus: 6min 50s
    cue: "A s’éteint, le quorum tient. Six minutes après, le pod est remplacé."
    focus: [cp2, cp3]

  # At eleven o’clock.
  - plus: 9.95s
    act: { type: kubectl, client: kubectl, verb: deploy, workload: boutique }
  - event: pod-gone
    nth: 3
    plus: 500ms
    cue: "Onze heures : on déploie la v2, avec A toujours éteint."
    focus: [kubectl]

choices:
  - name: eteindre-a
    label: "Éteindre A"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - plus: 6min 59.95s
        act: { type: kubectl, client: kubectl, verb: deploy, workload: boutique }
      - event: pod-gone
        nth: 3
        plus: 500ms
        cue: "B et C gardent le quorum : la mise en production passe."
        focus: [kubectl]
        expect: { controlPlane.answers: true, service.failed: 0 }

  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: B }
      - plus: 7min
        cue: "Sans B, A et C gardent le quorum : les pods repartent sur A."
        focus: [clients]
        expect: { controlPlane.answers: true, service.failed: 0 }

  - name: eteindre-c
    label: "Éteindre C"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: C }
      - plus: 6min 59.95s
        act: { type: kubectl, client: kubectl, verb: deploy, workload: boutique }
      - event: pod-gone
        nth: 3
        plus: 500ms
        cue: "Sans C, A et B gardent le quorum : la mise en production passe."
        focus: [kubectl]
        expect: { controlPlane.answers: true, service.failed: 0 }
