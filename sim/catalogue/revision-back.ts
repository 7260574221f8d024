/**
 * A backup is restored without --bump-revision. The revision goes backwards (454 → 355 on real etcd), so a watching
 * controller misses new writes that reuse revisions it has already seen.
 */
import type { Scenario } from '../run/scenario.ts'
import { backupThenLossSteps, restoreBackupStep, watchedClusterSetup, writeStep } from './backup-then-loss.ts'

export const revisionBack: Scenario = {
  id: 'revision-back',
  title: 'Restaurer sans saut de révision : un cache qui ment',
  ...watchedClusterSetup,
  story: [
    ...backupThenLossSteps,
    restoreBackupStep({}),
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { act: { type: 'start', member: 'm4' }, plus: 500_000 },
    {
      cue: 'Restaurée sans saut : la révision recule de 5 à 2. Le contrôleur demande la suite à partir de 6.',
      event: 'role-changed',
      where: { member: 'm4', to: 'leader' },
      plus: 1_500_000,
    },
    ...['20', '30'].map(writeStep),
    {
      cue: 'x change deux fois, révisions 3 et 4 : déjà vues, croit-il. Il n’entend rien, son cache dit encore x = 4.',
      plus: 500_000,
      focus: ['cache', 'm4'],
    },
    ...['40', '50'].map(writeStep),
    {
      cue: 'Il n’entend de nouveau qu’à la révision 6, sans savoir ce qui lui manque.',
      event: 'watched',
      where: { client: 'cache', revision: 6 },
      plus: 50_000,
    },
  ],
}
