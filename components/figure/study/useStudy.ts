/**
 * Runs a study (statistics over many simulations) in a Web Worker, so the slide stays responsive. Studies are cached
 * per browser window and shared by the slide, its preview and the booklet. They are seeded, so all windows agree.
 */
import { computed, ref, shallowRef, type ComputedRef, type Ref, type ShallowRef } from 'vue'
import { createWorkerClient } from '../../../core/worker-calls.ts'
import { resultCount, type Task, type TaskKind, type TaskResult } from '../../../sim/ui/study.ts'
import { isTalkLoaded } from '../../loading/preload.ts'
import type { StudyTasks } from './study-worker.ts'

export interface Study<K extends TaskKind> {
  readonly results: Readonly<ShallowRef<readonly TaskResult<K>[]>>
  readonly state: Readonly<Ref<'idle' | 'running' | 'stopped' | 'done' | 'failed'>>
  /** From 0 to 1. */
  readonly progress: ComputedRef<number>
  /** Starts from scratch. Does nothing if the study is running or done. */
  readonly start: () => void
  readonly stop: () => void
}

const studyByTask = new Map<string, Study<TaskKind>>()

export function useStudy<K extends TaskKind>(task: Task<K>): Study<K> {
  const key = JSON.stringify(task)
  const study = studyByTask.get(key) ?? openStudy(task as Task)
  studyByTask.set(key, study)
  return study as unknown as Study<K>
}

function openStudy(task: Task): Study<TaskKind> {
  const results = shallowRef<readonly TaskResult<TaskKind>[]>([])
  const state = ref<Study<TaskKind>['state']['value']>('idle')
  const expectedResultCount = resultCount(task)
  const worker = createWorkerClient<StudyTasks>(
    () => new Worker(new URL('./study-worker.ts', import.meta.url), { type: 'module' }),
  )
  let inPage: AbortController | undefined

  function finish(finalState: 'stopped' | 'done' | 'failed'): void {
    worker.stop()
    inPage?.abort()
    state.value = finalState
  }

  function addResults(batch: readonly TaskResult<TaskKind>[]): void {
    results.value = [...results.value, ...batch]
    if (results.value.length >= expectedResultCount) finish('done')
  }

  function start(): void {
    if (state.value === 'running' || state.value === 'done') return
    results.value = []
    state.value = 'running'
    // Starting a worker needs the server, which a speaker's window may have lost.
    const running = isTalkLoaded.value ? runInPage() : worker.call('study', task, addResults)
    running.catch(() => finish('failed'))
  }

  async function runInPage(): Promise<void> {
    const { signal } = (inPage = new AbortController())
    const { studyInPage } = await import('./study-in-page.ts')
    await studyInPage(task, addResults, signal)
  }

  return {
    results,
    state,
    start,
    progress: computed(() => results.value.length / expectedResultCount),
    stop: () => {
      if (state.value === 'running') finish('stopped')
    },
  }
}
