/**
 * Split brain in a store without quorum: both sides of a partition accept a write, and one write is discarded
 * afterwards. `one-majority.ts` plays the same partition on etcd.
 */
import type { Scenario } from '../../run/scenario.ts'
import { partitionCluster, partitionSteps } from '../partition-steps.ts'

export const splitBrainWithoutQuorum: Scenario = {
  id: 'split-brain-no-quorum',
  title: 'Contre-modèle : un split brain, sans quorum (pas etcd)',
  world: 'noquorum',
  seed: 17,
  description: partitionCluster,
  story: partitionSteps([
    'Pour écrire, une voix suffit.',
    'm3, seul, se nomme leader.',
    'A écrit x = 9, B écrit x = 7.',
    '« OK » pour A, « OK » pour B.',
    'x = 9, confirmée, est perdue.',
  ]),
}
