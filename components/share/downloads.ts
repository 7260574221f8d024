/** The files that can be downloaded for a run. */
import type { Clip } from '../../composables/share/clip.ts'
import type { Frame } from '../../sim/run/run.ts'
import type { Verdict } from '../stage/renderer.ts'
import type { Video } from './encoding.ts'

export interface ImageContent {
  readonly summary?: string
  /** A verdict is the cluster's one-line status. */
  readonly sides: readonly { readonly label?: string; readonly frame: Frame; readonly verdict?: Verdict }[]
}

export interface Downloads {
  /** File name without the extension. */
  readonly name: string
  readonly picture?: () => Promise<string>
  readonly video?: VideoSource
  readonly trace?: () => Promise<string>
}

export interface VideoSource {
  /** The part that was just played. */
  readonly defaultClip: Clip
  /** End of the recorded part of the run, µs. */
  readonly end: number
  readonly durationMsOf: (clip: Clip) => number
  readonly fileNameOf: (clip: Clip) => string
  readonly createVideo: (clip: Clip) => Promise<Video & { readonly close: () => void }>
}

export type FileFormat = 'svg' | 'png' | 'trace'

export function availableFormats({ picture, trace }: Downloads): FileFormat[] {
  return [...(picture ? (['svg', 'png'] as const) : []), ...(trace ? (['trace'] as const) : [])]
}

export async function createFile(
  { name, picture, trace }: Downloads,
  format: FileFormat,
): Promise<{ name: string; content: Blob }> {
  if (format === 'svg' && picture)
    return { name: `${name}.svg`, content: new Blob([await picture()], { type: 'image/svg+xml' }) }
  if (format === 'trace' && trace)
    return { name: `${name}.trace.json`, content: new Blob([await trace()], { type: 'application/json' }) }
  if (format === 'png' && picture) {
    const { pngOf } = await import('./raster.ts')
    return { name: `${name}.png`, content: await pngOf(await picture()) }
  }
  throw new Error(`invariant downloads/offered: « ${format} » is not offered`)
}
