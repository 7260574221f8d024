/**
 * The leader on B is cut off from the two members on A. Two leaders with different terms briefly coexist, but only one
 * can commit.
 */
import type { Scenario } from '../run/scenario.ts'
import { clientInA, clientInB, twoSites } from './sites.ts'

export const twoSitesCut: Scenario = {
  id: 'two-sites-cut',
  title: 'Le lien entre les sites est coupé',
  world: 'etcd',
  seed: 4,
  description: {
    ...twoSites,
    clients: [
      { ...clientInA, endpoints: ['m1', 'm2'] },
      { ...clientInB, endpoints: ['m3'] },
    ],
  },
  story: [
    {
      cue: 'm3 est leader, seul sur le site B. Un client de chaque côté.',
      event: 'committed',
      where: { member: 'm1', index: 1 },
      // `plus`: µs to wait after the step's event, or else after the previous step.
      plus: 900_000,
    },
    { act: { type: 'cut', from: 'A', to: 'B' }, plus: 100_000 },
    { act: { type: 'write', client: 'c2', key: 'x', value: '7' }, plus: 50_000 },
    {
      cue: 'Le lien est coupé. Seul, m3 ne peut pas commiter x = 7.',
      event: 'sync-ended',
      where: { member: 'm3' },
      plus: 50_000,
      focus: ['A–B', 'm3', 'c2'],
    },
    {
      cue: 'A élit un leader. Il y en a deux, mais une seule majorité : celle de A.',
      event: 'role-changed',
      where: { to: 'leader' },
      plus: 8_000,
      focus: ['A–B', 'm2', 'm3'],
    },
    { act: { type: 'write', client: 'c1', key: 'x', value: '9' }, plus: 20_000 },
    {
      cue: 'm3 n’entend plus de majorité : il démissionne. A décide, B ne décide rien.',
      event: 'role-changed',
      // CheckQuorum: the leader steps down when it no longer hears from a majority.
      where: { member: 'm3', why: 'quorum-silent' },
      plus: 30_000,
      focus: ['A–B', 'm2', 'm3', 'c1'],
    },
    { act: { type: 'heal', from: 'A', to: 'B' }, plus: 800_000 },
    {
      cue: 'Le lien revient : x = 9 est partout, x = 7 n’a jamais été commitée.',
      event: 'applied',
      where: { member: 'm3', index: 3 },
      plus: 300,
      focus: ['A–B', 'm3', 'c2'],
    },
  ],
}
