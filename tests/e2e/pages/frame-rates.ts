/**
 * Plays the built-in scenarios through the real render loop (`usePlaybackController`) on a fake clock, and hashes what
 * is shown, so that tests can compare frame rates.
 */
import { ref, shallowRef } from 'vue'
import { pausedAtCue, playingToCue } from '../../../components/player/playback/playhead.ts'
import { loadWorldOf } from '../../../components/player/playback/runs.ts'
import {
  usePlaybackController,
  type PlaybackController,
} from '../../../components/player/playback/usePlaybackController.ts'
import { scenarios } from '../../support/scenarios.ts'
import { SECOND } from '../../../sim/kernel/time.ts'
import { digestOf } from '../../../sim/run/digest.ts'
import { cuesOf, type Scenario } from '../../../sim/run/scenario.ts'
import { runHash } from '../../support/sim/run-hash.ts'

/** Frames per second. All three rates have a frame every sixth of a second, where they are compared. */
export const RATES = [30, 60, 144] as const
const COMMON_RATE = 6
export const SEED_COUNT = 20
/** For `playWithoutCues`: time of the first action, then play time at the adaptive speed and at real speed. */
const FIRST_ACTION_MICROS = 3_000_000
const TEMPO_MS = 2_000
const REAL_TIME_MS = 9_000
/** Start of the fake clock, in ms since the epoch. Each click starts one minute after the previous one. */
const START_MS = 1_767_225_600_000
const MINUTE_MS = 60_000

interface PlayResult {
  /** Why a cue was not reached with this seed; empty if all were. */
  readonly error: string
  readonly traceHash: string
  /** Hashes of the frames common to all rates, and of each cue. */
  readonly digests: readonly string[]
  readonly frameCount: number
}

interface Clock {
  now: number
  callback: (() => void) | null
}

function withClock<T>(work: (clock: Clock) => T): T {
  const clock: Clock = { now: START_MS, callback: null }
  const {
    Date: { now },
    requestAnimationFrame,
    cancelAnimationFrame,
  } = globalThis
  Date.now = () => clock.now
  globalThis.requestAnimationFrame = callback => {
    clock.callback = () => callback(clock.now)
    return 1
  }
  globalThis.cancelAnimationFrame = () => {
    clock.callback = null
  }
  try {
    return work(clock)
  } finally {
    Date.now = now
    Object.assign(globalThis, { requestAnimationFrame, cancelAnimationFrame })
  }
}

/**
 * Every scenario with its own seed and at least one other, and every world with the seeds 1 to `seedCount`. The render
 * loop is shared, so playing every scenario with every seed would take ten times longer for the same code.
 */
function casesOf(seedCount: number): Map<string, Scenario> {
  const cases = [...scenarios]
  for (const world of new Set(scenarios.map(scenario => scenario.world))) {
    // This world uses no randomness.
    if (world === 'platform') continue
    const worldScenarios = scenarios.filter(scenario => scenario.world === world)
    for (let i = 0; i < Math.max(seedCount, worldScenarios.length); i++)
      cases.push({ ...worldScenarios[i % worldScenarios.length], seed: 1 + (i % seedCount) })
  }
  return new Map(cases.map(scenario => [`${scenario.id}, seed ${scenario.seed}`, scenario]))
}

export async function playAll(rate: number, seedCount: number): Promise<Record<string, PlayResult>> {
  const results: Record<string, PlayResult> = {}
  for (const [name, scenario] of casesOf(seedCount)) {
    await loadWorldOf(scenario)
    results[name] = withClock(clock => play(scenario, rate, clock))
  }
  return results
}

function play(original: Scenario, rate: number, clock: Clock): PlayResult {
  const scripted = playCues(original, rate, clock)
  if (scripted.error === '') return scripted
  const fallback = playWithoutCues(original, rate, clock)
  return {
    error: scripted.error,
    traceHash: fallback.traceHash,
    frameCount: scripted.frameCount + fallback.frameCount,
    digests: [...scripted.digests, scripted.traceHash, ...fallback.digests],
  }
}

function createController(scenario: Scenario): PlaybackController<unknown> {
  const controller = usePlaybackController({
    scenario: shallowRef(scenario),
    ready: ref(true),
    live: ref(true),
    windowId: () => 'nobody',
  })
  // Runs are cached, and reusing the one from another rate would prove nothing.
  if (controller.run().recorder.kernel.now > 0) throw new Error(`${scenario.id} has been played before`)
  return controller
}

/** Plays from cue to cue, as a slide does. `cue` is the cue's index. */
function playCues(scenario: Scenario, rate: number, clock: Clock): PlayResult {
  const controller = createController(scenario)
  const digests: string[] = []
  let drawnCount = 0
  const run = controller.run()
  controller.captureErrors(() => {
    // The last two arguments are a version, which must increase with each change, and the id of the authoring window.
    controller.setPlayback(pausedAtCue(run, 0, 1, 'test'))
    digests.push(digestOf(controller.frame.value!))
    for (let cue = 1; cue < cuesOf(scenario).length; cue++) {
      clock.now = START_MS + cue * MINUTE_MS
      controller.setPlayback(playingToCue(run, cue, clock.now, cue + 1, 'test'))
      drawnCount += renderFrames(controller, rate, clock, digests, Infinity)
      digests.push(digestOf(controller.frame.value!))
    }
  })
  controller.stop()
  return { error: controller.error.value, traceHash: runHash(run), digests, frameCount: drawnCount }
}

/** Fallback when a cue is not reached: applies the scripted actions one second apart, and plays at two speeds. */
function playWithoutCues(original: Scenario, rate: number, clock: Clock): PlayResult {
  const scenario = { ...original, id: `${original.id}, without its story`, story: [{ cue: original.title, plus: 0 }] }
  const controller = createController(scenario)
  const actions = original.story.flatMap(step => ('act' in step ? [step.act] : []))
  const log = actions.map((action, i) => ({ at: FIRST_ACTION_MICROS + i * SECOND, id: `a${i}`, action }))
  const digests: string[] = []
  const initialPlayback = {
    ...pausedAtCue(controller.run(), 0, 1, 'test'),
    branches: log.length > 0 ? [{ id: 'b', createdVersion: 1, log }] : [],
    branch: log.length > 0 ? 'b' : '',
  }
  clock.now = START_MS
  controller.setPlayback({ ...initialPlayback, startedAt: clock.now })
  const tempoFrameCount = renderFrames(controller, rate, clock, digests, TEMPO_MS)
  clock.now = START_MS + MINUTE_MS
  controller.setPlayback({ ...initialPlayback, startedAt: clock.now, speed: 1, from: controller.frame.value!.at })
  const drawnCount = tempoFrameCount + renderFrames(controller, rate, clock, digests, REAL_TIME_MS)
  controller.stop()
  if (controller.error.value !== '') throw new Error(controller.error.value)
  return { error: '', traceHash: runHash(controller.run()), digests, frameCount: drawnCount }
}

/**
 * Renders until playback stops or `ms` have passed, and returns the number of frames drawn. Appends to `digests` the
 * hash of each frame that all rates have in common.
 */
function renderFrames(
  controller: PlaybackController<unknown>,
  rate: number,
  clock: Clock,
  digests: string[],
  ms: number,
): number {
  const start = clock.now
  let frameNo = 0
  // No frame is requested after playback ends or fails.
  while (clock.callback && clock.now - start < ms) {
    const draw = clock.callback
    clock.callback = null
    // A single division keeps the times shared by two rates bit-identical.
    clock.now = start + (++frameNo * 1000) / rate
    draw()
    if (frameNo % (rate / COMMON_RATE) === 0 && controller.playing.value)
      digests.push(digestOf(controller.frame.value!))
  }
  return frameNo
}
