# The only control plane is lost with site A, just before an 11:00 release. Pods still show as
# Running and nothing can be changed. `third-zone-raft` replays the same failure with three zones.
title: "A s’éteint : plus rien ne change"
extends: ../../commun/boutique.yaml

description:
  # The clock starts at 10:52:30: A is lost at 10:53, before the 11:00 release.
  settings: { startsAt: 10h 52min 30s }

story:
  - plus: 25s
    cue: "La boutique tourne. À onze heures, mise en production."
    focus: [cp1]

  - plus: 5.05s
    act: { type: lose-site, site: A }
  # After the hypervisor has given up, so that the next click goes straight to the release.
  - plus: 55s
    cue: "A s’éteint : un client sur trois n’a plus de réponse."
    focus: [clients]

  # At eleven o’clock.
  - plus: 6min 4.95s
    act: { type: kubectl, client: kubectl, verb: deploy, workload: boutique }
  - event: request-ended
    where: { outcome: failed }
    plus: 500ms
    cue: "Onze heures : pas de mise en production, et un mort resté Running."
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
