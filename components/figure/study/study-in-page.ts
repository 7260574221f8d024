/** Runs a study without a worker, one batch per task. */
import { promiseTimeout } from '@vueuse/core'
import { runTask, type Task, type TaskKind, type TaskResult } from '../../../sim/ui/study.ts'

export async function studyInPage(
  task: Task,
  onResults: (results: readonly TaskResult<TaskKind>[]) => void,
  signal: AbortSignal,
): Promise<void> {
  for (const results of runTask(task)) {
    if (signal.aborted) return
    onResults(results)
    await promiseTimeout(0)
  }
}
