/**
 * Plays a failure on an architecture of `scenarios/comparaison`, and measures the result, at build time or in a
 * browser. A file's story is the loss of site A, with the repairs that it takes. Nobody acts in the other failures.
 */
import { toScenario } from '../formats/scenario-file.ts'
import { labelEvent, type LabelledEvent } from '../kernel/labelled-event.ts'
import { SECOND, type Micros } from '../kernel/time.ts'
import { rowAt } from '../kernel/trace.ts'
import { createEngine, runUntil, type AnyWorld, type Engine } from '../kernel/world.ts'
import { withoutChoices } from '../run/choices.ts'
import { advanceStory, recordExactly } from '../run/recorder.ts'
import { frameAt, openRun } from '../run/run.ts'
import type { Scenario } from '../run/scenario.ts'
import { loadWorld } from '../run/worlds.ts'
import { DEFAULT_DNS_TTL, type PlatformDescription } from '../worlds/platform/description.ts'
import { fillData, withVmStart, type Durations } from './durations.ts'
import { CHANCES, reverse, withEnding } from './endings.ts'
import { healthOf, lastingOutageOf, type Health, type View } from './health.ts'
import { ENDINGS, type Ending, type Outcome, type Phase } from './outcome.ts'

export type { Outcome, Phase }

export const FAILURES = ['lostA', 'lostB', 'lostC', 'linkCut', 'isolatedA'] as const
export type Failure = (typeof FAILURES)[number]
/** An architecture on two sites has no `lostC`. */
export type OutcomesByFailure = Readonly<Partial<Record<Failure, Outcome>>>

type Action = { readonly type: string } & Readonly<Record<string, string>>

/** Once etcd has its first leader. */
export const FAULT_TIME = 30 * SECOND
/** An isolated primary serves for three and a half minutes before it stops. */
const MIN_WATCH_SECONDS = 240
/** Covers an eviction and the longest back-off of a container. The start of a VM comes on top. */
const MAX_WATCH_SECONDS = 480

/** The scenario of an architecture's file under these durations. Throws if the file is invalid. */
export async function architectureWith(file: unknown, durations: Durations): Promise<Scenario> {
  const read = await toScenario(
    { ok: true, value: fillData(file, durations), locate: () => ({ line: 1, column: 1 }) },
    { fileName: 'architecture.json' },
  )
  if (!read.ok) throw new Error(read.cause ?? read.error)
  return withVmStart(read.scenario, durations)
}

export async function measureFailures(scenario: Scenario, vmStart: Micros): Promise<OutcomesByFailure> {
  const measure = (failure: Failure) => measureFailure(scenario, failure, vmStart)
  const hasThirdSite = sitesOf(scenario).length > 2
  const linkCut = await measure('linkCut')
  return {
    lostA: await measure('lostA'),
    lostB: await measure('lostB'),
    ...(hasThirdSite && { lostC: await measure('lostC') }),
    linkCut,
    isolatedA: hasThirdSite ? await measure('isolatedA') : linkCut,
  }
}

/** Plays each ending in which a chance has something to decide. A person's runbook has only one. */
export async function measureFailure(scenario: Scenario, failure: Failure, vmStart: Micros): Promise<Outcome> {
  const world = await loadWorld(scenario.world)
  if (hasRunbook(scenario, failure)) return measureStory(world, scenario)
  const played = new Map<Ending, { samples: Health[]; outcome: Outcome }>()

  function play(ending: Ending) {
    for (const chance of CHANCES) {
      const twin = played.get(reverse(chance, ending))
      if (twin?.samples.every(({ mayDecide }) => !mayDecide[chance])) return twin
    }
    const engine = startEngine(world, withEnding(scenario, ending))
    const samples = watchUnattended(engine, scenario, failure, vmStart)
    const outcome = outcomeOf(samples)
    const outage = outcome.manual && lastingOutageOf(world.view(engine.state, engine.kernel))
    return { samples, outcome: outage ? { ...outcome, outage } : outcome }
  }

  for (const ending of ENDINGS) played.set(ending, play(ending))
  const usual = played.get('usual')!.outcome
  const others = [...played]
    .map(([ending, { outcome }]) => [ending, outcome])
    .filter(([, outcome]) => JSON.stringify(outcome) !== JSON.stringify(usual))
  return others.length === 0 ? usual : { ...usual, otherEndings: Object.fromEntries(others) }
}

/** The events that follow a failure while nobody acts. */
export async function eventsAfter(scenario: Scenario, failure: Failure, vmStart: Micros): Promise<LabelledEvent[]> {
  const engine = startEngine(await loadWorld(scenario.world), scenario, true)
  const firstRow = engine.kernel.trace.count
  watchUnattended(engine, scenario, failure, vmStart)
  const { trace } = engine.kernel
  return Array.from({ length: trace.count - firstRow }, (_, i) => labelEvent(engine, rowAt(trace, firstRow + i)))
}

/** The scenario that `measureFailure` measures. Its first action is the failure. */
export function withFailure(scenario: Scenario, failure: Failure): Scenario {
  if (hasRunbook(scenario, failure)) return scenario
  const faults = faultsOf(scenario, failure).map((act, i) => ({ plus: i === 0 ? FAULT_TIME : 0, act }))
  return { ...withoutChoices(scenario), story: [...faults, { cue: scenario.title }] }
}

const hasRunbook = ({ story }: Scenario, failure: Failure) =>
  failure === 'lostA' && story.filter(step => 'act' in step).length > 1

const sitesOf = ({ description }: Scenario) =>
  (description as { sites: { name: string }[] }).sites.map(({ name }) => name)

export function faultsOf(scenario: Scenario, failure: Failure): Action[] {
  const [a, b, c] = sitesOf(scenario)
  if (failure !== 'linkCut' && failure !== 'isolatedA')
    return [{ type: 'lose-site', site: { lostA: a, lostB: b, lostC: c }[failure] }]
  const cutSites = failure === 'isolatedA' && c !== undefined ? [b, c] : [b]
  return cutSites.map(to => ({ type: 'cut', from: a, to }))
}

/** The story's first action is the failure, and the others are a person's. */
function measureStory(world: AnyWorld, scenario: Scenario): Outcome {
  const run = openRun(world, scenario)
  while (run.actions.length === 0) advanceStory(run)
  const samples: Health[] = []
  // Reading the recorder saves playing the story a second time.
  for (let at = run.actions[0].at; recordExactly(run, at); at += SECOND) samples.push(healthIn(run.recorder))
  const [, ...repairs] = run.actions
  const outage = lastingOutageOf(frameAt<View>(run, repairs[0].at - SECOND).view)
  const outcome = outcomeOf(samples)
  return {
    ...outcome,
    // A loss that the story's repair has caused is no longer a risk.
    ...(outage && { outage: { ...outage, isRepairRisky: outage.isRepairRisky && outcome.databaseLoss === 'none' } }),
    losesLag: repairs.some(({ action }) => action.type === 'force-new-cluster'),
    manual: true,
  }
}

function startEngine(world: AnyWorld, { description, seed }: Scenario, keepTrace = false): Engine {
  const engine = createEngine(world, description, { seed, keepTrace })
  runUntil(engine, FAULT_TIME)
  return engine
}

/** Returns one sample per second, from the failure. */
function watchUnattended(engine: Engine, scenario: Scenario, failure: Failure, vmStart: Micros): Health[] {
  const { world } = engine
  for (const fault of faultsOf(scenario, failure)) world.act(engine.state, engine.kernel, fault)
  const { entryPoint, database } = scenario.description as Partial<PlatformDescription>
  const ttl = entryPoint?.service === 'dns' ? (entryPoint.ttl ?? DEFAULT_DNS_TTL) : 0
  // The customers' DNS record may only change once the kubelets have followed the API's.
  const maxSeconds = MAX_WATCH_SECONDS + (2 * (vmStart + ttl) + (database?.failoverDelay ?? 0)) / SECOND
  const samples: Health[] = []
  const hasRecovered = () =>
    samples.length > MIN_WATCH_SECONDS + ttl / SECOND &&
    samples.slice(-60).every(health => works(health, 'api') && works(health, 'shop') && !health.mayDecide.operator)
  while (samples.length <= maxSeconds && !hasRecovered()) {
    runUntil(engine, FAULT_TIME + samples.length * SECOND)
    samples.push(healthIn(engine))
  }
  return samples
}

const healthIn = ({ world, state, kernel }: Engine) => healthOf((world.healthView ?? world.view)(state, kernel) as View)

/** @param samples one per second, from the failure */
function outcomeOf(samples: readonly Health[]): Outcome {
  const last = samples.at(-1)!
  const phases = samples.map(({ phase }) => JSON.stringify(phase))
  const timeToRecover = (part: 'api' | 'shop') =>
    works(last, part) ? (samples.findLastIndex(sample => !works(sample, part)) + 1) * SECOND : null
  return {
    api: timeToRecover('api'),
    shop: timeToRecover('shop'),
    lost: last.lost,
    losesLag: false,
    databaseLoss: last.databaseLoss,
    ...(last.databaseLoss !== 'none' && {
      databaseLossAt: samples.findIndex(({ databaseLoss }) => databaseLoss === last.databaseLoss) * SECOND,
    }),
    manual: !works(last, 'api') || !works(last, 'shop'),
    phases: samples.flatMap(({ phase }, second) =>
      phases[second] === phases[second - 1] ? [] : { from: second * SECOND, ...phase },
    ),
  }
}

const works = ({ phase }: Health, part: 'api' | 'shop') =>
  part === 'api' ? phase.api === 'up' : phase.served === 'all'
