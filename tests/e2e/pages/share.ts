/** Browser script for `share.long.test.ts`: draws an etcd cluster and exposes the image and video exporters. */
import { createApp } from 'vue'
import { defaultClip } from '../../../components/share/clip.ts'
import { renderer } from '../../../components/scene/etcd/renderer.ts'
import { HEIGHT, WIDTH, exportVideo } from '../../../components/share/video.ts'
import { createRunVideo } from '../../../components/share/video-of-run.ts'
import { pngOf } from '../../../components/share/raster.ts'
import { MARGIN, standaloneSvg } from '../../../components/share/svg.ts'
import { CANVAS } from '../../../components/scene/kit/layout.ts'
import { scenarios } from '../../support/scenarios.ts'
import type { EtcdView } from '../../../sim/worlds/etcd/view/view.ts'
import { etcd } from '../../../sim/worlds/etcd/world.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import '../../../styles/colours.css'
import '../../../styles/fonts.css'
import type { Video } from '../../../components/share/encoding.ts'

const scenario = scenarios.find(({ id }) => id === 'two-sites-cut')!
const run = openRun(etcd, scenario)
// The cluster's state at the scenario's third caption.
const { view, at } = frameAt<EtcdView>(run, cueInstant(run, 2))
const host = document.querySelector<HTMLElement>('#app')!
host.style.cssText = 'background:#fbfaf7;font-family:"Atkinson Hyperlegible Next Variable",sans-serif'
// The size and margin of the exported image. Scaling would shift the two by a fraction of a pixel.
Object.assign(host.style, { width: `${CANVAS.width}px`, height: `${CANVAS.height}px`, padding: `${MARGIN}px` })
const app = createApp(renderer.scene, { view, at, interactive: true })
app.mount(host)

const textAlternative = { title: 'Deux sites & un lien', desc: 'Le lien est <coupé>.' }
const bytesOf = async (blob: Blob) => ({ type: blob.type, bytes: [...new Uint8Array(await blob.arrayBuffer())] })

export const svg = () => standaloneSvg(document.querySelector<SVGSVGElement>('svg.scene')!, textAlternative)
export const png = async () => bytesOf(await pngOf(await svg()))

/** When the leader is stopped, in µs. */
const CRASH_AT = 3_000_000
const openCrashRun = () => openRun(etcd, scenario, [{ at: CRASH_AT, id: 'a', action: { type: 'crash', member: 'm1' } }])

function createClipVideo(): Promise<Video & { close: () => void }> {
  const crashRun = openCrashRun()
  const clip = { ...defaultClip(crashRun, CRASH_AT + 500_000, 1), from: CRASH_AT - 500_000 }
  return createRunVideo(crashRun, clip, { renderer, title: scenario.title, messages: 'all', app: app._context })
}

/** Hashes of the video frames at these times, in ms. */
export async function pictures(instants: readonly number[]): Promise<string[]> {
  const video = await createClipVideo()
  const canvas = Object.assign(document.createElement('canvas'), { width: WIDTH, height: HEIGHT })
  const context = canvas.getContext('2d', { willReadFrequently: true })!
  const hashes: string[] = []
  for (const ms of instants) {
    await video.drawAt(ms, context)
    const digest = await crypto.subtle.digest('SHA-256', context.getImageData(0, 0, WIDTH, HEIGHT).data)
    hashes.push([...new Uint8Array(digest)].join())
  }
  video.close()
  return hashes
}

async function encode(video: Video, cancelAtProgress = Infinity) {
  const abortController = new AbortController()
  const progress: number[] = []
  const file = await exportVideo(video, {
    signal: abortController.signal,
    onProgress: share => {
      progress.push(share)
      if (share >= cancelAtProgress) abortController.abort()
    },
  }).then(
    async ({ extension, content }) => ({ extension, ...(await bytesOf(content)) }),
    (error: Error) => ({ extension: error.name, type: '', bytes: [] }),
  )
  return { ...file, progress, durationMs: video.durationMs }
}

export async function clipVideo() {
  const video = await createClipVideo()
  return encode(video).finally(video.close)
}

/** A cheap test video: a square that moves every 200 ms. */
const square = (durationMs: number): Video => ({
  title: 'Un carré',
  durationMs,
  drawAt: (ms, context) => {
    const { width, height } = context.canvas
    context.fillStyle = '#fff'
    context.fillRect(0, 0, width, height)
    context.fillStyle = '#0072b2'
    context.fillRect(Math.floor(ms / 200) * 20, 30, 20, 20)
    return Promise.resolve()
  },
})
export const squareVideo = (durationMs: number, cancelAtProgress?: number) =>
  encode(square(durationMs), cancelAtProgress)

export async function withoutWebCodecs(durationMs: number, cancelAtProgress?: number) {
  const originalEncoder = VideoEncoder
  Object.assign(globalThis, { VideoEncoder: undefined })
  return encode(square(durationMs), cancelAtProgress).finally(() =>
    Object.assign(globalThis, { VideoEncoder: originalEncoder }),
  )
}
