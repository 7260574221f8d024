/**
 * Makes a script that fails to load wait for the network, then load again, so that no component handles that error.
 * Where that cannot work, the page needs a reload (`reload.ts`).
 */
import { computed, ref } from 'vue'
import { promiseTimeout } from '@vueuse/core'
import { isLoadFailure } from '../../core/load-recovery.ts'
import { RETRY_DELAY_MS, download, entryScript, probeSite, urlOf } from './site.ts'

/** `waiting` for the server; `stuck` although it answers; or the site was `replaced`. */
export type LoadProblem = 'waiting' | 'stuck' | 'replaced'

/** A file that a working site lacks is asked for less and less often, down to this. */
const MAX_RETRY_DELAY_MS = 60_000

const waitingCount = ref(0)
const lastingProblem = ref<'stuck' | 'replaced' | null>(null)
/** Null when all is well. */
export const loadProblem = computed<LoadProblem | null>(() =>
  waitingCount.value > 0 ? 'waiting' : lastingProblem.value,
)
/** Whether the server has failed to answer this page. */
export const hadOutage = ref(false)

let pendingProbe: Promise<boolean> | undefined

export function installLoadRecovery(): void {
  if (!entryScript()) return
  globalThis.loadRecovery = { retry, waitForSite }
  document.addEventListener('error', event => void retryImage(event.target), { capture: true })
}

async function retryImage(image: EventTarget | null): Promise<void> {
  if (!(image instanceof HTMLImageElement) || !image.src.startsWith(location.origin)) return
  if (await waitForSite()) image.setAttribute('src', image.src)
}

async function retry<T>(load: () => Promise<T>, files: readonly string[] = []): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await load()
    } catch (error) {
      if (!isLoadFailure(String(error))) throw error
      // Vite lists no file for a script without dependencies, but most browsers name it.
      const hasWaited = await waitForFiles([...files, ...(/https?:\S+/.exec(String(error)) ?? [])])
      // Some browsers remember a failed import until the page is reloaded.
      if (attempt > 1 && !hasWaited) {
        lastingProblem.value ??= 'stuck'
        return new Promise(() => {})
      }
    }
  }
}

/** Resolves to whether it had to wait. */
async function waitForFiles(files: readonly string[]): Promise<boolean> {
  for (let round = 0; ; round++) {
    const hasWaited = await waitForSite()
    if (lastingProblem.value === 'replaced') return false
    const bodies = await Promise.all(files.map(file => download(urlOf(file))))
    if (!bodies.includes(null)) return hasWaited || round > 0
    await whileWaiting(promiseTimeout(Math.min(RETRY_DELAY_MS * 1.5 ** round, MAX_RETRY_DELAY_MS)))
  }
}

/** All the loads that have failed share one probe. */
function waitForSite(): Promise<boolean> {
  return (pendingProbe ??= whileWaiting(probeUntilReachable()).finally(() => (pendingProbe = undefined)))
}

async function probeUntilReachable(): Promise<boolean> {
  for (let hasWaited = false; ; hasWaited = true) {
    const status = await probeSite()
    if (status === 'replaced') lastingProblem.value = status
    if (status !== 'unreachable') return hasWaited
    hadOutage.value = true
    await promiseTimeout(RETRY_DELAY_MS)
  }
}

function whileWaiting<T>(work: Promise<T>): Promise<T> {
  waitingCount.value++
  return work.finally(() => waitingCount.value--)
}
