/** What `events.json` holds of a world: the type of each field of each kind of event. */
import { createEngine } from '../../sim/kernel/world.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'

export async function eventFieldsOf(scenario: Scenario): Promise<object> {
  const world = await loadWorld(scenario.world)
  const { state } = createEngine(world, scenario.description, { seed: scenario.seed })
  // A field is printed as a string if `valueLabels` has labels for its values.
  return Object.fromEntries(
    world.eventTypes.map(({ name, fields }) => [
      name,
      Object.fromEntries(
        fields.map(([field, fieldType]) => [field, world.valueLabels(state, fieldType) ? 'string' : 'number']),
      ),
    ]),
  )
}
