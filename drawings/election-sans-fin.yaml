# Ces lignes viennent de tests/compare/etcd/lone-member/m3.jsonl, sans l’identifiant du membre.
alt: Les logs d’un vrai etcd 3.6.5, seul membre en marche sur trois. Il se déclare pré-candidat, ne reçoit que sa propre voix, et recommence. Il fait 18 essais en 30 secondes, sans être élu.
caption: Les logs d’un etcd 3.6.5, seul membre sur trois.
things:
  journal:
    kind: terminal
    at: [50, 26]
    size: [1168, 240]
    phone: { size: [600, 340] }
    lines:
      - { text: "10:23:04 became pre-candidate at term 3", kind: changed }
      - { text: "10:23:04 has received 1 MsgPreVoteResp votes and 0 vote rejections" }
      - { text: "10:23:06 became pre-candidate at term 3", kind: changed }
      - { text: "10:23:06 has received 1 MsgPreVoteResp votes and 0 vote rejections" }
      - { text: "10:23:07 became pre-candidate at term 3", kind: changed }

  membres: { kind: frame, at: [17, 71.5], size: [400, 104], phone: { at: [50, 60], size: [480, 104] } }
  m1: { kind: member, state: lost, in: membres, at: [15, 50] }
  m2: { kind: member, state: lost, in: membres, at: [48, 50] }
  m3: { kind: member, sub: candidat, highlight: true, in: membres, at: [85, 50] }

  elections: { kind: text, label: "18 essais en 30 s", tone: vote, font: 56, at: [69, 67], phone: { at: [50, 81.5], font: 44 } }
  jamais élu: { kind: text, tone: bad, font: 72, at: [69, 86], phone: { at: [50, 92.5], font: 64 } }
