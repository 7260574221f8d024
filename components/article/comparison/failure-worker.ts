/** Web Worker that plays a failure on an architecture: its outcome, its cause and cure, or the view at a time. */
import { serveTasks } from '../../../core/worker-calls.ts'
import {
  causeOf,
  composeFile,
  findCure,
  needsEvents,
  withEnding,
  type Architecture,
  type Ending,
} from '../../../sim/ui/architecture.ts'
import {
  architectureFiles,
  architectureWith,
  eventsAfter,
  FAULT_TIME,
  measureFailure,
  withFailure,
  type Durations,
  type Failure,
  type Outcome,
} from '../../../sim/ui/catalogue.ts'
import { SECOND, type Micros } from '../../../sim/ui/numbers.ts'
import {
  cueInstant,
  dryRunAction,
  forkRun,
  frameAt,
  loadWorld,
  openRun,
  recordTo,
  slowedEventsBetween,
  type Run,
  type TimedAction,
} from '../../../sim/ui/run.ts'

export interface Trial {
  /** A key in the comparison, or a visitor's settings. */
  readonly architecture: string | Architecture
  readonly failure: Failure
  readonly durations: Durations
}

export interface PlayedTrial extends Omit<Trial, 'failure'> {
  readonly failure: Failure | null
  readonly ending?: Ending
  /** What a visitor does by hand. Their times run from the failure. */
  readonly actions?: readonly TimedAction[]
}

export interface TrialFrame {
  readonly world: string
  readonly at: Micros
  readonly view: unknown
  /** Why one of the visitor's actions had no effect; empty if all had one. */
  readonly refusal: string
  /** Those that closely follow the last action, or else the failure. Their times run from it. */
  readonly votes: readonly VoteTrip[]
}

export interface VoteTrip {
  readonly from: Micros
  readonly to: Micros
  /** The time that a slide gives it. */
  readonly playbackMs: number
}

/** Covers an election, and the storage's pause before its witness votes. */
const VOTING_TIME = 10 * SECOND

type LabTrial = Trial & { readonly architecture: Architecture }

interface OpenTrial {
  readonly trial: PlayedTrial
  readonly run: Run
  readonly start: Micros
  votes?: readonly VoteTrip[]
  readonly refusal: string
}

/** A reader moves through one trial at a time. */
let shown: OpenTrial | undefined

async function scenarioOf({ architecture, durations, ending }: PlayedTrial) {
  const isCompared = typeof architecture === 'string'
  const scenario = await architectureWith(
    isCompared ? architectureFiles[architecture] : composeFile(architecture, architectureFiles),
    durations,
  )
  return withEnding(scenario, ending)
}

/** Without its actions. */
async function openTrial(trial: PlayedTrial): Promise<OpenTrial> {
  const scenario = await scenarioOf(trial)
  const healthy = { ...scenario, story: [{ plus: FAULT_TIME, cue: scenario.title }] }
  const run = openRun(await loadWorld(scenario.world), trial.failure ? withFailure(scenario, trial.failure) : healthy)
  // The failure comes before the first cue.
  cueInstant(run, 0)
  // A first gesture comes a second later, so at the instant of a chosen failure, with the same lag of the replica.
  const { plus: delay = 0 } = scenario.story[0]
  const start = run.actions[0]?.at ?? FAULT_TIME - SECOND + (delay % SECOND)
  return { trial: { ...trial, actions: [] }, run, start, refusal: '' }
}

function withAction({ trial, run, start, refusal }: OpenTrial, added: TimedAction): OpenTrial {
  const at = start + added.at
  const refused = dryRunAction(run, at, added.action)
  return {
    trial: { ...trial, actions: [...trial.actions!, added] },
    run: refused ? run : forkRun(run, [...run.log, { ...added, at }]),
    start,
    refusal: refused ? run.world.explainRefusal(refused) : refusal,
  }
}

/** On a platform, only votes are slowed down for less than a second. Two clusters exchange none. */
function votesAfter(run: Run, since: Micros): VoteTrip[] {
  if (run.scenario.world === 'fleet') return []
  recordTo(run, since + VOTING_TIME)
  return slowedEventsBetween(run, since, since + VOTING_TIME)
    .map(({ at, slowMotion: { virtualDuration, playbackMs } }) => ({
      from: at - since,
      to: at - since + virtualDuration,
      playbackMs,
    }))
    .filter(({ from, to }) => to > from && to - from < SECOND)
}

/** `after` is the time since the failure. */
async function frame({ trial, after }: { trial: PlayedTrial; after: Micros }): Promise<TrialFrame> {
  const { actions = [] } = trial
  // A new action goes on from the run that is open.
  const beginning = { ...trial, actions: actions.slice(0, shown?.trial.actions!.length) }
  if (!shown || JSON.stringify(shown.trial) !== JSON.stringify(beginning)) shown = await openTrial(trial)
  for (const action of actions.slice(shown.trial.actions!.length)) shown = withAction(shown, action)
  const { run, start, refusal } = shown
  shown.votes ??= votesAfter(run, start + (actions.at(-1)?.at ?? 0))
  const { at, view } = frameAt(run, start + after)
  return { world: run.scenario.world, at, view, refusal, votes: shown.votes }
}

const outcome = async (trial: Trial) => measureFailure(await scenarioOf(trial), trial.failure, trial.durations.vmStart)

async function cause(trial: LabTrial & { readonly ending: Ending; readonly outcome: Outcome }) {
  const events = needsEvents(trial.outcome)
    ? await eventsAfter(await scenarioOf(trial), trial.failure, trial.durations.vmStart)
    : []
  return { cause: causeOf({ ...trial, events }) }
}

/** One search after another tries many of the same architectures. */
const triedOutcomes = new Map<string, Promise<Outcome>>()

async function cure({ architecture, failure, durations }: LabTrial, onProgress: (trialNumber: number) => void) {
  let trialNumber = 0
  function measure(tried: Architecture, each: Failure) {
    onProgress(++trialNumber)
    const trial = { architecture: tried, failure: each, durations }
    const key = JSON.stringify(trial)
    if (!triedOutcomes.has(key)) triedOutcomes.set(key, outcome(trial))
    return triedOutcomes.get(key)!
  }
  return { cure: await findCure(architecture, failure, measure) }
}

const tasks = { outcome, frame, cause, cure }

export type TrialTasks = typeof tasks

serveTasks(tasks)
