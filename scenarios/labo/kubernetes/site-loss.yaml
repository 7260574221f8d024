# `site-loss-raft` without a simulated etcd, and with a fourth application, which is pinned to its node.
title: "Perte d’un site : quatre applications, quatre sorts"
extends: ../../08-applications/site-loss-raft.yaml
world: platform
seed: 1

description:
  workloads:
    - { name: vitrine, kind: deployment, replicas: 2, on: [n3, n5], spread: soft }
    - { name: photos, kind: deployment, replicas: 1, on: [n2], volume: shared }
    - { name: imprimante, kind: deployment, replicas: 1, on: [n4], pinned: n4 }
    - { name: commandes, kind: statefulset, replicas: 1, on: [n1], volume: single }

story:
  - plus: 25s
    cue: "Quatre applications de la boutique, dont une seule en double."
    focus: [vitrine]

  # Just after the Lease renewals at 30 s, so that detection takes the whole grace period.
  - plus: 5.05s
    act: { type: lose-site, site: A }
  - event: service-changed
    plus: 3s
    cue: "A s’éteint. La vitrine, en double, répond encore depuis B."
    focus: [vitrine-2]

  - event: node-not-ready
    nth: 4
    plus: 1s
    cue: "Passé 50 s, Kubernetes sait que A ne répond plus. Il attend 5 min."

  - event: pod-evicted
    where: { workload: imprimante }
    plus: 3s
    cue: "Les photos renaissent sur B. L’imprimante attend son nœud."
    focus: [photos-2, imprimante]
    bet:
      question: "Qui renaît le premier sur B ?"
      answers:
        - { text: photos, event: pod-ready, where: { workload: photos } }
        - { text: imprimante, event: pod-ready, where: { workload: imprimante } }
        - { text: commandes, event: pod-ready, where: { workload: commandes } }

  - plus: 30s
    act: { type: out-of-service, node: n1 }
  - event: pod-ready
    where: { workload: commandes }
    plus: 500ms
    cue: "Le nœud de A est bien éteint : ce taint libère les commandes."
    focus: [commandes, kubectl]

choices:
  - name: une-minute
    label: "Attendre 1 min"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - plus: 1min
        cue: "Seule la vitrine répond : elle avait déjà un pod sur B."
        expect: { workloads.vitrine.alive: 1, workloads.photos.alive: 0 }

  - name: dix-minutes
    label: "Attendre 10 min"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - plus: 10min
        cue: "Les photos sont reparties. L’imprimante et les commandes attendent."
        expect: { workloads.photos.alive: 1, workloads.imprimante.alive: 0, workloads.commandes.alive: 0 }

  - name: taint
    label: "Poser le taint"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - plus: 1min
        act: { type: out-of-service, node: n1 }
      - event: pod-ready
        where: { workload: commandes }
        plus: 500ms
        cue: "Le taint sur leur nœud libère les commandes, sans attendre."
        expect: { workloads.commandes.alive: 1 }
