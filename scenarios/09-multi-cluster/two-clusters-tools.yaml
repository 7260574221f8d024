# A hub distributes a setting, and a release reaches each cluster in turn. Nothing here promotes the database.
title: "Deux clusters et leurs outils : aucun ne bascule"
extends: ../comparaison/two-clusters.yaml

description:
  # Without a third site, the hub runs on one of the two.
  hub: { site: A, manages: [] }

story:
  - plus: 3s
    cue: "Submariner relie les deux réseaux : la copie de la base passe par là."
    focus: [A–B]

  - plus: 100ms
    act: { type: register, cluster: A }
  - act: { type: register, cluster: B }
  - plus: 400ms
    act: { type: set-policy }
  - event: policy-applied
    nth: 2
    plus: 1ms
    cue: "ACM ou Anthos : un réglage écrit une fois, appliqué partout."
    focus: [A/policy, B/policy]
    expect: { clusters.A.policy: 1, clusters.B.policy: 1 }

  - plus: 100ms
    act: { type: deploy, cluster: A }
  - plus: 1s
    afterClick: 3s
    act: { type: deploy, cluster: B }
  - plus: 500ms
    cue: "Spinnaker déploie la nouvelle version sur A, puis sur B."
    focus: [A/app, B/app]
    expect: { clusters.A.revision: 1, clusters.B.revision: 1 }

  - plus: 100ms
    act: { type: lose-site, site: A }
  - event: entry-moved
    plus: 2s
    cue: "A s’éteint, avec le méta-cluster qu’il porte. La base de B vous attend."
    focus: [B/database]
    expect: { sites.A.hub.up: false, sites.B.holder.role: copy, users.clients.canWrite: false }

choices:
  - name: arreter-le-hub
    label: "Arrêter le hub"
    story:
      - plus: 500ms
        act: { type: stop-hub }
      - plus: 5s
        cue: "Aucun client ne passe par le hub : on vend toujours."
        expect: { users.clients.failed: 0 }

  - { name: eteindre-a, label: "Éteindre A", from: 2, default: true }
