/**
 * A backup is restored with --bump-revision and --mark-compacted. The controller's watch is cancelled as compacted, so
 * it lists again.
 */
import type { Scenario } from '../run/scenario.ts'
import { backupThenLossSteps, restoreBackupStep, watchedClusterSetup, writeStep } from './backup-then-loss.ts'

export const revisionBumped: Scenario = {
  id: 'revision-bumped',
  title: 'Restaurer avec un saut de révision : le cache repart de zéro',
  ...watchedClusterSetup,
  story: [
    ...backupThenLossSteps,
    restoreBackupStep({ bumpRevision: 1_000_000_000, markCompacted: true }),
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { act: { type: 'start', member: 'm4' }, plus: 500_000 },
    {
      cue: 'Restaurée avec un saut d’un milliard : la révision 6 qu’il demande est compactée. etcd le lui dit.',
      event: 'watch-cancelled',
      where: { client: 'cache' },
      plus: 20_000,
      focus: ['cache', 'm4'],
    },
    { act: { type: 'ask', client: 'cache', call: { kind: 'range', key: 'x' } }, plus: 300_000 },
    {
      cue: 'Il relit donc tout : x = 1. Les écritures d’après la sauvegarde sont perdues, et il le sait.',
      event: 'request-ended',
      where: { client: 'cache', outcome: 'ok' },
      plus: 20_000,
    },
    { act: { type: 'ask', client: 'cache', call: { kind: 'watch', key: 'x' } }, plus: 100_000 },
    writeStep('20'),
    {
      cue: 'Il reprend sa veille, et x = 20 lui arrive. Son cache dit vrai.',
      event: 'watched',
      where: { client: 'cache' },
      plus: 50_000,
    },
  ],
}
