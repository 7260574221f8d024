# The talk's opening: site A is lost with two of the three control planes, just before an 11:00 release. Pods still show
# as Running and nothing can be changed. `release-third-site` replays the same morning with one control plane on C.
title: "2/1 : un control plane vivant, et plus d’API"
extends: ../commun/boutique.yaml
world: platform-etcd
# The seed selects the first etcd leader.
seed: 2

description:
  vms:
    - { name: cp1, host: esx-a, role: control-plane, disk: site }
    - { name: cp2, host: esx-a, role: control-plane, disk: site }
    - { name: cp3, host: esx-b, role: control-plane, disk: site }
    - { name: n1, host: esx-a, role: node }
    - { name: n2, host: esx-b, role: node }
    - { name: n3, host: esx-b, role: node }
  # The clock starts at 10:52:30: A is lost at 10:53, before the 11:00 release.
  settings: { startsAt: 10h 52min 30s, hideVotes: true }

story:
  - plus: 25s
    cue: "Trois control planes, trois pods. À onze heures, mise en production."
    focus: [cp1, cp2, cp3]

  - plus: 5.05s
    act: { type: lose-site, site: A }
  # After the hypervisor has given up, so that the next click goes straight to the release.
  - plus: 55s
    cue: "A s’éteint. Le control plane de B tourne, et pourtant l’API est arrêtée."
    afterClick: 4s
    focus: [cp3]
    expect: { controlPlane.answers: false, controlPlane.up: 1 }

  # At eleven o’clock.
  - plus: 6min 4.95s
    act: { type: kubectl, client: kubectl, verb: deploy, workload: boutique }
    afterClick: 900ms
  # Just before the request times out, so that the next click shows the error at once.
  - plus: 59s
    cue: "Onze heures : on lance la mise en production."
    afterClick: 3s
    focus: [kubectl]
    expect: { clients.kubectl.requests.0.outcome: waiting }

  - event: request-ended
    where: { outcome: failed }
    plus: 500ms
    cue: "Pas de mise en production, et un pod mort resté Running."
    afterClick: 800ms
    focus: [boutique-1, kubectl]

choices:
  - name: eteindre-a
    label: "Éteindre A"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - plus: 7min
        cue: "Sans A, plus d’API : personne ne remplace le pod perdu."
        focus: [kubectl]
        expect: { controlPlane.answers: false, workloads.boutique.alive: 2 }

  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: B }
      - plus: 7min
        cue: "Sans B, l’API répond : Kubernetes a remplacé les pods perdus."
        focus: [clients]
        expect: { controlPlane.answers: true, workloads.boutique.alive: 3, service.failed: 0 }
