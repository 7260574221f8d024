/**
 * Validates scenarios and logs of user actions from files, links or other windows before they are simulated. Only the
 * shape is checked here: the world refuses an action on an unknown name when it is applied.
 */
import type { GenericSchema } from 'valibot'
import { fields, firstIssue, list, runTime, text } from '../kernel/schema.ts'
import type { AnyWorld } from '../kernel/world.ts'
import { findChoiceIssue } from './choices.ts'
import { ID_LIMIT, LOG_LIMIT } from './limits.ts'
import { validateScenario, actionSchema, type Scenario } from './scenario.ts'

const timeSchema = runTime()
export const logListOf = (entry: GenericSchema) =>
  list(entry, 0, LOG_LIMIT, {
    typeMessage: 'doit être une liste d’actions',
    above: `compte plus de ${LOG_LIMIT} actions`,
  })

const logSchema = fields({ log: logListOf(fields({ at: timeSchema, id: text(ID_LIMIT), action: actionSchema })) })

export function validateForWorld(world: AnyWorld, candidate: unknown): string | null {
  const error = validateScenario(candidate)
  if (error) return error
  const { world: worldId, description, story } = candidate as Scenario
  if (worldId !== world.id) return `« world » nomme « ${worldId} », et non « ${world.id} »`
  return (
    world.validateDescription(description) ??
    findChoiceIssue(candidate as Scenario)?.cause ??
    validateActions(
      world,
      story.map(step => ('act' in step ? step.act : undefined)),
      i => `l’étape ${i + 1}`,
    )
  )
}

export function validateLog(world: AnyWorld, candidate: unknown): string | null {
  const error = firstIssue(logSchema, { log: candidate }, 'le journal')
  return (
    error ??
    validateActions(
      world,
      (candidate as { action: unknown }[]).map(entry => entry.action),
      i => `l’action ${i + 1} du journal`,
    )
  )
}

export function validateRun(world: AnyWorld, scenario: unknown, log: unknown): string | null {
  return validateForWorld(world, scenario) ?? validateLog(world, log)
}

/** The id of an unvalidated scenario, safe to show in an error message. */
export function printableScenarioId(candidate: unknown): string {
  const id = typeof candidate === 'object' && candidate !== null && 'id' in candidate ? candidate.id : undefined
  return firstIssue(text(ID_LIMIT), id, '') === null ? (id as string) : '?'
}

export function validateTimedAction(world: AnyWorld, at: unknown, action: unknown): string | null {
  return validateInstant(at) ?? world.validateAction(action)
}

/** `at` is in µs. */
export function validateInstant(at: unknown): string | null {
  return firstIssue(timeSchema, at, 'l’instant')
}

function validateActions(
  world: AnyWorld,
  actions: readonly unknown[],
  nameOf: (index: number) => string,
): string | null {
  for (const [i, action] of actions.entries()) {
    const error = action === undefined ? null : world.validateAction(action)
    if (error) return `${nameOf(i)} : ${error}`
  }
  return null
}
