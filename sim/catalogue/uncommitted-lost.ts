/**
 * An isolated leader crashes with an uncommitted write. Another entry takes its index, and the old leader truncates its
 * log when it returns. The write was never acknowledged.
 */
import type { Scenario } from '../run/scenario.ts'
import { isolatedLeaderSetup, unreplicatedWriteSteps } from './uncommitted.ts'

export const uncommittedLost: Scenario = {
  id: 'uncommitted-lost',
  title: 'Une écriture non commitée peut être perdue',
  ...isolatedLeaderSetup,
  story: [
    ...unreplicatedWriteSteps,
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { act: { type: 'crash', member: 'm1' }, plus: 300_000 },
    {
      cue: 'm1 tombe, un autre est élu. Le client ne sait pas si x = 7 est écrite.',
      event: 'role-changed',
      where: { to: 'leader' },
      plus: 8_000,
      focus: ['m3', 'c1'],
    },
    { act: { type: 'write', client: 'c2', key: 'x', value: '9' }, plus: 300_000 },
    {
      cue: 'Les deux autres commitent x = 9. Le journal de m1 dit toujours x = 7.',
      event: 'request-ended',
      where: { outcome: 'ok' },
      plus: 8_000,
      focus: ['m1', 'm3', 'c2'],
    },
    { act: { type: 'rejoin', member: 'm1' }, plus: 400_000 },
    { act: { type: 'restart', member: 'm1' }, plus: 1_000 },
    {
      cue: 'm1 revient et s’aligne sur la majorité : x = 7 est perdue.',
      event: 'applied',
      where: { member: 'm1', index: 3 },
      plus: 200,
      focus: ['m1', 'c1'],
    },
  ],
}
