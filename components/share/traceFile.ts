/**
 * Imports a trace file: validates it, replays it and compares the result. The lab page shows the replayed run and never
 * trusts the events listed in the file.
 */
import {
  decodeText,
  playedScenario,
  readTrace,
  validateFileSize,
  verifyTrace,
  type SharedRun,
} from '../../sim/ui/formats.ts'
import { recordInSlices } from '../player/playback/recording.ts'
import { loadWorldOf, runOf } from '../player/playback/runs.ts'
import { catalogue } from '../player/playback/scenario-lookup.ts'

export type TraceImport =
  /** `notice` is a sentence to show, or null. */
  | { readonly ok: true; readonly run: SharedRun; readonly notice: string | null }
  | { readonly ok: false; readonly error: string }

/** Replays a trace file. Rejects only if the file is unreadable or the signal is aborted. */
export async function importTrace(
  file: Blob & { readonly name?: string },
  signal: AbortSignal,
  onProgress: (fraction: number) => void,
): Promise<TraceImport> {
  const sizeError = validateFileSize(file.size)
  if (sizeError) return { ok: false, error: `Cette trace ne se lit pas : ${sizeError}.` }
  const trace = await readTrace(decodeText(new Uint8Array(await file.arrayBuffer())), findInCatalogue, file.name)
  if (!trace.ok) return trace
  const { run } = trace
  try {
    await loadWorldOf(run.scenario)
    // Go through the cache, so the lab reuses this recording.
    const replayed = runOf(playedScenario(run), run.log)
    await recordInSlices(replayed, [run.at, 'end'], { signal, onProgress })
    const notice = verifyTrace(trace, replayed)
    return { ok: true, run, notice: notice ?? trace.notice }
  } catch (error) {
    if (signal.aborted) throw error
    return { ok: false, error: (error as Error).message }
  }
}

function findInCatalogue(id: string) {
  return catalogue.find(scenario => scenario.id === id)
}
