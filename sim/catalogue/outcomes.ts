/**
 * Plays a failure on an architecture of `scenarios/comparaison`, and measures the result, at build time or in a
 * browser. A file's story is the loss of site A, with the repairs that it takes. Nobody acts in the other failures.
 */
import { toScenario } from '../formats/scenario-file.ts'
import { SECOND, type Micros } from '../kernel/time.ts'
import { createEngine, runUntil, type AnyWorld } from '../kernel/world.ts'
import { withoutChoices } from '../run/choices.ts'
import { frameAt, openRun, playStory } from '../run/run.ts'
import type { Scenario } from '../run/scenario.ts'
import { loadWorld } from '../run/worlds.ts'
import type { FleetView } from '../worlds/fleet/view.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import { fillData, withVmStart, type Durations } from './durations.ts'

/** What the API, the customers and the control planes are like, from a time after the failure until the next phase. */
export interface Phase {
  readonly from: Micros
  readonly api: 'up' | 'slow' | 'down'
  readonly served: 'all' | 'some' | 'none'
  /** Running control planes on each site. */
  readonly voters: readonly number[]
}

/** Times run from the failure, to the second. Null means that the run ended first. */
export interface Outcome {
  /** Until an API answers without delay, and its controllers run. */
  readonly api: Micros | null
  /** Until every customer is served. */
  readonly shop: Micros | null
  /** How far back that API's data went. */
  readonly lost: Micros
  /** The recovery starts from a surviving member, so it also loses that member's lag, which no run can predict. */
  readonly losesLag: boolean
  /**
   * What the shop's database loses: nothing, the lag of an asynchronous replica, or also the writes that a replaced
   * primary went on confirming.
   */
  readonly databaseLoss: 'none' | 'lag' | 'writes'
  /** A person acts, or would have to. */
  readonly manual: boolean
  /** The first starts at the failure, and the last never ends. */
  readonly phases: readonly Phase[]
}

export type Failure = 'lostA' | 'lostB' | 'lostC' | 'linkCut' | 'isolatedA'
/** An architecture on two sites has no `lostC`. */
export type OutcomesByFailure = Readonly<Partial<Record<Failure, Outcome>>>

type Action = { readonly type: string } & Readonly<Record<string, string>>
type Health = Pick<Outcome, 'lost' | 'databaseLoss'> & { readonly phase: Omit<Phase, 'from'> }

/** Once etcd has its first leader. */
const FAULT_TIME = 30 * SECOND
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

export async function measureFailure(scenario: Scenario, failure: Failure, vmStart: Micros): Promise<Outcome> {
  const world = await loadWorld(scenario.world)
  return failure === 'lostA'
    ? measureStory(world, scenario)
    : measureUnattended(world, scenario, faultsOf(scenario, failure), vmStart)
}

/** The scenario that `measureFailure` measures. Its first action is the failure. */
export function withFailure(scenario: Scenario, failure: Failure): Scenario {
  if (failure === 'lostA') return scenario
  const faults = faultsOf(scenario, failure).map((act, i) => ({ delay: i === 0 ? FAULT_TIME : 0, act }))
  return { ...withoutChoices(scenario), story: [...faults, { cue: scenario.title }] }
}

const sitesOf = ({ description }: Scenario) =>
  (description as { sites: { name: string }[] }).sites.map(({ name }) => name)

function faultsOf(scenario: Scenario, failure: Exclude<Failure, 'lostA'>): Action[] {
  const [a, b, c] = sitesOf(scenario)
  if (failure === 'lostB' || failure === 'lostC') return [{ type: 'lose-site', site: failure === 'lostB' ? b : c }]
  const cutSites = failure === 'isolatedA' && c !== undefined ? [b, c] : [b]
  return cutSites.map(to => ({ type: 'cut', from: a, to }))
}

/** The story's first action is the failure, and the others are a person's. */
function measureStory(world: AnyWorld, scenario: Scenario): Outcome {
  const run = openRun(world, scenario)
  const end = playStory(run)
  const [loss, ...repairs] = run.actions
  const samples = Array.from({ length: Math.floor((end - loss.at) / SECOND) + 1 }, (_, second) =>
    healthOf(frameAt<PlatformView | FleetView>(run, loss.at + second * SECOND).view),
  )
  return {
    ...outcomeOf(samples),
    losesLag: repairs.some(({ action }) => action.type === 'force-new-cluster'),
    ...(repairs.length > 0 && { manual: true }),
  }
}

function measureUnattended(world: AnyWorld, scenario: Scenario, faults: readonly Action[], vmStart: Micros): Outcome {
  const engine = createEngine(world, scenario.description, { seed: scenario.seed })
  runUntil(engine, FAULT_TIME)
  for (const fault of faults) world.act(engine.state, engine.kernel, fault)
  const samples: Health[] = []
  const hasRecovered = () =>
    samples.length > MIN_WATCH_SECONDS &&
    samples.slice(-60).every(health => works(health, 'api') && works(health, 'shop'))
  while (samples.length <= MAX_WATCH_SECONDS + (2 * vmStart) / SECOND && !hasRecovered()) {
    runUntil(engine, FAULT_TIME + samples.length * SECOND)
    samples.push(healthOf(world.view(engine.state, engine.kernel)))
  }
  return outcomeOf(samples)
}

/** @param samples one per second, from the failure */
function outcomeOf(samples: readonly Health[]): Outcome {
  const last = samples.at(-1)!
  const timeToRecover = (part: 'api' | 'shop') =>
    works(last, part) ? (samples.findLastIndex(sample => !works(sample, part)) + 1) * SECOND : null
  return {
    api: timeToRecover('api'),
    shop: timeToRecover('shop'),
    lost: last.lost,
    losesLag: false,
    databaseLoss: last.databaseLoss,
    manual: !works(last, 'api') || !works(last, 'shop'),
    phases: samples.flatMap(({ phase }, second) =>
      JSON.stringify(phase) === JSON.stringify(samples[second - 1]?.phase) ? [] : { from: second * SECOND, ...phase },
    ),
  }
}

const works = ({ phase }: Health, part: 'api' | 'shop') =>
  part === 'api' ? phase.api === 'up' : phase.served === 'all'

const servedOf = (served: number, failed: number) => (failed === 0 ? 'all' : served > 0 ? 'some' : 'none')

function healthOf(view: PlatformView | FleetView): Health {
  if ('clusters' in view) return fleetHealthOf(view)
  const { answers, isDisrupted, holder } = view.controlPlane
  const running = view.vms.filter(({ role, status }) => role === 'control-plane' && status === 'running')
  return {
    phase: {
      api: !answers ? 'down' : isDisrupted || holder === '' ? 'slow' : 'up',
      served: view.service ? servedOf(view.service.served, view.service.failed) : 'none',
      voters: view.sites.map(({ name }) => running.filter(({ site }) => site === name).length),
    },
    lost: Math.max(0, ...view.recoveries.map(({ rpo }) => rpo)),
    databaseLoss: databaseLossOf(view),
  }
}

function fleetHealthOf({ sites, clusters, users, data }: FleetView): Health {
  const deciding = clusters.filter(cluster => cluster.decides)
  const failing = users.filter(({ downSince }) => downSince >= 0).length
  return {
    phase: {
      api: deciding.length > 0 ? 'up' : 'down',
      served: servedOf(users.length - failing, failing),
      voters: sites.map(({ name }) => deciding.find(cluster => cluster.sites.includes(name))?.voters ?? 0),
    },
    lost: 0,
    databaseLoss: data.lostWrites > 0 ? 'lag' : 'none',
  }
}

/** The platform gives replicas no lag, so it is inferred from the promotion of an asynchronous one. */
function databaseLossOf({ service, managedDatabase }: PlatformView): Outcome['databaseLoss'] {
  if (service !== null && service.lost > 0) return 'writes'
  return managedDatabase && managedDatabase.promotionCount > 0 && !managedDatabase.isSynchronous ? 'lag' : 'none'
}
