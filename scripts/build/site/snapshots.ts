/**
 * Gets the HTML of the player's slides and of the lab by running the built scripts on an emulated DOM, in a thread.
 * Vue's server renderer would not do: a slide needs Slidev's client, and a run starts once it is mounted.
 */
import { Worker } from 'node:worker_threads'
import type { Rolldown } from 'vite'
import { chunksWith, ENTRY_MODULE, withDependencies } from '../talk-files.ts'
import type { Page } from './pages.ts'

/** Without a new snapshot for this long, the thread is ended. */
const STALL_SECONDS = 30
/** Once failures have cost this much, the remaining pages go without. A new thread takes a few seconds to start. */
const [MAX_LOST_SECONDS, RESTART_SECONDS] = [60, 3]

export interface SnapshotRequest {
  base: string
  entry: string
  /** The code of each script, by its file name. */
  scripts: Record<string, string>
  /** Slide numbers, or `labo`. */
  pages: string[]
}

/** A page as it first shows on one kind of screen. */
export interface Snapshot {
  media: string
  html: string
  /** The player's `data-replay`; empty in the lab. */
  layout: string
}

/** By slide number, or `labo`. The first snapshot whose `media` matches applies. A page that failed has no entry. */
export type Snapshots = Partial<Record<string, Snapshot[]>>

/** Leaves out the scripts that hold unknown code, and the pages that need one. */
export function requestFor(pages: Page[], bundle: Rolldown.OutputBundle, isKnown: (id: string) => boolean) {
  const chunks = Object.values(bundle).filter(file => file.type === 'chunk')
  const known = chunks.filter(({ moduleIds }) => moduleIds.every(isKnown))
  const scripts = Object.fromEntries(known.map(({ fileName, code }) => [fileName, code]))
  const needsKnownCode = (page: Page) => modulesOf(page, bundle).every(isKnown)
  const names = new Set(pages.filter(needsKnownCode).flatMap(({ snapshot }) => snapshot ?? []))
  // The lab comes last, since the thread waits for the player only when it starts.
  if (names.delete('labo')) names.add('labo')
  return { entry: chunksWith([ENTRY_MODULE], bundle)[0].fileName, scripts, pages: [...names] }
}

/** All those in the scripts that a page needs. */
export function modulesOf({ needs }: Page, bundle: Rolldown.OutputBundle): string[] {
  const needed = chunksWith([ENTRY_MODULE, ...Object.values({ ...needs }).flat()], bundle)
  return withDependencies(needed, bundle).flatMap(({ moduleIds }) => moduleIds)
}

/** After a failure, a new thread goes on with the next page. */
export async function takeSnapshots(request: SnapshotRequest, onFailure: (page: string, cause: string) => void) {
  const snapshots: Snapshots = {}
  const pages = [...request.pages]
  for (let lostSeconds = 0; pages.length > 0 && lostSeconds < MAX_LOST_SECONDS;) {
    // With Node's default, the thread spends a seventh of its time collecting garbage.
    const options = { workerData: { ...request, pages }, resourceLimits: { maxYoungGenerationSizeMb: 192 } }
    // With our environment, Node's compile cache would keep the scripts of every build.
    const thread = new Worker(new URL('./snapshot-thread.ts', import.meta.url), { ...options, env: {} })
    // Counted in ticks, so that the time during which a laptop sleeps is left out.
    let idleSeconds = 0
    const timer = setInterval(() => {
      idleSeconds++
      if (idleSeconds === STALL_SECONDS) void thread.terminate()
    }, 1000)
    let cause = 'la page ne répond plus'
    thread.on('error', error => {
      cause = String(error)
    })
    thread.on('message', (message: Snapshot[] | string) => {
      if (typeof message === 'string') {
        cause = message
        return
      }
      snapshots[pages.shift()!] = message
      idleSeconds = 0
    })
    await new Promise(resolve => thread.on('exit', resolve))
    clearInterval(timer)
    if (pages.length > 0) onFailure(pages.shift()!, cause.split('\n')[0])
    lostSeconds += idleSeconds + RESTART_SECONDS
  }
  for (const page of pages) onFailure(page, 'trop d’échecs avant cette page')
  return snapshots
}
