/**
 * Keyframes are state snapshots used to rewind a simulation. They share the properties listed in
 * `platform.immutableProperties` instead of copying them (`name[]` means the items of `name`), so these tests check
 * that those never change.
 */
import { describe, expect, it } from 'vitest'
import { findSharedMutation } from '../../../../tests/support/sim/check/keyframes.ts'
import { SECOND } from '../../../kernel/time.ts'
import { createEngine, type World } from '../../../kernel/world.ts'
import { generateEntryPointCase } from '../../../../tests/support/sim/platform/entry-point-case.ts'
import { generateFuzzCase } from './fuzz-case.ts'
import { platform } from '../world.ts'

/** Runs the seed's random faults. Returns the path of a shared property that was mutated, or null. */
const checkFuzzCase = (seed: number, world: World<never, never, never, unknown> = platform as never) => {
  const { description, actions, until } = generateFuzzCase(seed)
  return findSharedMutation(createEngine(world, description as never, { seed }), actions, until)
}

describe('properties shared between keyframes', () => {
  it('are never mutated in 40 fuzz cases', () => {
    for (let seed = 1; seed <= 40; seed++) expect(checkFuzzCase(seed), `seed ${seed}`).toBeNull()
  })

  it.each(['vip', 'dns'] as const)('are never mutated when a %s address moves', kind => {
    const actions = [{ at: 10 * SECOND, action: { type: 'lose-site', site: 'B' } }]
    for (const seed of [1, 2, 4, 5]) {
      const engine = createEngine(platform, generateEntryPointCase(seed, kind).description, { seed })
      expect(findSharedMutation(engine, actions, 200 * SECOND), `seed ${seed}`).toBeNull()
    }
  })

  it.each(['nodes', 'pods[]', 'vms[]', 'traffic', 'volumes[]'])(
    'the check fails if "%s" is wrongly declared as shared',
    name => {
      const overSharing = { ...platform, immutableProperties: [...platform.immutableProperties, name] } as never
      const seeds = Array.from({ length: 24 }, (_, i) => i + 1)
      expect(seeds.some(seed => checkFuzzCase(seed, overSharing)?.includes(name.replace('[]', '')))).toBe(true)
    },
  )
})
