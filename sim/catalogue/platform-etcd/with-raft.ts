/** Variants of three Kubernetes scenarios that also simulate an etcd member, running Raft, on each control plane. */
import { SECOND } from '../../kernel/time.ts'
import type { Scenario } from '../../run/scenario.ts'
import { threeZero } from '../platform/operator.ts'
import { siteLoss } from '../platform/site-loss.ts'
import { thirdZone } from '../platform/third-zone.ts'

/** @param seed selects the first etcd leader */
const withRaft = (scenario: Scenario, title: string, seed: number): Scenario => ({
  ...scenario,
  id: `${scenario.id}-raft`,
  title,
  world: 'platform-etcd',
  seed,
})

export const threeZeroRaft = withRaft(threeZero, '3/0, avec etcd : les trois voix tombent ensemble', 2)
export const siteLossRaft = withRaft(siteLoss, 'Quatre applications, avec etcd : A tombe, le quorum tient', 2)

const [opening, loseA, , deploy, ...ending] = thirdZone.story
/**
 * Site A fails before an 11:00 release. The caption (`cue`) after the failure is moved to 10:59, past the pod's
 * eviction, so that the presenter's next click goes straight to the release.
 */
export const thirdZoneRaft: Scenario = {
  ...withRaft(thirdZone, 'Trois zones, avec etcd : la mise en production passe', 2),
  // Timed steps: `act` applies an action, and `cue` pauses on a caption and highlights `focus`.
  // A step happens `plus` µs after its `event`, or else after the previous step.
  story: [
    opening,
    loseA,
    {
      cue: 'A s’éteint, mais B et C gardent le quorum : le pod perdu est remplacé.',
      focus: ['cp2', 'cp3'],
      plus: 410 * SECOND,
    },
    // With the 410 s above, this keeps the release at 11:00.
    { ...deploy, plus: 9_950_000 },
    ...ending,
  ],
}
