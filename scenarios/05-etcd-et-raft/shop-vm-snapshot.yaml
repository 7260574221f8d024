# One member is rolled back to a VM snapshot, and panics because the leader remembers what it had acknowledged. After a
# change of leader it would catch up silently. Source: etcd 3.6, “Disaster recovery”.
title: "Une VM revenue en arrière : le membre panique"
extends: ../commun/etcd-boutique.yaml

description:
  drawLogs: true

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    act: { type: write, client: kubectl, key: port, value: "443" }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v1 }
  - plus: 50ms
    act: { type: write, client: kubectl, key: image, value: v2 }
  - event: request-ended
    where: { outcome: ok }
    plus: 20ms
    cue: "La boutique est en v2. Le snapshot de la VM de m3 date de la v1."

  - plus: 50ms
    act: { type: crash, member: m3 }
  # `entries` is the number of log entries that the disk loses.
  - act: { type: roll-back-disk, member: m3, entries: 1 }
  - plus: 20ms
    cue: "On restaure le snapshot : m3 a oublié une ligne qu’il avait confirmée."
    focus: [m3]

  - plus: 50ms
    act: { type: restart, member: m3 }
  - event: panicked
    where: { member: m3 }
    plus: 20ms
    cue: "Le leader compte sur cette ligne, qui n’y est plus : m3 panique."
    focus: [m3]
    bet:
      question: "m3 redémarre : que fait-il ?"
      answers:
        - { text: Il rattrape, event: applied, where: { member: m3, index: 4 } }
        - { text: Il panique, event: panicked }

choices:
  - name: redemarrer
    label: "Redémarrer"
    story:
      - plus: 50ms
        act: { type: crash, member: m3 }
      - plus: 300ms
        act: { type: restart, member: m3 }
      - plus: 1s
        cue: "m3 revient avec son disque, et reprend sa place."
        focus: [m3]
        expect: { members.m3.status: up, members.m3.role: follower }

  - name: snapshot
    label: "Remettre le snapshot"
    story:
      - plus: 50ms
        act: { type: crash, member: m3 }
      - act: { type: roll-back-disk, member: m3, entries: 1 }
      - plus: 250ms
        act: { type: restart, member: m3 }
      - event: panicked
        where: { member: m3 }
        plus: 20ms
        cue: "m3 revient sans une ligne qu’il avait confirmée : il panique."
        focus: [m3]
        expect: { members.m3.status: down }
