/**
 * Failed bootstrap: only one of three declared members starts, so no request is served. It is wiped and the cluster is
 * bootstrapped again with a majority; the third member joins later. Source: etcd, Failure modes, “Failure during
 * bootstrapping”.
 */
import type { Scenario } from '../run/scenario.ts'
import { clientInA, twoSites } from './sites.ts'

const [m1, ...lateMembers] = twoSites.members

export const bootstrap: Scenario = {
  id: 'bootstrap',
  title: 'Le premier démarrage, un membre après l’autre',
  world: 'etcd',
  seed: 3,
  description: {
    ...twoSites,
    // `startAt: null` keeps m2 and m3 stopped until a step starts them.
    members: [m1, ...lateMembers.map(m => ({ ...m, startAt: null }))],
    clients: [{ ...clientInA, endpoints: ['m1'] }],
  },
  story: [
    // `plus`: µs to wait after the step's event, or else after the previous step.
    { cue: 'Trois membres sont déclarés, un seul a démarré. Est-ce une majorité ?', plus: 90_000 },
    {
      act: { type: 'write', client: 'c1', key: 'x', value: '1' },
      event: 'role-changed',
      where: { member: 'm1', to: 'candidate' },
      plus: 300_000,
    },
    {
      cue: 'm1 se présente sans fin, avec une voix sur trois. Le client attend.',
      event: 'role-changed',
      where: { member: 'm1', to: 'candidate' },
      nth: 2,
      plus: 400_000,
      focus: ['m1', 'c1'],
    },
    {
      cue: 'Pas de majorité, et rien à garder : on efface tout, et on recommence.',
      event: 'request-ended',
      where: { why: 'deadline' },
      plus: 1_000,
      focus: ['m1', 'c1'],
    },
    { act: { type: 'crash', member: 'm1' }, plus: 300_000 },
    { act: { type: 'wipe-disk', member: 'm1' }, plus: 100_000 },
    { act: { type: 'start', member: 'm1' }, plus: 100_000 },
    { act: { type: 'start', member: 'm2' }, plus: 50_000 },
    {
      cue: 'On efface, et on relance à deux. Deux sur trois : un leader est élu.',
      event: 'role-changed',
      where: { to: 'leader' },
      plus: 8_000,
      focus: ['m1', 'm2'],
    },
    { act: { type: 'write', client: 'c1', key: 'x', value: '1' }, plus: 300_000 },
    { act: { type: 'start', member: 'm3' }, event: 'request-ended', where: { outcome: 'ok' }, plus: 400_000 },
    {
      cue: 'm3 démarre à son tour, et rattrape ce qui a été écrit sans lui.',
      event: 'applied',
      where: { member: 'm3', request: 1 },
      plus: 1_000,
      focus: ['m3', 'c1'],
    },
  ],
}
