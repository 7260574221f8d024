/**
 * Steps shared by the etcd and no-quorum scenarios that are shown side by side: cut the link between A and B, write on
 * each side, restore the link. Each scenario supplies its own captions. `plus` is the delay after the previous step,
 * µs.
 */
import type { Step } from '../run/scenario.ts'
import { clientInA, clientInB, twoSites } from './sites.ts'

export const partitionSteps = ([healthy, cut, requested, answered, healed]: readonly [
  healthy: string,
  cut: string,
  requested: string,
  answered: string,
  healed: string,
]): readonly Step[] => [
  { cue: healthy, plus: 4_000_000 },
  { act: { type: 'cut', from: 'A', to: 'B' }, plus: 500_000 },
  // Long enough for a member without a leader to time out and react.
  { cue: cut, plus: 3_000_000 },
  { act: { type: 'write', client: 'c1', key: 'x', value: '9' }, plus: 500_000 },
  { act: { type: 'write', client: 'c2', key: 'x', value: '7' }, plus: 200 },
  { cue: requested, plus: 20 },
  // Outlasts the client's 5 s and the member's 7 s timeouts, so that the write cannot succeed once the link is back.
  { cue: answered, plus: 8_000_000 },
  { act: { type: 'heal', from: 'A', to: 'B' }, plus: 500_000 },
  { cue: healed, plus: 2_000_000 },
]

/** Three members on two sites. Each client only knows the members on its own site. */
export const partitionCluster = {
  sites: twoSites.sites,
  members: twoSites.members,
  clients: [
    { ...clientInA, endpoints: ['m1', 'm2'] },
    { ...clientInB, endpoints: ['m3'] },
  ],
} as const
