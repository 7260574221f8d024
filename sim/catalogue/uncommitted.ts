/**
 * Opening steps of the three `uncommitted-*` scenarios: the leader is isolated, then appends a write that it cannot
 * replicate.
 */
import type { Step } from '../run/scenario.ts'
import { clientInA, clientInB, twoSites } from './sites.ts'

export const isolatedLeaderSetup = {
  world: 'etcd',
  seed: 17,
  description: { ...twoSites, clients: [{ ...clientInA, endpoints: ['m1'] }, clientInB] },
} as const

export const unreplicatedWriteSteps: readonly Step[] = [
  {
    cue: 'm1 est leader. Son réseau va se couper au mauvais moment.',
    event: 'committed',
    where: { member: 'm3', index: 1 },
    // `plus`: µs to wait after the step's event, or else after the previous step.
    plus: 900_000,
    focus: ['m1'],
  },
  { act: { type: 'isolate', member: 'm1' }, plus: 50_000 },
  { act: { type: 'write', client: 'c1', key: 'x', value: '7' }, plus: 5_000 },
  {
    cue: 'x = 7 n’est que dans le journal de m1. Le client attend sa réponse.',
    event: 'sync-ended',
    where: { member: 'm1' },
    plus: 20_000,
    focus: ['m1', 'c1'],
  },
]
