/**
 * Measures how the cost of a message grows with the cluster (3 or 51 members) or the log (0 or 10⁵ entries). The two
 * sizes alternate in one process, so that noise affects both.
 *
 * `node tests/bench/scale.ts members|log` prints a `[small, large]` pair of µs per message for each round.
 */
import process from 'node:process'
import { SECOND, type Micros } from '../../sim/kernel/time.ts'
import { restoreKeyframe, saveKeyframe, type Engine } from '../../sim/kernel/world.ts'
import type { EtcdState } from '../../sim/worlds/etcd/state.ts'
import { etcd } from '../../sim/worlds/etcd/world.ts'
import { clusterOf, runAndCountMessages, createSteadyEngine } from './cluster.ts'

const ROUNDS = 9
const WARM_UP_ROUNDS = 4
/** A thousand writes a second: a log of 10⁵ entries within two minutes. */
const WRITE_INTERVAL = SECOND / 1000
const LARGE_LOG_ENTRIES = 100_000

type EngineFactory = () => Engine<EtcdState>

function factoryFromCurrentState(engine: Engine<EtcdState>): EngineFactory {
  const keyframe = saveKeyframe(engine)
  return () => restoreKeyframe(etcd, keyframe) as Engine<EtcdState>
}

function measureMicrosPerMessage(createEngine: EngineFactory, duration: Micros): number {
  const engine = createEngine()
  const start = performance.now()
  const messages = runAndCountMessages(engine, duration)
  return ((performance.now() - start) * 1000) / messages
}

/** Alternates the two sizes. The durations should give similar message counts. */
function measureAlternately(
  small: EngineFactory,
  smallDuration: Micros,
  large: EngineFactory,
  largeDuration: Micros,
): [number, number][] {
  const rounds: [number, number][] = []
  for (let i = -WARM_UP_ROUNDS; i < ROUNDS; i++) {
    const round: [number, number] = [
      measureMicrosPerMessage(small, smallDuration),
      measureMicrosPerMessage(large, largeDuration),
    ]
    if (i >= 0) rounds.push(round)
  }
  return rounds
}

function measureClusterSizes(): [number, number][] {
  const [small, large] = [3, 51].map(size => factoryFromCurrentState(createSteadyEngine(clusterOf(size, SECOND / 20))))
  return measureAlternately(small, 500 * SECOND, large, 20 * SECOND)
}

function measureLogSizes(): [number, number][] {
  const engine = createSteadyEngine(clusterOf(5, WRITE_INTERVAL))
  const small = factoryFromCurrentState(engine)
  runAndCountMessages(engine, LARGE_LOG_ENTRIES * WRITE_INTERVAL)
  return measureAlternately(small, 5 * SECOND, factoryFromCurrentState(engine), 5 * SECOND)
}

const MEASURE_BY_DIMENSION: Record<string, () => [number, number][]> = {
  members: measureClusterSizes,
  log: measureLogSizes,
}
const measure = MEASURE_BY_DIMENSION[process.argv[2]]
if (!measure) throw new Error('members or log?')
console.log(JSON.stringify(measure()))
