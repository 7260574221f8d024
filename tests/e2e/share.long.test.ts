/**
 * Tests exporting a scene (the drawing of a simulated cluster) as SVG, PNG, video or GIF, and the share dialog. The
 * exporters run in a standalone page, `pages/share.ts`.
 */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { TIMEOUT_MS } from '../support/deadline.ts'
import { MARGIN } from '../../components/share/svg.ts'
import { fileURLToPath } from 'node:url'
import { openEntry, type StandalonePage } from '../tools/page.ts'
import { startDeck, type Deck } from './support.ts'

interface ExportedFile {
  type: string
  bytes: number[]
}
interface ExportedVideo extends ExportedFile {
  /** The error's name if the export failed. */
  extension: string
  progress: number[]
  durationMs: number
}
/** The exports of `pages/share.ts`. `cancelAt` is the progress, from 0 to 1, at which the export is aborted. */
interface SharePage {
  svg: () => Promise<string>
  png: () => Promise<ExportedFile>
  /** Hashes of the video's frames at these times, in ms. */
  pictures: (instants: readonly number[]) => Promise<string[]>
  /** A video of the cluster while its leader crashes. */
  clipVideo: () => Promise<ExportedVideo>
  /** A cheap video of a square that moves every 200 ms. */
  squareVideo: (durationMs: number, cancelAt?: number) => Promise<ExportedVideo>
  /** The same square, in a browser without `VideoEncoder`. */
  withoutWebCodecs: (durationMs: number, cancelAt?: number) => Promise<ExportedVideo>
}

let deck: Deck
let standalone: StandalonePage
/** A blank page without the deck's styles or fonts. */
let blankPage: Page

beforeAll(async () => {
  deck = await startDeck()
  standalone = await openEntry(deck.browser, fileURLToPath(new URL('pages/share.ts', import.meta.url)))
  await standalone.page.evaluate(() => document.fonts.ready)
  blankPage = await deck.browser.newPage({ viewport: { width: 1280, height: 720 } })
  blankPage.setDefaultTimeout(TIMEOUT_MS)
})
afterAll(() => deck?.close())

type Name = keyof SharePage
const callPage = <N extends Name>(name: N, ...args: Parameters<SharePage[N]>) =>
  standalone.page.evaluate(
    ([name, args]) =>
      (window as unknown as { page: Record<string, (...args: unknown[]) => unknown> }).page[name](...args),
    [name, args] as const,
  ) as Promise<Awaited<ReturnType<SharePage[N]>>>

/** Share of pixels that differ clearly between two pictures of one size. */
function pixelDifference(a: Buffer, b: Buffer): Promise<number> {
  return blankPage.evaluate(
    async sources => {
      const [one, other] = await Promise.all(
        sources.map(async source => {
          const image = new Image()
          image.src = `data:image/png;base64,${source}`
          await image.decode()
          const canvas = Object.assign(document.createElement('canvas'), { width: 600, height: 400 })
          canvas.getContext('2d')!.drawImage(image, 0, 0, 600, 400)
          return canvas.getContext('2d')!.getImageData(0, 0, 600, 400).data
        }),
      )
      let differentCount = 0
      for (let i = 0; i < one.length; i += 4)
        if (
          Math.abs(one[i] - other[i]) + Math.abs(one[i + 1] - other[i + 1]) + Math.abs(one[i + 2] - other[i + 2]) >
          96
        )
          differentCount++
      return differentCount / (one.length / 4)
    },
    [a.toString('base64'), b.toString('base64')],
  )
}

it('exports a self-contained SVG with a text alternative, which looks like the scene', async () => {
  const svg = await callPage('svg')
  const summary = await blankPage.evaluate(text => {
    const parsed = new DOMParser().parseFromString(text, 'image/svg+xml')
    return {
      root: parsed.documentElement.localName,
      title: parsed.querySelector('svg > title')?.textContent,
      desc: parsed.querySelector('svg > desc')?.textContent,
      // Counts the elements left with attributes of the live page, then the references to a missing id.
      left: [...parsed.querySelectorAll('[class], [tabindex], [role], [data-v-app]')].length,
      references: [...text.matchAll(/url\(#([^)]+)\)/g)].filter(([, id]) => parsed.getElementById(id) === null).length,
      fonts: [...text.matchAll(/@font-face\{font-family:"([^"]+)"[^}]*data:font\/woff2/g)].map(([, family]) => family),
    }
  }, svg)
  expect(summary).toMatchObject({
    root: 'svg',
    title: 'Deux sites & un lien',
    desc: 'Le lien est <coupé>.',
    left: 0,
    references: 0,
  })
  expect(summary.fonts).toContain('Atkinson Hyperlegible Next Variable')
  expect(svg).not.toMatch(/https?:\/\/(?!www\.w3\.org)/)

  const sceneScreenshot = await standalone.page.locator('#app').screenshot()
  await blankPage.setContent(
    `<body style="margin:0;background:#fbfaf7"><img style="display:block" src="data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}">`,
  )
  const exportScreenshot = await blankPage.locator('img').screenshot()
  const blank = await blankPage.screenshot({ clip: { x: 0, y: 620, width: 600, height: 100 } })
  expect(await pixelDifference(sceneScreenshot, exportScreenshot)).toBeLessThan(0.025)
  // Control: a blank image must differ much more.
  expect(await pixelDifference(sceneScreenshot, blank)).toBeGreaterThan(0.1)
})

it('exports a PNG at twice the size', async () => {
  const { type, bytes } = await callPage('png')
  expect(type).toBe('image/png')
  // Offsets of the width and the height in a PNG header.
  const [width, height] = [16, 20].map(at => Buffer.from(bytes).readUInt32BE(at))
  const box = await standalone.page.locator('svg.scene').evaluate(svg => ({
    width: (svg as SVGSVGElement).viewBox.baseVal.width,
    height: (svg as SVGSVGElement).viewBox.baseVal.height,
  }))
  expect(Math.abs(width - 2 * (box.width + 2 * MARGIN))).toBeLessThanOrEqual(2)
  expect(Math.abs(height - 2 * (box.height + 2 * MARGIN))).toBeLessThanOrEqual(2)
})

it('exports a playable video with the right size and duration', async () => {
  const { type, extension, bytes, progress, durationMs } = await callPage('clipVideo')
  expect(type).toBe(`video/${extension}`)
  expect(progress.every((share, i) => i === 0 || share >= progress[i - 1])).toBe(true)
  expect(progress.at(-1)).toBe(1)
  const metadata = await blankPage.evaluate(
    async ({ bytes, type }) => {
      const video = Object.assign(document.createElement('video'), {
        muted: true,
        preload: 'auto',
        src: URL.createObjectURL(new Blob([new Uint8Array(bytes)], { type })),
      })
      await new Promise((done, fail) => {
        Object.assign(video, { onloadeddata: done, onerror: () => fail(new Error('not a film')) })
      })
      const { videoWidth, videoHeight, duration } = video
      // The end of the video must be seekable.
      const seekDone = new Promise(done => {
        video.onseeked = done
      })
      video.currentTime = duration - 0.05
      await seekDone
      return { videoWidth, videoHeight, duration }
    },
    { bytes, type },
  )
  expect(metadata).toMatchObject({ videoWidth: 1280, videoHeight: 720 })
  expect(Math.abs((metadata.duration * 1_000) / durationMs - 1)).toBeLessThan(0.02)
})

it('renders the same video frames whatever the state of the page', async () => {
  const instants = [0, 1_700, 4_000]
  const first = await callPage('pictures', instants)
  await standalone.page.evaluate(() => document.documentElement.classList.add('pointer-active'))
  expect(await callPage('pictures', instants)).toEqual(first)
  expect(new Set(first).size).toBe(instants.length)
})

it('moves the heartbeats on the video’s own time, even while the run is held', async () => {
  const [first, held, firstAgain] = await callPage('pictures', [0, 600, 0])
  expect(held).not.toBe(first)
  expect(firstAgain).toBe(first)
})

it('falls back to a GIF of the same duration, merging identical frames', async () => {
  const { type, bytes, progress } = await callPage('withoutWebCodecs', 1_000)
  expect(type).toBe('image/gif')
  expect(Buffer.from(bytes).subarray(0, 6).toString()).toBe('GIF89a')
  // Graphic control extensions: one a frame, with its delay in hundredths of a second.
  const delays = bytes.flatMap((byte, i) =>
    byte === 0x21 && bytes[i + 1] === 0xf9 && bytes[i + 2] === 4 ? [bytes[i + 4] + 256 * bytes[i + 5]] : [],
  )
  expect(delays).toEqual([20, 20, 20, 20, 20])
  expect(progress.at(-1)).toBe(1)
})

it.each(['squareVideo', 'withoutWebCodecs'] as const)('can cancel a video export: %s', async exporter => {
  const { extension, bytes, progress } = await callPage(exporter, 1_000, 0.3)
  expect(extension).toBe('AbortError')
  expect(bytes).toEqual([])
  expect(progress.at(-1)).toBeLessThan(0.9)
})

it('makes no network request and logs no error', () => {
  expect(standalone.browserErrors).toEqual([])
})

it('the dialog traps and restores focus, and fits a phone', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#etcd`)
  const dialog = page.locator('dialog.share')
  const focusLocation = () =>
    page.evaluate(() =>
      document.activeElement?.closest('dialog.share')
        ? 'inside'
        : (document.activeElement?.closest('button')?.textContent.trim() ?? 'nowhere'),
    )
  const closeActions = [
    () => page.keyboard.press('Escape'),
    () => dialog.getByRole('button', { name: 'Fermer' }).press('Enter'),
    () => page.mouse.click(4, 4),
  ]
  for (const close of closeActions) {
    await page.getByRole('button', { name: 'Partager…' }).press('Enter')
    await dialog.waitFor()
    expect(await focusLocation()).toBe('inside')
    await close()
    await dialog.waitFor({ state: 'detached' })
    expect(await focusLocation()).toBe('Partager…')
  }
  await page.getByRole('button', { name: 'Partager…' }).press('Enter')
  await page.setViewportSize({ width: 360, height: 640 })
  const controls = await dialog.locator('button, input').count()
  for (let i = 0; i < controls; i++) {
    // Focus passes through the browser's own controls when it wraps around.
    expect(['inside', 'nowhere']).toContain(await focusLocation())
    await page.keyboard.press('Tab')
  }
  const outOfView = await dialog.evaluate(element => {
    const { left, right } = element.getBoundingClientRect()
    return [...element.querySelectorAll('button, input, p')]
      .filter(each => {
        each.scrollIntoView({ block: 'center' })
        const box = each.getBoundingClientRect()
        return box.left < left || box.right > right || box.top < 0 || box.bottom > innerHeight
      })
      .map(each => each.textContent)
  })
  expect(outOfView).toEqual([])
  await context.close()
  expect(browserErrors).toEqual([])
})
