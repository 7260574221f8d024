/**
 * Fallback video encoder: a half-size GIF at 10 fps, with a palette per frame. Identical consecutive frames are merged.
 */
import { promiseTimeout } from '@vueuse/core'
import type { Video, EncodeOptions } from './encoding.ts'

const FPS = 10
const WIDTH = 640
const HEIGHT = 360

export async function encodeGif(video: Video, { signal, onProgress }: EncodeOptions): Promise<Blob> {
  const { applyPalette, GIFEncoder, quantize } = await import('gifenc')
  const gif = GIFEncoder()
  const frameCount = Math.max(1, Math.round((video.durationMs * FPS) / 1_000))
  const canvas = Object.assign(document.createElement('canvas'), { width: WIDTH, height: HEIGHT })
  const context = canvas.getContext('2d', { alpha: false, willReadFrequently: true }) as CanvasRenderingContext2D
  let pending: { readonly data: Uint8ClampedArray; delay: number } | null = null
  const writePendingFrame = async () => {
    if (pending === null) return
    const { data, delay } = pending
    // Yield between the expensive steps to keep the page responsive.
    await yieldToBrowser()
    const palette = quantize(data, 256)
    await yieldToBrowser()
    gif.writeFrame(applyPalette(data, palette), WIDTH, HEIGHT, { palette, delay })
  }
  for (let i = 0; i < frameCount; i++) {
    signal.throwIfAborted()
    await video.drawAt((i * 1_000) / FPS, context)
    const { data } = context.getImageData(0, 0, WIDTH, HEIGHT)
    if (pending === null || !hasSamePixels(data, pending.data)) {
      await writePendingFrame()
      pending = { data, delay: 0 }
    }
    pending.delay += 1_000 / FPS
    onProgress(i / frameCount)
    await yieldToBrowser()
  }
  await writePendingFrame()
  gif.finish()
  signal.throwIfAborted()
  onProgress(1)
  return new Blob([gif.bytes()], { type: 'image/gif' })
}

function hasSamePixels(a: Uint8ClampedArray, b: Uint8ClampedArray): boolean {
  const [x, y] = [a, b].map(({ buffer, byteOffset, byteLength }) => new Uint32Array(buffer, byteOffset, byteLength / 4))
  return x.every((value, i) => value === y[i])
}

const yieldToBrowser = () => promiseTimeout(0)
