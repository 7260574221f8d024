/** The package API and the events keep the field names and types of the last release. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../sim/run/scenario.ts'
import { breakingChanges, type Shape } from '../support/shapes.ts'
import { apiShapeOf, frameShapeOf, readContract } from './contract.ts'
import { eventFieldsOf } from './event-fields.ts'

const released = readContract<{ api: Shape; frames: Record<string, Shape> }>('api')
const scenarios = readContract<Scenario[]>('scenarios')

it('keeps its functions and the fields of their results', async () => {
  expect(breakingChanges(released.api, await apiShapeOf(scenarios))).toEqual([])
})

describe.each(Object.keys(released.frames))('the world %s', world => {
  it('plays the released scenarios and keeps the fields of their frames', async () => {
    expect(breakingChanges(released.frames[world], await frameShapeOf(scenarios, world))).toEqual([])
  })

  it('keeps the names and fields of its events', async () => {
    expect(await eventFieldsOf(scenarios.find(each => each.world === world)!)).toMatchObject(
      readContract<Record<string, object>>('events')[world],
    )
  })
})
