/**
 * One member is rolled back to a VM snapshot. The leader assumes that it still has the entries it acknowledged, so the
 * member panics (on real etcd: tocommit(405), lastIndex(104)). It must be removed, wiped and added again.
 */
import type { Scenario } from '../run/scenario.ts'
import { clientInA, twoSites } from './sites.ts'

// `plus`: µs to wait after the step's event, or else after the previous step.
const writeStep = (value: string) => ({ act: { type: 'write', client: 'c1', key: 'x', value }, plus: 50_000 })

export const vmSnapshot: Scenario = {
  id: 'vm-snapshot',
  title: 'Un snapshot de VM, remis parmi les autres',
  world: 'etcd',
  seed: 17,
  description: { ...twoSites, clients: [clientInA] },
  story: [
    { ...writeStep('1'), event: 'committed', where: { member: 'm3', index: 1 } },
    ...['2', '3', '4'].map(writeStep),
    {
      cue: 'm3 est à jour : quatre écritures. Le snapshot de sa VM n’en a que deux.',
      event: 'applied',
      where: { member: 'm3', index: 5 },
      plus: 300_000,
      focus: ['m3'],
    },
    { act: { type: 'crash', member: 'm3' }, plus: 100_000 },
    { act: { type: 'roll-back-disk', member: 'm3', entries: 2 }, plus: 500_000 },
    { cue: 'On arrête m3 et on remet le snapshot : il lui manque deux écritures.', plus: 100_000, focus: ['m3'] },
    { act: { type: 'restart', member: 'm3' }, plus: 100_000 },
    {
      cue: 'Le leader lui parle de x = 4, son disque s’arrête à x = 2 : m3 panique.',
      event: 'panicked',
      where: { member: 'm3' },
      plus: 20_000,
      focus: ['m1', 'm3'],
      // The audience is asked beforehand whether m3 catches up or panics.
      bet: {
        question: 'm3 redémarre sur son vieux disque : que fait-il ?',
        answers: [
          { text: 'Il rattrape', event: 'applied', where: { member: 'm3', index: 5 } },
          { text: 'Il panique', event: 'panicked' },
        ],
      },
    },
    { act: { type: 'write', client: 'c1', key: 'x', value: '5' }, plus: 500_000 },
    {
      act: { type: 'ask', client: 'c1', call: { kind: 'member-remove', name: 'm3' } },
      event: 'request-ended',
      where: { outcome: 'ok' },
      plus: 500_000,
    },
    { act: { type: 'wipe-disk', member: 'm3' }, event: 'request-ended', where: { outcome: 'ok' }, plus: 500_000 },
    { act: { type: 'ask', client: 'c1', call: { kind: 'member-add', name: 'm3' } }, plus: 3_000_000 },
    {
      act: { type: 'start', member: 'm3', state: 'existing' },
      event: 'request-ended',
      where: { outcome: 'ok' },
      plus: 500_000,
    },
    {
      cue: 'Les deux autres ont continué. m3, effacé puis rajouté, rattrape tout.',
      event: 'members-changed',
      where: { member: 'm3', index: 8 },
      plus: 50_000,
      focus: ['m3', 'c1'],
    },
  ],
}
