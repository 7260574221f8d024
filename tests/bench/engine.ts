/** Benchmarks the simulator in this process: an idle cluster, whole scenarios, and one frame. */
import { scenariosOfWorld } from '../support/scenarios.ts'
import { SECOND } from '../../sim/kernel/time.ts'
import { etcd } from '../../sim/worlds/etcd/world.ts'
import { frameAt, openRun, playStory } from '../../sim/run/run.ts'
import { busyScenario, runAndCountMessages, idleCluster, createSteadyEngine, STEADY_STATE_AT } from './cluster.ts'
import { figure, median, type Figure } from './figures.ts'

const scenarios = scenariosOfWorld('etcd')

const REPEATS = 7
const IDLE_DURATION = 600 * SECOND
/** Virtual µs between two frames, as at constant speed on a screen of 60 Hz. */
const FRAME_INTERVAL = 16_000
const FRAME_COUNT = 200

/** Durations in ms. The baseline is the time of one event in `bare-queue.ts`. */
export function measureEngine(bareEventsPerSecond: number): Figure[] {
  const durationFigure = (name: string, seconds: number) =>
    figure(name, 'ms', seconds * 1000, 1000 / bareEventsPerSecond)
  const idleSeconds = medianSeconds(() => {
    const engine = createSteadyEngine(idleCluster)
    return () => runAndCountMessages(engine, IDLE_DURATION)
  })
  const { forwards, backwards } = measureFrameSeconds()
  return [
    durationFigure('idle-second', idleSeconds / (IDLE_DURATION / SECOND)),
    ...scenarios.map(s =>
      durationFigure(
        `story-${s.id}`,
        medianSeconds(() => () => playStory(openRun(etcd, s))),
      ),
    ),
    durationFigure('frame-next', forwards),
    durationFigure('frame-before', backwards),
  ]
}

/** Median duration of the function that `prepare` returns, after one warm-up run. */
function medianSeconds(prepare: () => () => unknown): number {
  const times: number[] = []
  for (let i = 0; i <= REPEATS; i++) {
    const work = prepare()
    const start = performance.now()
    work()
    if (i > 0) times.push((performance.now() - start) / 1000)
  }
  return median(times)
}

/** Mean time to compute the next and the previous frame, at varying distances from a saved engine snapshot. */
function measureFrameSeconds(): { forwards: number; backwards: number } {
  const frameTimes = Array.from({ length: FRAME_COUNT }, (_, i) => STEADY_STATE_AT + i * FRAME_INTERVAL)
  const openRecordedRunAt = (at: number) => {
    const run = openRun(etcd, busyScenario)
    frameAt(run, frameTimes[FRAME_COUNT - 1])
    frameAt(run, at)
    return run
  }
  const forwards = medianSeconds(() => {
    const run = openRecordedRunAt(frameTimes[0])
    return () => {
      for (const at of frameTimes) frameAt(run, at)
    }
  })
  const backwards = medianSeconds(() => {
    const run = openRecordedRunAt(frameTimes[FRAME_COUNT - 1])
    return () => {
      for (const at of frameTimes.toReversed()) frameAt(run, at)
    }
  })
  return { forwards: forwards / FRAME_COUNT, backwards: backwards / FRAME_COUNT }
}
