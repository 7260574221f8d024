/**
 * Plays and repairs each failure of the architectures that the lab's controls can build, with the exploration's
 * properties and the lab's own: a seeded sample, whose size `DECK_LAB` may give, or all of them with `DECK_LAB=all`.
 */
import process from 'node:process'
import { assert, expect, it } from 'vitest'
import { causesOf, needsEvents } from '../../../sim/architecture/cause.ts'
import { composeFile } from '../../../sim/architecture/compose.ts'
import { findCure } from '../../../sim/architecture/cure.ts'
import { failuresOf } from '../../../sim/architecture/failures.ts'
import { Harm, harmOf } from '../../../sim/architecture/harm.ts'
import type { Architecture } from '../../../sim/architecture/settings.ts'
import { everyEndingOf, outcomeIn, withEnding } from '../../../sim/catalogue/endings.ts'
import { ENDINGS, type Ending } from '../../../sim/catalogue/outcome.ts'
import {
  architectureWith,
  eventsAfter,
  FAULT_TIME,
  faultsOf,
  measureFailure,
  type Failure,
  type Outcome,
} from '../../../sim/catalogue/outcomes.ts'
import { createRandomChoices } from '../../../sim/kernel/random-choices.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { DEFAULT_DNS_TTL } from '../../../sim/worlds/platform/description.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import { countForSuite } from '../../../tests/support/amount.ts'
import { allArchitectures } from '../../../tests/support/architectures.ts'
import { loadStart } from '../../../tests/support/explore/explore.ts'
import {
  checkCauses,
  checkPicture,
  checkRepair,
  checkSideEffect,
  checkVotes,
} from '../../../tests/support/explore/lab-properties.ts'
import { drawPicture } from '../../../tests/support/explore/picture.ts'
import { createReport, formatFinding } from '../../../tests/support/explore/report.ts'
import {
  act,
  beginSequence,
  forkSequence,
  repairAll,
  wait,
  type Sequence,
} from '../../../tests/support/explore/sequence.ts'
import { architectureFiles, architectures } from '../../../tests/support/scenarios.ts'
import { loadRenderer } from '../../player/worlds.ts'

const { assumed } = architectures
const all = allArchitectures()
const { pick } = createRandomChoices(1, 'lab')
const { DECK_LAB } = process.env
const tested =
  DECK_LAB === 'all' ? all : Array.from({ length: Number(DECK_LAB) || countForSuite(1, 40) }, () => pick(all))
/** A cure measures many other architectures, which is only free when they are all measured anyway. */
const cured = DECK_LAB === 'all' ? all : tested.slice(0, tested.length / 10)
const outcomes = new Map<string, Outcome>()

const lastViewOf = ({ moments }: Sequence) => moments.at(-1)!.view as PlatformView
const nameOf = (architecture: Architecture) => Object.values(architecture).join(' ')
const scenarioOf = (architecture: Architecture) =>
  architectureWith(composeFile(architecture, architectureFiles), assumed)

async function measure(architecture: Architecture, failure: Failure): Promise<Outcome> {
  const key = `${nameOf(architecture)} ${failure}`
  if (!outcomes.has(key))
    outcomes.set(key, await measureFailure(await scenarioOf(architecture), failure, assumed.vmStart))
  return outcomes.get(key)!
}

async function healthyStart(scenario: Scenario, { entryPoint }: Architecture) {
  const start = await loadStart({ ...scenario, story: [{ plus: FAULT_TIME, cue: 'Départ.' }] }, 0, loadRenderer)
  if (entryPoint !== 'dns') return start
  // The kubelets, then the customers, each wait for their DNS cache.
  const { lookTimes } = start.exploration
  const settledAt = lookTimes.at(-1)! + 2 * DEFAULT_DNS_TTL
  return { ...start, exploration: { ...start.exploration, lookTimes: [...lookTimes, settledAt] } }
}

/** Compares a sequence that has settled with what the lab says of it. */
async function findContradictions(architecture: Architecture, failure: Failure, ending: Ending, sequence: Sequence) {
  const { start, moments } = sequence
  const outcome = await measure(architecture, failure)
  const played = outcomeIn(outcome, ending)
  // A primary stops itself whatever the ending, so one run's events serve them all.
  const events = everyEndingOf(outcome).some(needsEvents)
    ? await eventsAfter(start.scenario, failure, assumed.vmStart)
    : []
  const causesIn = (each: Outcome) => causesOf({ architecture, failure, outcome: each, events })
  const found = [
    ...everyEndingOf(outcome).flatMap(each => checkCauses(each, causesIn(each))),
    ...checkVotes(played, causesIn(played), lastViewOf(sequence)),
  ]
  for (const { view, at } of [pick(moments.slice(1, -1)), moments.at(-1)!]) {
    // Nobody follows the runbook in the sequence.
    if (played.manual && played.shop !== null && at > assumed.decision) continue
    const picture = await drawPicture(start.renderer, view, at, { showsControlPlane: true })
    found.push(...checkPicture(outcome, played, picture, at))
  }
  return found
}

it.each(tested.map(architecture => [nameOf(architecture), pick(ENDINGS), architecture] as const))(
  '%s breaks no property, and agrees with its cards, in the ending “%s”',
  async (_, ending, architecture) => {
    const scenario = withEnding(await scenarioOf(architecture), ending)
    const report = createReport()
    const healthy = await beginSequence(await healthyStart(scenario, architecture), report)
    const isStretched = architecture.clusters === 1
    const problems = []
    for (const failure of failuresOf(architecture)) {
      const sequence = forkSequence(healthy)
      for (const fault of faultsOf(scenario, failure)) expect(act(sequence, fault)).toBe(true)
      await wait(sequence)
      const found = isStretched ? await findContradictions(architecture, failure, ending, sequence) : []
      await repairAll(sequence)
      if (isStretched) found.push(...checkRepair(await measure(architecture, failure), lastViewOf(sequence)))
      problems.push(...found.map(rule => `${failure}: ${rule}`))
    }
    expect([...problems, ...[...report.violations.values()].map(formatFinding)]).toEqual([])
  },
)

it.each(cured.map(architecture => [nameOf(architecture), architecture] as const))(
  '%s has a cure for each bad outcome, which works in every ending and does no unnamed harm',
  async (_, architecture) => {
    for (const failure of failuresOf(architecture)) {
      if (harmOf(await measure(architecture, failure)) === Harm.None) continue
      const cure = await findCure(architecture, failure, measure)
      assert(cure, `Nothing cures ${failure}.`)
      expect(everyEndingOf(await measure(cure.architecture, failure)).some(({ manual }) => manual)).toBe(false)
      for (const other of failuresOf(cure.architecture).filter(each => each !== failure)) {
        const before = failuresOf(architecture).includes(other) ? await measure(architecture, other) : undefined
        expect(checkSideEffect(cure, other, before, await measure(cure.architecture, other))).toEqual([])
      }
    }
  },
)
