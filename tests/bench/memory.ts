/**
 * Measures the memory (heap and array buffers, after garbage collection) of a run, which is a simulation with the
 * history needed to seek through it. The baseline is its engine: the same simulation without that history.
 *
 * Usage: `node --expose-gc tests/bench/memory.ts MODE`
 * - `run`, `long`: bytes and seek time of a run of 30 seconds, or of ten minutes
 * - `hour`: bytes added per request over an hour
 * - `calm`: bytes added per heartbeat message in an idle cluster, which has no client
 */
import process from 'node:process'
import { getHeapSpaceStatistics } from 'node:v8'
import { createEngine, runUntil } from '../../sim/kernel/world.ts'
import { SECOND } from '../../sim/kernel/time.ts'
import { etcd } from '../../sim/worlds/etcd/world.ts'
import type { EtcdDescription } from '../../sim/worlds/etcd/description.ts'
import type { EtcdState } from '../../sim/worlds/etcd/state.ts'
import { JOURNAL_LIMIT, journalOf } from '../../sim/run/journal.ts'
import { frameAt, openRun, recordTo, type Run } from '../../sim/run/run.ts'
import { busyCluster, busyScenario, idleCluster } from './cluster.ts'
import { median } from './figures.ts'

const collectGarbage = (globalThis as { gc?: () => void }).gc
if (!collectGarbage) throw new Error('run with --expose-gc')

/** V8's code spaces are excluded: their size depends on the timing of the compiler thread. */
const CODE_SPACE_NAME = /^(code|trusted|shared_trusted)_/

function usedBytes(): number {
  for (let i = 0; i < 4; i++) collectGarbage!()
  const dataSpaces = getHeapSpaceStatistics().filter(space => !CODE_SPACE_NAME.test(space.space_name))
  return dataSpaces.reduce((sum, space) => sum + space.space_used_size, process.memoryUsage().arrayBuffers)
}

/** Bytes retained by the result of `create`. Warm it up first, or V8's type feedback is counted. */
function measureRetained<T>(create: () => T): { bytes: number; value: T } {
  const before = usedBytes()
  const value = create()
  return { bytes: usedBytes() - before, value }
}

const engineFactory = (description: EtcdDescription, until: number) => () => {
  const engine = createEngine(etcd, description, { seed: 1 })
  runUntil(engine, until)
  return engine
}

/** Deterministic times spread over a run, in µs. The large multiplier makes successive times land far apart. */
const scatteredTimes = (count: number, until: number) =>
  Array.from({ length: count }, (_, i) => (i * 7_919_777_777) % until)

function createRunWithFullCaches(until: number): Run {
  const run = openRun(etcd, busyScenario)
  recordTo(run, until)
  for (const at of scatteredTimes(40, until)) journalOf(run, frameAt(run, at).rows, JOURNAL_LIMIT)
  return run
}

function medianSeekMs(run: Run, until: number): number {
  return median(
    scatteredTimes(200, until).map(at => {
      const start = performance.now()
      frameAt(run, at)
      return performance.now() - start
    }),
  )
}

const playedRunFactory = (description: EtcdDescription, until: number) => () => {
  const run = openRun(etcd, { ...busyScenario, description })
  playForward(run, 0, until)
  return run
}

function playForward(run: Run, from: number, until: number): void {
  for (let at = from; at <= until; at += SECOND) frameAt(run, at)
}

const HOUR = 3_600 * SECOND
/** Ten heartbeats to each of four followers, and their responses. */
const HEARTBEAT_MESSAGES_PER_SECOND = 10 * 4 * 2
const requestCountOf = (run: Run) => (run.recorder.state as EtcdState).requests.length

function measureRun(until: number): object {
  for (let i = 0; i < 2; i++) medianSeekMs(createRunWithFullCaches(until), until)
  const { bytes, value } = measureRetained(() => createRunWithFullCaches(until))
  return {
    bytes,
    engineBytes: measureRetained(engineFactory(busyCluster, until)).bytes,
    seekMs: medianSeekMs(value, until),
    // Keyframes are the engine snapshots that a run keeps for seeking.
    keyframes: value.keyframes.length,
  }
}

/** Compares 10 and 60 minutes, when the WAL has the same length: snapshots truncate it every 10,000 entries. */
function measureHour(): object {
  const tenMinutes = 10 * 60 * SECOND
  for (let i = 0; i < 2; i++) playedRunFactory(busyCluster, tenMinutes)()
  const [afterTenMinutes, afterOneHour] = [
    measureRetained(playedRunFactory(busyCluster, tenMinutes)),
    measureRetained(playedRunFactory(busyCluster, HOUR)),
  ]
  const addedRequests = requestCountOf(afterOneHour.value) - requestCountOf(afterTenMinutes.value)
  const addedEngineBytes =
    measureRetained(engineFactory(busyCluster, HOUR)).bytes -
    measureRetained(engineFactory(busyCluster, tenMinutes)).bytes
  return {
    requests: addedRequests,
    perRequest: (afterOneHour.bytes - afterTenMinutes.bytes) / addedRequests,
    enginePerRequest: addedEngineBytes / addedRequests,
  }
}

/** Growth of an idle cluster between its third and sixth hours. */
function measureIdle(): object {
  const run = playedRunFactory(idleCluster, 3 * HOUR)()
  const before = usedBytes()
  playForward(run, 3 * HOUR, 6 * HOUR)
  return { perHeartbeat: (usedBytes() - before) / (((3 * HOUR) / SECOND) * HEARTBEAT_MESSAGES_PER_SECOND) }
}

const MEASURE_BY_MODE: Record<string, () => object> = {
  run: () => measureRun(30 * SECOND),
  long: () => measureRun(600 * SECOND),
  hour: measureHour,
  calm: measureIdle,
}
const measure = MEASURE_BY_MODE[process.argv[2]]
if (!measure) throw new Error('run, long, hour or calm?')
console.log(JSON.stringify(measure()))
