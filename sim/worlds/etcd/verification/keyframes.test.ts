/**
 * Playback saves copies of the simulation's state (keyframes) so that it can rewind. The properties listed in
 * `etcd.immutableProperties` are shared with those copies instead of cloned, so mutating one would corrupt the past.
 */
import { describe, expect, it } from 'vitest'
import { seedsForSuite } from '../../../../tests/support/amount.ts'
import { findSharedMutation } from '../../../../tests/support/sim/check/keyframes.ts'
import { createEngine, type World } from '../../../kernel/world.ts'
import { generateFuzzCase } from './fuzz-case.ts'
import { etcd } from '../world.ts'

/** Plays 12 s of random faults; returns the path of a shared value that was mutated, or null. */
const findMutation = (seed: number, world: World<never, never, never, unknown> = etcd as never) => {
  const { description, actions, until } = generateFuzzCase(seed, 12_000_000)
  return findSharedMutation(createEngine(world, description as never, { seed }), actions, until)
}

describe('state that keyframes share', () => {
  it('is never mutated during fuzz cases', () => {
    // 4 seeds in CI, 12 in `npm run test:long`.
    for (const seed of seedsForSuite(4, 12)) expect(findMutation(seed), `seed ${seed}`).toBeNull()
  })

  it.each(['members[]', 'progress[]', 'inflights', 'votes', 'disk'])(
    'is reported if it includes the mutable property %s',
    name => {
      const overSharing = { ...etcd, immutableProperties: [...etcd.immutableProperties, name] } as never
      const mutatedPaths = [1, 2, 3].map(seed => findMutation(seed, overSharing))
      expect(mutatedPaths.some(path => path?.includes(name.replace('[]', '')))).toBe(true)
    },
  )
})
