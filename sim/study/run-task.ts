/**
 * Runs the batch simulations behind the deck's charts inside a worker, and yields their deterministic results a few at
 * a time.
 */
import { sampleFailover } from '../worlds/etcd/recorded/failover.ts'
import type { Failover } from './failovers.ts'
import type { TaskResult, Task, TaskKind } from './task.ts'
import { measureTimings } from './timings.ts'
import { measureWitness } from './witness.ts'

/** Simulations per progress message, which is a few tens of milliseconds of work. */
const BATCH_SIZE = 50

function* seedBatches(runs: number): Generator<readonly number[], void> {
  for (let seed = 1; seed <= runs; seed += BATCH_SIZE)
    yield Array.from({ length: Math.min(BATCH_SIZE, runs - seed + 1) }, (_, i) => seed + i)
}

export function* runTask(task: Task): Generator<readonly TaskResult<TaskKind>[], void> {
  switch (task.kind) {
    case 'failovers':
      for (const seeds of seedBatches(task.runs)) {
        yield seeds.map((seed): Failover => {
          const { electedMs, campaigns } = sampleFailover(seed, task.preVote)
          return { electedMs, campaigns }
        })
      }
      return
    case 'timings':
      yield [measureTimings(task)]
      return
    case 'witness':
      yield [measureWitness(task)]
  }
}
