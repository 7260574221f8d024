/** Two edge machines and a diskless arbiter: a majority decides which one is primary after a link cut. */
import type { Scenario } from '../../run/scenario.ts'
import { edgeArbiter } from './sites.ts'

export const edgeArbitrated: Scenario = {
  id: 'edge-arbiter',
  title: 'Edge : deux nœuds et un arbitre',
  world: 'fleet',
  seed: 1,
  description: edgeArbiter,
  story: [
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { cue: 'Deux nœuds et un arbitre sans données : trois voix, il en faut deux.', plus: 2_500_000 },
    { act: { type: 'stop-machine', site: 'n1' }, plus: 300_000 },
    {
      cue: 'n1 se tait. L’arbitre ne l’entend pas non plus : deux voix sur trois, n2 devient primaire sans rien perdre.',
      event: 'promoted',
      plus: 300_000,
    },
    { act: { type: 'restore-site', site: 'n1' }, plus: 1_000_000 },
    // 'copy-back': the replica has caught up, so the primary waits for it again.
    { act: { type: 'cut', from: 'n1', to: 'n2' }, event: 'copy-back', plus: 1_500_000 },
    {
      cue: 'Le lien entre n1 et n2 est coupé : l’arbitre entend encore n2, n1 n’a pas sa voix. Un seul primaire.',
      // The primary stops waiting for its unreachable replica.
      event: 'copy-dropped',
      plus: 1_500_000,
    },
    { act: { type: 'lose-site', site: 'n2' }, plus: 500_000 },
    {
      cue: 'n2 tombe : n1 n’était plus à jour. L’arbitre, sans données, ne suffit pas : personne n’écrit, rien n’est perdu.',
      event: 'request-ended',
      where: { users: 'caisse 1', why: 'timeout' },
      nth: 3,
      plus: 300_000,
    },
  ],
}
