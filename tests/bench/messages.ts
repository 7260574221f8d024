/**
 * Simulation throughput of five members under traffic. Each sample is one virtual minute on a new cluster, setup
 * excluded. `exact` only simulates; `checked` also saves snapshots and checks every invariant after each event.
 *
 * `node tests/bench/messages.ts [exact|checked] [samples]` prints `{ events, seconds }`; events are delivered messages.
 */
import process from 'node:process'
import { runChecked, createMonitor } from '../../sim/check/properties.ts'
import { handledCount } from '../../sim/kernel/queue.ts'
import { SECOND, type Micros } from '../../sim/kernel/time.ts'
import { saveKeyframe, type Engine, type Keyframe } from '../../sim/kernel/world.ts'
import type { EtcdState } from '../../sim/worlds/etcd/state.ts'
import { nextKeyframeDue } from '../../sim/run/keyframes.ts'
import { threadSeconds } from './clock.ts'
import { busyCluster, runAndCountMessages, createSteadyEngine } from './cluster.ts'

const SAMPLE_DURATION = 60 * SECOND
const IS_CHECKED = process.argv[2] === 'checked'
/** An equal number of warm-up samples comes first. `--trace-opt` shows that the JIT needs about twenty. */
const SAMPLE_COUNT = Number(process.argv[3] ?? (IS_CHECKED ? 30 : 60))

function runCheckedAndCountMessages(engine: Engine<EtcdState>, duration: Micros): number {
  const { kernel, state } = engine
  const monitor = createMonitor(engine.world)
  const before = state.deliveredMessageCount
  const end = kernel.now + duration
  const keyframes: Keyframe[] = []
  let nextKeyframeEventCount = 0
  while (kernel.now < end) {
    const [violation] = runChecked(engine, Math.min(end, kernel.now + SECOND / 10), monitor).violations
    if (violation) throw new Error(violation.sentence)
    if (handledCount(kernel.queue) < nextKeyframeEventCount) continue
    // A keyframe is an engine snapshot, which playback saves regularly in order to seek.
    keyframes.push(saveKeyframe(engine))
    nextKeyframeEventCount = nextKeyframeDue(handledCount(kernel.queue))
  }
  return state.deliveredMessageCount - before
}

const runSample = IS_CHECKED ? runCheckedAndCountMessages : runAndCountMessages
let messages = 0
let seconds = 0
for (let i = -SAMPLE_COUNT; i < SAMPLE_COUNT; i++) {
  const engine = createSteadyEngine(busyCluster)
  const start = threadSeconds()
  const delivered = runSample(engine, SAMPLE_DURATION)
  if (i < 0) continue
  seconds += threadSeconds() - start
  messages += delivered
}
console.log(JSON.stringify({ events: messages, seconds }))
