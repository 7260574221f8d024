/**
 * What an architecture leaves to chance: which holder of the VIP the router follows, which pod of the database's
 * operator leads, and which API server the primary is connected to. A scenario assumes the first holder, the first pod,
 * and a server that answers. An ending says which of them fall the other way.
 */
import type { Scenario } from '../run/scenario.ts'
import type { PlatformDescription } from '../worlds/platform/description.ts'
import { ENDINGS, REVERSED_CHANCES, type Ending, type Outcome } from './outcome.ts'

export const CHANCES = REVERSED_CHANCES.all
export type Chance = (typeof CHANCES)[number]

export const isReversed = (chance: Chance, ending: Ending) => REVERSED_CHANCES[ending].some(each => each === chance)

/** The ending that differs from this one by one chance. */
export const reverse = (chance: Chance, ending: Ending): Ending =>
  ENDINGS.find(other =>
    CHANCES.every(each => (isReversed(each, other) !== isReversed(each, ending)) === (each === chance)),
  )!

export function withEnding(scenario: Scenario, ending: Ending = 'usual'): Scenario {
  let description = scenario.description as Partial<PlatformDescription>
  const { entryPoint, database, workloads = [] } = description
  if (entryPoint && isReversed('router', ending)) {
    const { sites, upstream = sites[0] } = entryPoint
    description = { ...description, entryPoint: { ...entryPoint, upstream: sites.find(site => site !== upstream) } }
  }
  const operator = workloads.find(({ name }) => name === database?.operator?.workload)
  if (operator?.on && isReversed('operator', ending)) {
    // The first pod starts with the Lease.
    const reversed = { ...operator, on: [...operator.on].reverse() }
    description = { ...description, workloads: workloads.map(each => (each === operator ? reversed : each)) }
  }
  if (database?.operator && isReversed('connection', ending)) {
    const apiServer = controlPlaneOnB(description as PlatformDescription)?.name
    if (apiServer) description = { ...description, database: { ...database, apiServer } }
  }
  return { ...scenario, description }
}

/** The primary starts on A, so it loses this server together with its replica on B. */
const controlPlaneOnB = ({ sites, hosts, vms }: PlatformDescription) =>
  vms.find(
    vm => vm.role === 'control-plane' && hosts.some(host => host.name === vm.host && host.site === sites[1]?.name),
  )

export const outcomeIn = <T extends Outcome | undefined>(outcome: T, ending: Ending = 'usual'): Outcome | T =>
  outcome?.otherEndings?.[ending] ?? outcome

export const everyEndingOf = (outcome: Outcome): Outcome[] => ENDINGS.map(ending => outcomeIn(outcome, ending))

/** The chances that can make two endings differ. */
export const chancesThat = (outcome: Outcome, differ: (a: Outcome, b: Outcome) => boolean): Chance[] =>
  CHANCES.filter(chance =>
    ENDINGS.some(ending => differ(outcomeIn(outcome, ending), outcomeIn(outcome, reverse(chance, ending)))),
  )
