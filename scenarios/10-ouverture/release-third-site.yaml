# The talk's finale: the opening's cluster, failure and release, after one control plane has moved from A to C.
title: 'Une voix passe sur C : la mise en production aussi'
extends: ../01-contexte/release-two-one.yaml
# With this seed, cp1 leads, then cp3 with C’s vote.
seed: 20

description:
  sites: [{ name: A }, { name: B }, { name: C }]
  hosts: { esx-c: { site: C } }
  settings: { hideVotes: false }

story:
  - plus: 25s
    cue: 'Le même matin, la même boutique, les trois mêmes control planes.'

  - plus: 1s
    act: { type: migrate, vm: cp2, host: esx-c, withDisk: true }
  - plus: 3s
    cue: 'Une seule différence : cp2 est dans un troisième lieu.'
    afterClick: 3s
    focus: [cp2]

  - plus: 1.05s
    act: { type: lose-site, site: A }
  # At 10:59, past the pod’s eviction, so that the next click goes straight to the release.
  - plus: 6min 50s
    cue: 'A s’éteint, le quorum tient. Six minutes après, le pod est remplacé.'
    afterClick: 10.5s
    focus: [cp2, cp3]
    expect: { controlPlane.answers: true, workloads.boutique.alive: 3 }

  # At eleven o’clock. The cue comes before the API has answered.
  - plus: 9.95s
    act: { type: kubectl, client: kubectl, verb: deploy, workload: boutique }
  - plus: 200µs
    cue: 'Onze heures : la même commande.'
    focus: [kubectl]
    expect: { clients.kubectl.requests.0.outcome: waiting }

  - event: pod-gone
    nth: 3
    plus: 500ms
    cue: 'Trois pods neufs, et A est toujours éteint.'
    afterClick: 5.5s
    focus: [cp2]
    expect: { clients.kubectl.requests.0.outcome: ok, service.failed: 0 }

choices:
  - name: eteindre-a
    label: 'Éteindre A'
    from: 1
    story:
      - plus: 1.05s
        act: { type: lose-site, site: A }
      - plus: 7min
        cue: 'B et C gardent le quorum : le pod perdu est remplacé.'
        focus: [clients]
        expect: { controlPlane.answers: true, service.failed: 0 }

  - name: eteindre-b
    label: 'Éteindre B'
    from: 1
    story:
      - plus: 1.05s
        act: { type: lose-site, site: B }
      - plus: 7min
        cue: 'Sans B, A et C gardent le quorum : les pods repartent sur A.'
        focus: [clients]
        expect: { controlPlane.answers: true, service.failed: 0 }

  - name: eteindre-c
    label: 'Éteindre C'
    from: 1
    story:
      - plus: 1.05s
        act: { type: lose-site, site: C }
      - plus: 7min
        cue: 'Sans C, A et B gardent le quorum : les clients n’ont rien vu.'
        focus: [clients]
        expect: { controlPlane.answers: true, service.failed: 0 }
