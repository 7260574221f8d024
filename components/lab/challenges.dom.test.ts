/** Tests how the lab page recognizes that a simulation is one of its puzzles (challenges). */
import { expect, it } from 'vitest'
import { openLink } from '../../sim/formats/share.ts'
import { findScenario } from '../player/playback/scenario-lookup.ts'
import { fragmentOfRun } from '../share/sharing.ts'
import { challengeOf, challenges, withPlacement } from './challenges.ts'

it.each(challenges)('recognizes $scenario.id in a shared link', async challenge => {
  // A `placement` challenge lets the player assign members to sites: this moves the first member to site C.
  const scenario = challenge.placement ? withPlacement(challenge.scenario, ['C']) : challenge.scenario
  const link = await openLink(fragmentOfRun({ scenario, seed: 1, settings: {}, log: [], at: 0 }), findScenario)
  expect(link.ok && challengeOf(link.run)).toBe(challenge)
})

it('does not judge another cluster that has the id of a challenge', () => {
  // The first challenge is not about placement, so moving its members to site A makes it another cluster.
  const scenario = withPlacement(challenges[0].scenario, [...'AAAAA'])
  expect(challengeOf({ scenario, seed: 1, settings: {} })).toBeUndefined()
})
