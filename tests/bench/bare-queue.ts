/**
 * Benchmark baseline: an event queue of 64 objects, where each event pops the earliest and pushes it back without
 * allocating. Do not change the loop, or results will not be comparable across versions.
 *
 * It runs in its own process, for a clean JIT and heap: `node tests/bench/bare-queue.ts` prints `{ events, seconds }`.
 */
import TinyQueue from 'tinyqueue'
import { threadSeconds } from './clock.ts'

const QUEUE_SIZE = 64
const WARM_UP_EVENTS = 1_000_000
const MEASURED_EVENTS = 8_000_000

let seed = 12_345
/** 0 to 65,535 (Numerical Recipes' linear congruential generator, its middle bits). */
function randomDelay(): number {
  seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) | 0
  return (seed >>> 8) & 0xffff
}

const queue = new TinyQueue<{ at: number; kind: number }>([], (a, b) => a.at - b.at)
for (let i = 0; i < QUEUE_SIZE; i++) queue.push({ at: randomDelay(), kind: i })

function processEvents(events: number): void {
  for (let i = 0; i < events; i++) {
    const event = queue.pop()!
    event.at += randomDelay()
    queue.push(event)
  }
}

processEvents(WARM_UP_EVENTS)
const start = threadSeconds()
processEvents(MEASURED_EVENTS)
console.log(JSON.stringify({ events: MEASURED_EVENTS, seconds: threadSeconds() - start }))
