/**
 * Measures how much the machine's load holds up a cluster. A late timer is not enough to go by: Linux wakes an idle
 * process on time while a broker's threads queue for a CPU. So this reads their waits in /proc (sched-stats.rst).
 */
import { readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'
import type { Host } from '../hosts/host.ts'

const SAMPLE_MS = 1_000
/** A broker cut off from its controller spins, and always wants a CPU. Only the wait for this much work counts. */
const WORK_MS = 100

export interface Delay {
  /** Unix time, ms. */
  readonly at: number
  readonly ms: number
  readonly cause: string
}

/** A thread's time on a CPU, and queuing for one. */
export interface ThreadTimes {
  readonly ranMs: number
  readonly waitedMs: number
}

/** Adds each second's delays to `delays`. Returns the function that stops watching. */
export function watchLoad(hosts: readonly Host[], delays: Delay[]): () => void {
  let [before, sampledAt] = [readThreads(hosts), Date.now()]
  if (before.every(threads => threads.size === 0)) throw new Error('Cannot read the servers’ schedstat in /proc.')
  const timer = setInterval(() => {
    const at = Date.now()
    delays.push({ at, ms: at - sampledAt - SAMPLE_MS, cause: 'a timer was late by' })
    const after = readThreads(hosts)
    for (const [i, { name }] of hosts.entries())
      delays.push({ at, ms: waitBetween(before[i], after[i]), cause: `the threads of ${name} queued for` })
    before = after
    sampledAt = at
  }, SAMPLE_MS)
  return () => clearInterval(timer)
}

/** The waits add up, in ms, because a request goes through several threads. The keys are thread ids. */
export function waitBetween(before: Map<string, ThreadTimes>, after: Map<string, ThreadTimes>): number {
  let sum = 0
  for (const [id, { ranMs, waitedMs }] of after) {
    const last = before.get(id) ?? { ranMs: 0, waitedMs: 0 }
    sum += ((waitedMs - last.waitedMs) * WORK_MS) / Math.max(WORK_MS, ranMs - last.ranMs)
  }
  return sum
}

/** By host, the threads of the processes whose root folder is that host's. */
function readThreads(hosts: readonly Host[]): Map<string, ThreadTimes>[] {
  const roots = hosts.map(host => realpathSync(host.path('.')))
  const threads = hosts.map(() => new Map<string, ThreadTimes>())
  for (const pid of readdirSync('/proc')) {
    const host = roots.indexOf(unlessEnded(() => readlinkSync(`/proc/${pid}/root`)) ?? '')
    for (const id of (host >= 0 && unlessEnded(() => readdirSync(`/proc/${pid}/task`))) || []) {
      const nanos = unlessEnded(() => readFileSync(`/proc/${pid}/task/${id}/schedstat`, 'utf8'))?.split(' ')
      if (nanos) threads[host].set(id, { ranMs: Number(nanos[0]) / 1e6, waitedMs: Number(nanos[1]) / 1e6 })
    }
  }
  return threads
}

function unlessEnded<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
