/** With Kafka's defaults (one replica, min.insync.replicas=1), acks=all can mean a single copy. */
import type { Scenario } from '../../run/scenario.ts'
import { CLIENTS_SITE, producer, twoSites } from './sites.ts'

export const defaults: Scenario = {
  id: 'kafka-defaults',
  title: 'Les défauts ne protègent pas',
  world: 'kafka',
  seed: 2,
  description: {
    ...twoSites,
    brokers: [
      { name: 'b1', site: 'A' },
      { name: 'b2', site: 'B' },
    ],
    // Both topics use the default min.insync.replicas. The second also uses the default replication factor.
    topics: [{ name: 'commandes', replicas: ['b1', 'b2'] }, { name: 'mesures' }],
    producers: [producer, { ...producer, name: 'capteur', topic: 'mesures', from: 4_500_000 }],
    consumers: [{ name: 'lecteur', site: CLIENTS_SITE, topic: 'commandes' }],
  },
  story: [
    {
      cue: 'Par défaut : une copie, min.insync.replicas 1. « commandes » en a deux, « mesures » une.',
      // Shows the caption (`cue`) once two produce requests have ended.
      event: 'ended',
      nth: 2,
      // `plus`: µs to wait after the step's event, or else after the previous step.
      plus: 500_000,
    },
    { act: { type: 'crash', machine: 'b2' }, plus: 500_000 },
    {
      cue: 'b2 s’arrête : « mesures » n’a plus personne, et « commandes » dit OK avec une seule copie.',
      event: 'ended',
      where: { client: 'producteur', outcome: 'acknowledged' },
      nth: 2,
      plus: 500_000,
    },
    { act: { type: 'burn-site', site: 'A' }, plus: 500_000 },
    { cue: 'b1 brûle : ce qui était acquitté sur sa seule copie est perdu.', event: 'messages-lost', plus: 1_000_000 },
  ],
}
