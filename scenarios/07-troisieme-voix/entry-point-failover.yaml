# `entry-point-lost` with a load balancer on B too. The API's address is a virtual IP, and the shop's a DNS name.
title: "Deux load balancers : une VIP pour l’API, le DNS pour les clients"
extends: entry-point-lost.yaml

description:
  # With another subnet on B, the virtual IP cannot leave A.
  sites: { A: { subnet: 10.0.1.0/24 }, B: { subnet: 10.0.1.0/24 } }
  entryPoint: { sites: [A, B], api: vip, service: dns, ttl: 5min }

story:
  - plus: 25s
    cue: "Un de chaque côté. Une VIP pour l’API, le DNS pour les clients."
    focus: [load-balancer]

  - plus: 5.05s
    act: { type: lose-site, site: A }
  - plus: 10s
    cue: "La VIP a déjà rejoint B. Les clients, eux, ont l’adresse de A en cache."
    afterClick: 3.5s
    focus: [kubectl]
    expect: { controlPlane.downtime: 4s, nodes.n2.ready: true, service.served: 0 }

  - event: service-changed
    where: { failed: 0 }
    plus: 500ms
    cue: "Le dernier client ne revient qu’une fois le TTL écoulé."
    afterClick: 9s
    focus: [clients]
    expect: { service.failed: 0 }

choices:
  - name: eteindre-a
    label: "Éteindre A"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: A }
      - event: service-changed
        where: { failed: 0 }
        plus: 500ms
        cue: "L’API revient vite. Les clients, eux, ont attendu la fin du TTL."
        focus: [clients]
        expect: { controlPlane.answers: true, service.failed: 0 }

  - name: eteindre-b
    label: "Éteindre B"
    story:
      - plus: 5.05s
        act: { type: lose-site, site: B }
      - plus: 90s
        cue: "La VIP et le DNS désignaient déjà A : rien à basculer."
        focus: [clients]
        expect: { controlPlane.answers: true, service.failed: 0 }
