/**
 * Four replicas on two sites, min.insync.replicas=2. The link saturates and the ISR shrinks to site A, which keeps
 * acknowledging writes. Then A is destroyed.
 */
import type { Scenario, Step } from '../../run/scenario.ts'
import { consumer, allBrokers, producer, twoSites } from './sites.ts'

/** One message every ten seconds, so that all messages fit on the slide. */
const PRODUCE_INTERVAL = 10_000_000
/** Bytes per second: half the producer's rate. */
const SATURATED_BANDWIDTH = 50_000

export const fourReplicas = (minInsyncReplicas: number) => ({
  ...twoSites,
  topics: [{ name: 'commandes', replicas: allBrokers, minInsyncReplicas }],
  producers: [{ ...producer, name: 'boutique', every: PRODUCE_INTERVAL }],
  consumers: [consumer],
})

export const saturateLink: Step = {
  act: { type: 'throttle', from: 'A', to: 'B', bandwidth: SATURATED_BANDWIDTH },
  // `plus`: µs to wait after the step's event, or else after the previous step.
  plus: 500_000,
}

export const twoTwo: Scenario = {
  id: 'kafka-two-two',
  title: 'Quatre copies sur deux sites, minimum 2',
  world: 'kafka',
  seed: 2,
  description: fourReplicas(2),
  story: [
    {
      cue: 'acks=all attend les copies à jour, l’ISR : ici, les quatre.',
      event: 'ended',
      nth: 2,
      plus: 500_000,
    },
    saturateLink,
    {
      cue: 'Le lien sature : les commandes attendent B, qui finit hors de l’ISR.',
      event: 'isr-left',
      where: { broker: 'b4' },
      plus: 1_000,
      focus: ['A–B'],
    },
    {
      cue: 'Deux copies suffisent. Elles sont dans la même salle.',
      event: 'ended',
      where: { outcome: 'acknowledged' },
      nth: 4,
      plus: 500_000,
      focus: ['A–B'],
    },
    { act: { type: 'burn-site', site: 'A' }, plus: 1_000_000 },
    {
      cue: 'A brûle, et des commandes confirmées avec lui. Kafka s’arrête.',
      event: 'offline',
      plus: 2_000_000,
    },
    { act: { type: 'elect-unclean', topic: 'commandes' }, plus: 500_000 },
    {
      cue: 'On force l’élection sur B : Kafka repart, sans ces commandes.',
      event: 'consumer-moved',
      plus: 1_500_000,
      focus: ['b3'],
    },
  ],
}
