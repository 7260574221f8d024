/**
 * Each member is restored from a VM snapshot taken at a different time. The two oldest form a majority and continue
 * without the later writes. The newest has a higher commit index, so it keeps rejecting their entries and serves no
 * request. Reproduced on etcd 3.4.23 with disk copies.
 */
import type { Scenario } from '../run/scenario.ts'
import { clientInA, clientInB, twoSites } from './sites.ts'

const writeStep = (value: string, delay = 50_000) => ({
  act: { type: 'write', client: 'c1', key: 'x', value },
  plus: delay,
})

export const snapshotsMixed: Scenario = {
  id: 'snapshots-mixed',
  title: 'Trois snapshots de VM, pris à trois instants',
  world: 'etcd',
  seed: 17,
  description: { ...twoSites, clients: [clientInA, clientInB] },
  story: [
    { ...writeStep('1'), event: 'committed', where: { member: 'm3', index: 1 } },
    ...['2', '3', '4', '5', '6', '7'].map(value => writeStep(value)),
    {
      cue: 'm1 est leader, x = 7 est confirmée. L’hyperviseur a photographié les trois VM, à trois instants.',
      event: 'applied',
      where: { member: 'm3', index: 8 },
      // `plus`: µs to wait after the step's event, or else after the previous step.
      plus: 300_000,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: 100_000 },
    { act: { type: 'lose-site', site: 'B' }, plus: 100_000 },
    // `entries` is the number of log entries that the disk loses, out of eight.
    { act: { type: 'roll-back-disk', member: 'm1', entries: 4 }, plus: 100_000 },
    { act: { type: 'roll-back-disk', member: 'm2', entries: 3 }, plus: 100_000 },
    { act: { type: 'roll-back-disk', member: 'm3', entries: 1 }, plus: 100_000 },
    { cue: 'Toutes sont remises comme sur leur photo. m1 s’arrête à l’entrée 4, m2 à la 5, m3 à la 7.', plus: 100_000 },
    { act: { type: 'restart', member: 'm1' }, plus: 100_000 },
    { act: { type: 'restart', member: 'm2' }, plus: 10_000 },
    { ...writeStep('20', 300_000), event: 'role-changed', where: { to: 'leader' } },
    {
      cue: 'm1 et m2 élisent m2 : x = 5, 6 et 7, confirmées, sont perdues, et la révision a reculé. x = 20 s’écrit.',
      event: 'request-ended',
      where: { outcome: 'ok' },
      plus: 20_000,
    },
    { act: { type: 'restart', member: 'm3' }, plus: 600_000 },
    writeStep('30', 300_000),
    {
      cue: 'm3 revient, plus avancé : il refuse la suite du leader, sans fin. Personne ne panique, rien n’avertit.',
      event: 'append-refused',
      where: { member: 'm3' },
      nth: 2,
      plus: 20_000,
      focus: ['m2', 'm3'],
    },
    { act: { type: 'ask', client: 'c1', call: { kind: 'range', key: 'x' } }, plus: 500_000 },
    {
      act: { type: 'ask', client: 'c2', call: { kind: 'range', key: 'x', serializable: true }, member: 'm3' },
      plus: 100_000,
    },
    {
      cue: 'Pour le cluster, x = 30. m3 tourne, et ne répond à personne.',
      event: 'request-ended',
      where: { client: 'c2' },
      plus: 20_000,
      focus: ['m3'],
    },
  ],
}
