# Recovery of a single control plane on stretched storage. The <Hypervisors> chart measures this run.
title: Mono control plane, stockage étiré
extends: ../commun/boutique.yaml

description:
  sites: [{ name: A }, { name: B }, { name: C }]
  vms: { cp1: { disk: stretched } }
  storage: { witness: C, preferred: A }

story:
  - plus: 25s
    cue: "Le disque de cp1 est écrit des deux côtés à la fois. C, le témoin, départage."

  - plus: 5s
    act: { type: lose-site, site: A }
  - event: vm-booting
    plus: 5s
    cue: "A tombe. B et le témoin font deux sur trois : au bout de 18 s, cp1 redémarre sur B."

  - event: api-restored
    plus: 5s
    cue: "$vmStart plus tard, l’API répond, etcd est intact. Une VM qui bascule seule : trois sites."

  - event: endpoints-changed
    plus: 1s
    cue: "Un bail de 15 s à attendre, 50 s de délai de grâce : le pod mort sort du Service."
