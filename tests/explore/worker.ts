/** A thread of `npm run explore`. It takes the next unexplored start until none is left, and posts each report. */
import process from 'node:process'
import { parentPort, workerData } from 'node:worker_threads'
import vue from '@vitejs/plugin-vue'
import { createServer } from 'vite'
import type { Scenario } from '../../sim/run/scenario.ts'
import { exploreEachFailure } from '../support/explore/each-failure.ts'
import { exploreAll, exploreAtRandom, loadStart } from '../support/explore/explore.ts'
import { exploreAdvice } from '../support/explore/follow-advice.ts'
import { explorePairs } from '../support/explore/follow-pairs.ts'
import { readCards } from '../support/explore/read-cards.ts'
import { createReport } from '../support/explore/report.ts'
import { exploreShortFailures } from '../support/explore/short-failures.ts'
import type { Report } from '../support/explore/types.ts'
import { withoutSlidev } from '../support/slidev-alias.ts'
import { ROOT } from '../../scripts/deck/deck.ts'

export interface Work {
  /** Single failures are played from each, and sequences of them only with `hasSequences`. */
  readonly starts: readonly { readonly scenario: Scenario; readonly cue: number; readonly hasSequences: boolean }[]
  /** Shared by the threads: the index of the next start. */
  readonly next: Int32Array
  readonly maxActions?: number
  /** Only follows the card's advice, and does so after pairs of failures from every start. */
  readonly isAdviceOnly: boolean
}

export interface Result {
  readonly index: number
  readonly report: Report
  readonly cpuSeconds: number
}

const { starts, next, maxActions, isAdviceOnly } = workerData as Work
const server = await createServer({
  root: ROOT,
  configFile: false,
  plugins: [vue()],
  resolve: withoutSlidev,
  optimizeDeps: { noDiscovery: true },
  server: { middlewareMode: true, ws: false, watch: null },
})
const { loadRenderer } = await server.ssrLoadModule('/components/player/worlds.ts')
for (let index: number; (index = Atomics.add(next, 0, 1)) < starts.length;) {
  const start = await loadStart(starts[index].scenario, starts[index].cue, loadRenderer)
  const [report, usageBefore] = [createReport(), process.threadCpuUsage()]
  const seeds = Array.from({ length: start.exploration.randomSequences }, (_, i) => i + 1)
  await exploreAdvice(start, report, readCards)
  if (maxActions !== 1 && (isAdviceOnly || start.cue === 0)) await explorePairs(start, report, readCards)
  if (!isAdviceOnly) await exploreEachFailure(start, report)
  if (!isAdviceOnly && starts[index].hasSequences) {
    await exploreAll(start, report, maxActions)
    await exploreAtRandom(start, report, seeds)
    if (start.cue === 0) await exploreShortFailures(start, report)
  }
  const { user, system } = process.threadCpuUsage(usageBefore)
  parentPort!.postMessage({ index, report, cpuSeconds: (user + system) / 1e6 } satisfies Result)
}
await server.close()
