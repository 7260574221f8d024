# A partition on a fictional store that, unlike etcd, accepts writes without a quorum. It has the same fixed waits as
# `shop-one-quorum`, so that they can be shown side by side.
title: "Contre-modèle : deux déploiements, deux « OK »"
world: noquorum
seed: 17

description:
  sites: [{ name: A }, { name: B }]
  members:
    - { name: m1, site: A }
    - { name: m2, site: A }
    - { name: m3, site: B }
  clients:
    - { name: kubectl A, site: A, endpoints: [m1, m2] }
    - { name: kubectl B, site: B, endpoints: [m3] }

story:
  - plus: 4s
    act: { type: write, client: kubectl A, key: image, value: v1 }
  - plus: 50ms
    cue: "Un système imaginaire, sans règle de majorité : une voix suffit."

  - plus: 50ms
    act: { type: cut, from: A, to: B }
  - plus: 3.02s
    cue: "Le lien est coupé, c’est une partition : m3, seul, se nomme leader."
    focus: [A–B, m3]

  - plus: 50ms
    act: { type: write, client: kubectl A, key: image, value: v2 }
  - plus: 50ms
    act: { type: write, client: kubectl B, key: image, value: v3 }
  # Outlasts the client’s 5 s and the member’s 7 s timeouts, so that the write cannot succeed once the link is back.
  - plus: 8s
    cue: "La v2 sur A, la v3 sur B : chacun reçoit son « OK »."
    focus: [kubectl A, kubectl B]

  - plus: 50ms
    act: { type: heal, from: A, to: B }
  - plus: 2s
    afterClick: 5.5s
    cue: "C’est le split brain : au retour du lien, la v2, confirmée, est jetée."
    focus: [kubectl A]

choices:
  - name: lien-intact
    label: "Lien intact"
    story:
      - plus: 50ms
        act: { type: write, client: kubectl A, key: image, value: v2 }
      - plus: 500ms
        act: { type: write, client: kubectl B, key: image, value: v3 }
      - plus: 1s
        cue: "Un seul leader met la v2, puis la v3 : tous sont d’accord."
        expect: { members.m3.role: follower }

  - name: lien-coupe
    label: "Lien coupé"
    story:
      - plus: 50ms
        act: { type: cut, from: A, to: B }
      - plus: 3s
        act: { type: write, client: kubectl A, key: image, value: v2 }
      - plus: 50ms
        act: { type: write, client: kubectl B, key: image, value: v3 }
      - plus: 8s
        cue: "Deux leaders, deux « OK » : la v2 sur A, la v3 sur B."
        expect: { members.m1.role: leader, members.m3.role: leader }
