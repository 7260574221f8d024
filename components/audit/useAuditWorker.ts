/** The audit task in progress, or why the last one failed. A new task cancels the one in progress. */
import { onScopeDispose, ref } from 'vue'
import { createWorkerClient, type InputOf } from '../../core/worker-calls.ts'
import type { TaskName, TaskResult, tasks } from './tasks.ts'

export function useAuditWorker() {
  const worker = createWorkerClient<typeof tasks>(
    () => new Worker(new URL('./audit-worker.ts', import.meta.url), { type: 'module' }),
    'Le calcul a échoué. Rechargez la page.',
  )
  const progress = ref<{ task: TaskName; percent: number } | null>(null)
  const error = ref('')
  const isCancelled = ref(false)

  function finish(errorMessage = ''): void {
    progress.value = null
    error.value = errorMessage
  }

  /** Resolves to null if the task fails or is cancelled. */
  async function run<N extends TaskName>(task: N, input: InputOf<(typeof tasks)[N]>): Promise<TaskResult<N> | null> {
    const showPercent = (percent: number) => (progress.value = { task, percent })
    showPercent(0)
    error.value = ''
    isCancelled.value = false
    try {
      const result = await worker.call(task, input, showPercent)
      if (result !== null) finish()
      return result
    } catch (reason) {
      finish((reason as Error).message)
      return null
    }
  }

  function cancel(): void {
    worker.stop()
    finish('Calcul annulé.')
    isCancelled.value = true
  }

  /** Removes the message of the last task, and lets the one in progress go on. */
  function dismiss(): void {
    error.value = ''
  }

  onScopeDispose(worker.stop)
  return { progress, error, isCancelled, run, cancel, dismiss }
}

export type AuditWorker = ReturnType<typeof useAuditWorker>
