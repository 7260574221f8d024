/**
 * The talk's finale: `cold-open` with one control plane in each of three zones. B and C keep quorum when A is lost, and
 * the 11:00 release succeeds.
 */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario } from '../../run/scenario.ts'
import { morningSettings, threeWorkers, threePodShop, UNTIL_AFTER_LEASE_RENEWAL } from './sites.ts'

const zones = ['A', 'B', 'C'] as const
const hostOf = (zone: string) => `esx-${zone.toLowerCase()}`

export const thirdZone: Scenario = {
  id: 'third-zone',
  title: 'Une troisième zone : A s’éteint, et la mise en production passe',
  world: 'platform',
  seed: 1,
  description: {
    ...threePodShop,
    sites: zones.map(name => ({ name })),
    hosts: zones.map(site => ({ name: hostOf(site), site })),
    vms: [
      ...zones.map((site, i) => ({ name: `cp${i + 1}`, host: hostOf(site), role: 'control-plane', disk: 'site' })),
      ...threeWorkers,
    ],
    settings: morningSettings,
  },
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    {
      cue: 'La même boutique, avec une troisième zone. Il est presque onze heures.',
      focus: ['cp3'],
      plus: 25 * SECOND,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: UNTIL_AFTER_LEASE_RENEWAL },
    {
      cue: 'A s’éteint, comme au début. Mais B et C gardent le quorum.',
      focus: ['cp2', 'cp3'],
      event: 'service-changed',
      plus: 3 * SECOND,
    },
    // Eleven o'clock.
    { act: { type: 'kubectl', client: 'kubectl', verb: 'deploy', workload: 'boutique' }, plus: 416_950_000 },
    {
      cue: 'Onze heures : la mise en production est passée.',
      focus: ['kubectl'],
      event: 'pod-gone',
      nth: 3,
      plus: 500_000,
    },
    {
      cue: 'Tout est en service. À vous, maintenant : cassez-le.',
      focus: ['clients'],
      plus: 30 * SECOND,
    },
  ],
}
