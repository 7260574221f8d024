title: Une VM s’arrête, puis repart
world: platform
seed: 1

description:
  sites: [{ name: A }, { name: B }]
  hosts: [{ name: esx-a, site: A }, { name: esx-b, site: B }]
  vms:
    - { name: cp1, host: esx-a, role: control-plane }
    - { name: n1, host: esx-b, role: node }

story:
  - plus: 30s
    act: { type: stop-part, part: vm, name: cp1 }
  - plus: 10s
    cue: "Le control plane est arrêté."
  - plus: 1s
    act: { type: start-part, part: vm, name: cp1 }
  - plus: 5min
    cue: "Il est reparti."
