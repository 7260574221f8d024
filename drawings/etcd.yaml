alt: "Trois control planes. Chacun héberge un API server et un membre d’etcd, qui garde toute la boutique : une clé par objet, pour son déploiement, ses pods et son Service, avec l’objet pour valeur. Au clic, les rôles : m1 est leader et envoie les écritures, dans l’ordre, à m2 et m3, les followers."
caption: Une clé par objet ; chaque membre etcd les garde toutes.
things:
  clé: { kind: text, font: 30, at: [33, 3], phone: { label: "" } }
  valeur: { kind: text, font: 30, at: [84, 3], phone: { label: "" } }
  cles:
    kind: terminal
    at: [0, 25]
    size: [780, 156]
    phone: { at: [50, 9], size: [600, 128] }
    lines:
      - { text: /registry/deployments/default/boutique }
      - { text: /registry/pods/default/boutique-7d4b9-x2k8p }
      - { text: /registry/services/specs/default/boutique }
  valeurs:
    kind: terminal
    at: [100, 25]
    size: [372, 156]
    phone: { at: [100, 28], size: [372, 128] }
    lines:
      - { text: "{ replicas: 3, … }" }
      - { text: "{ nodeName: n2, … }" }
      - { text: "{ port: 443, … }" }

  control-planes: { kind: frame, at: [50, 74.5], size: [1168, 222], phone: { at: [50, 69], size: [600, 456] } }

  cp-1: { kind: vm, label: control plane 1, in: control-planes, size: [368, 222], phone: { size: [596, 144] } }
  api-1: { kind: icon, icon: steering-wheel, sub: API server, in: cp-1, at: [23, 50], size: 96, phone: { at: [51, 36], size: 76 } }
  m1: { kind: member, sub: etcd, in: cp-1, at: [76, 49], phone: { at: [84, 36], size: 76 } }

  cp-2: { kind: vm, label: control plane 2, in: control-planes, size: [368, 222], phone: { size: [596, 144] } }
  api-2: { kind: icon, icon: steering-wheel, sub: API server, in: cp-2, at: [23, 50], size: 96, phone: { at: [51, 36], size: 76 } }
  m2: { kind: member, sub: etcd, in: cp-2, at: [76, 49], phone: { at: [84, 36], size: 76 } }

  cp-3: { kind: vm, label: control plane 3, in: control-planes, size: [368, 222], phone: { size: [596, 144] } }
  api-3: { kind: icon, icon: steering-wheel, sub: API server, in: cp-3, at: [23, 50], size: 96, phone: { at: [51, 36], size: 76 } }
  m3: { kind: member, sub: etcd, in: cp-3, at: [76, 49], phone: { at: [84, 36], size: 76 } }
arrows:
  - { from: api-1, to: m1 }
  - { from: api-2, to: m2 }
  - { from: api-3, to: m3 }
steps:
  - clear: true
    caption: "Raft : le leader met les écritures dans l’ordre, les followers le suivent."
    things:
      cp-1: { kind: vm, label: control plane 1, at: [0, 46], size: [310, 370], phone: { at: [50, 0], size: [280, 340] } }
      m1: { kind: member, state: leader, sub: leader, font: 52, in: cp-1, at: [50, 54], size: 140, phone: { size: 130, font: 42 } }
      cp-2: { kind: vm, label: control plane 2, at: [50, 46], size: [310, 370], phone: { at: [0, 100], size: [280, 340] } }
      m2: { kind: member, sub: follower, font: 52, in: cp-2, at: [50, 54], size: 140, phone: { size: 130, font: 42 } }
      cp-3: { kind: vm, label: control plane 3, at: [100, 46], size: [310, 370], phone: { at: [100, 100], size: [280, 340] } }
      m3: { kind: member, sub: follower, font: 52, in: cp-3, at: [50, 54], size: 140, phone: { size: 130, font: 42 } }
    arrows:
      - { from: cp-1, to: cp-2 }
      - { from: cp-1, to: cp-3 }
