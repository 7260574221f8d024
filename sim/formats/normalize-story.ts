/**
 * Accepts spelling variants in the steps of a hand-written scenario file. Rewrites a step's action, and the event
 * condition that it waits for, with the names that the world defines. Unknown names are left for validation to reject.
 */
import { normalize, parseNumber, matchName, type NormalizeContext } from '../kernel/normalize.ts'
import type { AnyWorld } from '../kernel/world.ts'
import type { Step, Wait } from '../run/scenario.ts'

export function normalizeAction(world: AnyWorld, step: Step, context: NormalizeContext): Step {
  if (!('act' in step)) return step
  const schemas = world.schemas?.actions ?? {}
  const type = matchName(step.act.type, Object.keys(schemas))
  return Object.hasOwn(schemas, type)
    ? { ...step, act: normalize(schemas[type], { ...step.act, type }, context) as typeof step.act }
    : step
}

/** @param state the world's initial state, which holds the names of machines and sites */
export function normalizeWaits(world: AnyWorld, state: unknown, step: Step): Step {
  const normalized = normalizeWait(world, state, step)
  return 'cue' in normalized && normalized.bet
    ? {
        ...normalized,
        bet: { ...normalized.bet, answers: normalized.bet.answers.map(answer => normalizeWait(world, state, answer)) },
      }
    : normalized
}

function normalizeWait<W extends Wait>(world: AnyWorld, state: unknown, wait: W): W {
  const { where } = wait
  const event = matchName(
    wait.event ?? '',
    world.eventTypes.map(kind => kind.name),
  )
  const eventType = world.eventTypes.find(kind => kind.name === event)
  if (!eventType) return wait
  if (!where) return { ...wait, event }
  const kindByField = new Map(eventType.fields)
  const conditions = Object.fromEntries(
    Object.entries(where).map(([inputName, value]) => {
      const field = matchName(inputName, [...kindByField.keys()])
      const kind = kindByField.get(field)
      if (kind === undefined || typeof value === 'number') return [field, value]
      const labels = world.valueLabels(state, kind)
      return [field, labels ? matchName(value, labels) : (parseNumber(value) ?? value)]
    }),
  )
  // If a field is given in two spellings, keep both so that neither is silently dropped.
  return { ...wait, event, where: Object.keys(conditions).length === Object.keys(where).length ? conditions : where }
}
