/**
 * A client writes on each side of a partition, and only the majority side succeeds. `noquorum/split-brain.ts` plays
 * the same steps without quorum.
 */
import type { Scenario } from '../run/scenario.ts'
import { partitionCluster, partitionSteps } from './partition-steps.ts'

export const oneMajority: Scenario = {
  id: 'one-majority',
  title: 'Lien coupé, deux écritures : un seul « OK »',
  world: 'etcd',
  seed: 17,
  description: { ...partitionCluster, links: [] },
  story: partitionSteps([
    'Pour écrire, il faut deux voix.',
    'm3, seul, demande des voix.',
    'A écrit x = 9, B écrit x = 7.',
    '« OK » pour A, rien pour B.',
    'x = 9, confirmée, est partout.',
  ]),
}
