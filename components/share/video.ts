/**
 * Encodes a video as MP4 or WebM, depending on the browser, with GIF as the fallback. Frames are encoded as fast as
 * they can be drawn, not in real time.
 */
import { encodeGif } from './gif.ts'
import type { Video, EncodeOptions } from './encoding.ts'

export interface VideoFile {
  readonly extension: 'mp4' | 'webm' | 'gif'
  readonly content: Blob
}

/** px */
export const WIDTH = 1280
export const HEIGHT = 720
const FPS = 25
/** Approximate rates for a busy run. A mostly static run takes about half. */
const BYTES_PER_SECOND = { video: 100_000, gif: 150_000 }

/** WebCodecs needs a secure context and Chrome or Edge 94, Safari 16.4, or desktop Firefox 130. */
export const hasVideoEncoder = (): boolean => typeof VideoEncoder !== 'undefined'

export function estimateBytes(durationMs: number): number {
  return (durationMs / 1_000) * BYTES_PER_SECOND[hasVideoEncoder() ? 'video' : 'gif']
}

/** Encodes in the best format that works. Rejects with an AbortError if the signal is aborted. */
export async function exportVideo(video: Video, options: EncodeOptions): Promise<VideoFile> {
  try {
    const file = hasVideoEncoder() ? await encodeWithWebCodecs(video, options) : null
    if (file) return file
  } catch {
    // An encoder can advertise a codec and then fail. A drawing error recurs below and is reported from there.
    options.signal.throwIfAborted()
  }
  return { extension: 'gif', content: await encodeGif(video, options) }
}

/** Returns null if the browser supports none of the codecs. */
async function encodeWithWebCodecs(video: Video, { signal, onProgress }: EncodeOptions): Promise<VideoFile | null> {
  const {
    BufferTarget,
    CanvasSource,
    getFirstEncodableVideoCodec,
    Mp4OutputFormat,
    Output,
    Quality,
    WebMOutputFormat,
  } = await import('mediabunny')
  const quality = new Quality('high')
  // Prefer H.264, which plays everywhere.
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width: WIDTH, height: HEIGHT, quality })
  if (codec === null) return null
  const extension = codec === 'avc' ? 'mp4' : 'webm'
  const canvas = Object.assign(document.createElement('canvas'), { width: WIDTH, height: HEIGHT })
  const context = canvas.getContext('2d', { alpha: false }) as CanvasRenderingContext2D
  const target = new BufferTarget()
  const output = new Output({
    format: extension === 'mp4' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat(),
    target,
  })
  const source = new CanvasSource(canvas, { codec, quality })
  output.addVideoTrack(source, { frameRate: FPS })
  output.setMetadataTags({ title: video.title })
  try {
    await output.start()
    const frameCount = Math.max(1, Math.round((video.durationMs * FPS) / 1_000))
    for (let i = 0; i < frameCount; i++) {
      signal.throwIfAborted()
      await video.drawAt((i * 1_000) / FPS, context)
      await source.add(i / FPS, 1 / FPS)
      onProgress(i / frameCount)
    }
    await output.finalize()
  } catch (error) {
    await output.cancel()
    throw error
  }
  signal.throwIfAborted()
  onProgress(1)
  return { extension, content: new Blob([target.buffer as ArrayBuffer], { type: `video/${extension}` }) }
}
