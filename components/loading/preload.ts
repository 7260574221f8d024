/**
 * Loads all that the talk can need into a speaker's window, which then needs no server. The browser's cache would not
 * do, since a host may let it expire before the talk ends: scripts are imported, and styles, images and fonts stay in
 * the page.
 */
import { ref } from 'vue'
import { promiseTimeout, until } from '@vueuse/core'
import { isPublished } from '../../composables/place.ts'
import { PRELOAD_DELAY_MS } from '../../composables/slidev.ts'
import { useIsPresenting } from '../windows/useIsPresenting.ts'
import { RETRY_DELAY_MS, download, entryScript, probeSite, urlOf } from './site.ts'

/** Leaves some of the browser's six connections to the slide being shown. */
const PARALLEL_LOADS = 4

export const isTalkLoaded = ref(false)

/** A browser reuses an image without asking the server for as long as the page holds it. */
const images: HTMLImageElement[] = []

/** @param replay the address's `replay` when the window opened */
export async function preloadWhenPresenting(replay: unknown): Promise<void> {
  if (!entryScript()) return
  const isPresenting = useIsPresenting()
  const opensAsProjector = replay === undefined ? !isPublished(location) : replay === '0'
  await promiseTimeout(PRELOAD_DELAY_MS)
  await until(() => opensAsProjector || isPresenting.value).toBe(true)
  for (let delayMs = RETRY_DELAY_MS; !(await loadTalk()); delayMs *= 1.2) {
    await promiseTimeout(delayMs)
    if ((await probeSite()) === 'replaced') return
  }
  isTalkLoaded.value = true
  // Tests wait for this.
  document.documentElement.toggleAttribute('data-talk-loaded', true)
}

/** Resolves to false if a file could not be downloaded. */
async function loadTalk(): Promise<boolean> {
  // Written by `scripts/build/talk-files.ts`.
  const list = await download(entryScript().replace(/\.js$/, '.json'))
  if (!list) return false
  const urls = (JSON.parse(await list.text()) as string[]).map(urlOf)
  // Downloaded first, because some browsers never retry an import that has failed.
  if (!(await forEachUrl(urls, async url => (await download(url)) !== null))) return false
  if (!(await forEachUrl(urls, keepInPage))) return false
  await Promise.allSettled([...document.fonts].map(font => font.load()))
  await keepIcon()
  return true
}

/** Chromium asks for the tab's icon again at each slide. */
async function keepIcon(): Promise<void> {
  const link = document.querySelector<HTMLLinkElement>('link[rel="icon"]')
  const icon = link?.href.startsWith(location.origin) && (await download(link.href))
  if (link && icon) link.href = URL.createObjectURL(icon)
}

/** Stops at the first failure. */
async function forEachUrl(urls: readonly string[], load: (url: string) => Promise<boolean>): Promise<boolean> {
  const queue = [...urls]
  let hasFailed = false
  async function work(): Promise<void> {
    while (queue.length > 0 && !hasFailed) if (!(await load(queue.shift()!))) hasFailed = true
  }
  await Promise.all(Array.from({ length: PARALLEL_LOADS }, work))
  return !hasFailed
}

async function keepInPage(url: string): Promise<boolean> {
  if (url.endsWith('.css')) return addStylesheet(url)
  // A faulty script or image is left for the slide that uses it to report.
  if (url.endsWith('.js')) await import(/* @vite-ignore */ url).catch(() => {})
  else {
    const image = Object.assign(new Image(), { src: url })
    images.push(image)
    await hasLoaded(image)
  }
  return true
}

/** Vite does not load a stylesheet that the page already links to. */
async function addStylesheet(href: string): Promise<boolean> {
  const links = [...document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]')]
  if (links.some(link => link.href === href)) return true
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', crossOrigin: '', href })
  const isLoaded = await hasLoaded(document.head.appendChild(link))
  if (!isLoaded) link.remove()
  return isLoaded
}

function hasLoaded(element: HTMLElement): Promise<boolean> {
  return new Promise(resolve => {
    element.onload = () => resolve(true)
    element.onerror = () => resolve(false)
  })
}
