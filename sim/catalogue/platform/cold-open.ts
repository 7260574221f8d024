/**
 * The talk's opening: the only control plane is lost with site A, just before an 11:00 release. Pods still show as
 * Running and nothing can be changed. `third-zone` replays the same failure with three zones.
 */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario } from '../../run/scenario.ts'
import { morningSettings, threeWorkers, threePodShop, UNTIL_AFTER_LEASE_RENEWAL } from './sites.ts'

export const coldOpen: Scenario = {
  id: 'cold-open',
  title: 'A s’éteint : plus rien ne change',
  world: 'platform',
  seed: 1,
  description: {
    ...threePodShop,
    sites: [{ name: 'A' }, { name: 'B' }],
    hosts: [
      { name: 'esx-a', site: 'A' },
      { name: 'esx-b', site: 'B' },
    ],
    vms: [{ name: 'cp1', host: 'esx-a', role: 'control-plane', disk: 'site' }, ...threeWorkers],
    settings: morningSettings,
  },
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    {
      cue: 'La boutique tourne. À onze heures, mise en production.',
      focus: ['cp1'],
      plus: 25 * SECOND,
    },
    { act: { type: 'lose-site', site: 'A' }, plus: UNTIL_AFTER_LEASE_RENEWAL },
    {
      cue: 'A s’éteint : un client sur trois n’a plus de réponse.',
      focus: ['clients'],
      // After the hypervisor has given up, so that the presenter's next click goes straight to the release.
      plus: 55 * SECOND,
    },
    // Eleven o'clock.
    { act: { type: 'kubectl', client: 'kubectl', verb: 'deploy', workload: 'boutique' }, plus: 364_950_000 },
    {
      cue: 'Onze heures : pas de mise en production, et un mort resté Running.',
      focus: ['boutique-1', 'kubectl'],
      event: 'request-ended',
      where: { outcome: 'failed' },
      plus: 500_000,
    },
  ],
}
