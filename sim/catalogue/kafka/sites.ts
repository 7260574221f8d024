/**
 * Cluster shared by the Kafka scenarios: two brokers per site and clients outside both. Two of the three controllers
 * are on B, so that their quorum survives the loss of A.
 */
import type { KafkaDescription } from '../../worlds/kafka/description.ts'

/** Name of the clients' site, at an RTT of 5 ms from the others. */
export const CLIENTS_SITE = 'Clients'

export const twoSites = {
  sites: [{ name: 'A' }, { name: 'B' }, { name: CLIENTS_SITE }],
  links: [],
  controllers: [
    { name: 'k1', site: 'A' },
    { name: 'k2', site: 'B' },
    { name: 'k3', site: 'B' },
  ],
  brokers: [
    { name: 'b1', site: 'A' },
    { name: 'b2', site: 'A' },
    { name: 'b3', site: 'B' },
    { name: 'b4', site: 'B' },
  ],
} satisfies Partial<KafkaDescription>

export const allBrokers = ['b1', 'b2', 'b3', 'b4'] as const

/** Sends a 1 MB batch every five seconds from the fourth second, without retries. Times are in µs. */
export const producer = {
  name: 'producteur',
  site: CLIENTS_SITE,
  topic: 'commandes',
  acks: 'all',
  every: 5_000_000,
  from: 4_000_000,
  size: 1_000_000,
  retries: 0,
} as const
export const consumer = { name: 'lecteur', site: CLIENTS_SITE, topic: 'commandes' } as const
/** Bandwidth of the saturated link in bytes per second: half the producer's rate. */
export const SATURATED_BANDWIDTH = 100_000
