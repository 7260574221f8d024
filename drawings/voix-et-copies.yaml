alt: "Kafka et Elasticsearch, chacun sur les sites A et B et dans une petite salle, C. Chacun a une voix par site, et ses copies sur A et sur B. Kafka garde des commandes, et Elasticsearch un index. La petite salle suffit-elle ? Pour un index, oui. Pour des commandes, non : il faut aussi des copies sur C."
caption: Une voix par site, et les copies sur A et sur B.
things:
  kafka: { kind: frame, at: [0, 0], size: [548, 440], phone: { size: [600, 360] } }
  kafka-titre: { kind: text, label: Commandes (Kafka), in: kafka, at: [50, 5], font: 44, phone: { font: 36 } }
  kafka-a: { kind: site, label: Site A, tone: a, in: kafka, at: [0, 48.6], size: [176, 316], phone: { size: [193, 262] } }
  kafka-c: { kind: site, label: Site C, tone: c, in: kafka, at: [50, 48.6], size: [176, 316], phone: { size: [193, 262] } }
  kafka-b: { kind: site, label: Site B, tone: b, in: kafka, at: [100, 48.6], size: [176, 316], phone: { size: [193, 262] } }
  kafka-voix-a: { kind: member, label: voix, in: kafka-a, at: [50, 40], size: 88, phone: { size: 72 } }
  kafka-voix-c: { kind: member, label: voix, in: kafka-c, at: [50, 40], size: 88, phone: { size: 72 } }
  kafka-voix-b: { kind: member, label: voix, in: kafka-b, at: [50, 40], size: 88, phone: { size: 72 } }
  kafka-copies-a: { kind: icon, icon: hard-drive, label: copies, in: kafka-a, at: [50, 70], size: 76, phone: { size: 56 } }
  kafka-copies-b: { kind: icon, icon: hard-drive, label: copies, in: kafka-b, at: [50, 70], size: 76, phone: { size: 56 } }
  kafka-reponse: { kind: text, label: "La petite salle suffit ?", in: kafka, at: [50, 94], font: 42, phone: { font: 34 } }

  elastic: { kind: frame, at: [100, 0], size: [548, 440], phone: { at: [50, 100], size: [600, 360] } }
  elastic-titre: { kind: text, label: Index (Elasticsearch), in: elastic, at: [50, 5], font: 44, phone: { font: 36 } }
  elastic-a: { kind: site, label: Site A, tone: a, in: elastic, at: [0, 48.6], size: [176, 316], phone: { size: [193, 262] } }
  elastic-c: { kind: site, label: Site C, tone: c, in: elastic, at: [50, 48.6], size: [176, 316], phone: { size: [193, 262] } }
  elastic-b: { kind: site, label: Site B, tone: b, in: elastic, at: [100, 48.6], size: [176, 316], phone: { size: [193, 262] } }
  elastic-voix-a: { kind: member, label: voix, in: elastic-a, at: [50, 40], size: 88, phone: { size: 72 } }
  elastic-voix-c: { kind: member, label: voix, in: elastic-c, at: [50, 40], size: 88, phone: { size: 72 } }
  elastic-voix-b: { kind: member, label: voix, in: elastic-b, at: [50, 40], size: 88, phone: { size: 72 } }
  elastic-copies-a: { kind: icon, icon: hard-drive, label: copies, in: elastic-a, at: [50, 70], size: 76, phone: { size: 56 } }
  elastic-copies-b: { kind: icon, icon: hard-drive, label: copies, in: elastic-b, at: [50, 70], size: 76, phone: { size: 56 } }
  elastic-reponse: { kind: text, label: "La petite salle suffit ?", in: elastic, at: [50, 94], font: 42, phone: { font: 34 } }
steps:
  - caption: Un index se reconstruit. Une commande, non.
    things:
      kafka-reponse: { label: "Il faut des copies sur C", tone: bad }
      kafka-copies-c: { kind: icon, icon: hard-drive, label: copies, highlight: true, in: kafka-c, at: [50, 70], size: 76, phone: { size: 56 } }
      elastic-reponse: { label: "Une voix sur C suffit", tone: good }
      elastic-voix-c: { highlight: true }
