# Heartbeats, their absence, and one election. There is no client, so that nothing else moves.
title: Des battements, un silence, une élection
extends: ../commun/etcd-deux-sites.yaml

description:
  clients: []

story:
  - event: role-changed
    where: { to: leader }
    plus: 550ms
    # m2 stands first, so that the deciding vote comes from the other site.
    act: { type: nudge, timers: [{ member: m2, ticks: 12, later: 0 }, { member: m3, ticks: 19, later: 0 }] }
  - plus: 200ms
    cue: "Chaque battement du leader remplit le minuteur des followers."
    expect: { members.m1.role: leader }

  - plus: 20ms
    act: { type: crash, member: m1 }
  - event: role-changed
    where: { to: candidate }
    plus: 20µs
    afterClick: 6s
    cue: "Plus de battement : le premier minuteur vide fait un candidat."
    focus: [m2]
    expect: { members.m2.role: candidate }

  - event: role-changed
    where: { to: leader }
    plus: 20ms
    afterClick: 4.5s
    cue: "m3 donne sa voix : m2 est élu, et les battements reprennent."
    focus: [m2]
    expect: { members.m2.role: leader }
