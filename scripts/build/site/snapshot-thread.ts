/** The thread of `snapshots.ts`. It opens slides in the player, or the lab, and posts a copy of each in turn. */
import process from 'node:process'
import { setTimeout } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import type { App } from 'vue'
import { BREAKPOINTS } from '../../../core/breakpoints.ts'
import { isSlideDrawn } from '../../../core/paper/slide-content.ts'
import { emulatePage } from './emulated-page.ts'
import type { Snapshot, SnapshotRequest } from './snapshots.ts'
import { stillHtml } from './still-html.ts'

const PHONE = { media: BREAKPOINTS.portrait, width: 390, height: 664 }
const TABLET = { media: BREAKPOINTS.medium, width: 900, height: 700 }
const LAPTOP = { media: 'all', width: 1366, height: 768 }
/** Waits are counted in steps, so that a busy machine gives up no sooner. */
const [STEP_MS, MAX_STEPS] = [5, 1000]

const { base, entry, scripts, pages } = workerData as SnapshotRequest
const siteUrl = new URL(base, 'https://site.invalid').href
const page = emulatePage(siteUrl, scripts, fail)
const find = (selector: string) => document.querySelector(selector)

function fail(cause: unknown): never {
  parentPort!.postMessage(String(cause))
  process.exit()
}

async function waitUntil(isReady: () => unknown): Promise<void> {
  for (let step = 0; (await page.isLoading()) || !isReady(); step++) {
    if (step === MAX_STEPS) fail('rien ne s’affiche')
    await setTimeout(STEP_MS)
  }
}

const copyOf = (selector: string) => stillHtml(page.htmlOf(selector))

/** Leaves out Slidev's hidden controls and the player's announcements. */
function slideHtml(no: number): string {
  // Without frames, the previous slide's transition never ends.
  for (const other of document.querySelectorAll(`#slideshow > :not(.slidev-page-${no})`)) other.remove()
  // The global layers are beside the slides.
  let slide = copyOf('#slide-content')
  for (const id of ['slide-container', 'page-root']) {
    const wrapper = document.getElementById(id)!.cloneNode() as Element
    slide = wrapper.outerHTML.replace('</div>', end => slide + end)
  }
  const player = copyOf('.replay-speech') + copyOf('.replay-bar')
  return `<div class="slide-frame">${slide}</div><div class="replay-player">${player}</div>`
}

/** Vue sets the state of a field as properties, which HTML leaves out. */
function writeFieldStates(): void {
  for (const field of document.querySelectorAll<HTMLInputElement | HTMLOptionElement>('input, option')) {
    for (const name of ['checked', 'selected']) if (Reflect.get(field, name)) field.setAttribute(name, '')
    field.setAttribute('value', field.value)
  }
}

async function visit(path: string, screens: (typeof LAPTOP)[], isReady: () => unknown, copy: () => string) {
  const app = Reflect.get(find('#app')!, '__vue_app__') as App
  await app.config.globalProperties.$router.replace(path)
  const taken: Snapshot[] = []
  // Starting with the current size saves a rendering.
  for (const screen of window.innerWidth === PHONE.width ? screens : screens.toReversed()) {
    page.resize(screen)
    await waitUntil(isReady)
    writeFieldStates()
    // `setup/theme.ts` puts the deck's colours there.
    const html = copyOf('body > style') + copy()
    if (html.includes(location.host)) fail('la page affiche sa propre adresse')
    taken[screens.indexOf(screen)] = {
      media: screen.media,
      html,
      layout: document.documentElement.dataset.replay ?? '',
    }
  }
  return taken
}

function visitSlide(no: number) {
  const isReady = () => isSlideDrawn(find(`#slideshow > .slidev-page-${no}`))
  return visit(`/${no}`, [PHONE, LAPTOP], isReady, () => slideHtml(no))
}

function visitLab() {
  const hasPicture = () => find('.lab svg.scene')
  return visit('/labo', [PHONE, TABLET, LAPTOP], hasPicture, () => copyOf('.lab'))
}

history.replaceState(null, '', siteUrl + pages[0])
document.body.innerHTML = '<div id="app"></div>'
// Slidev then mounts no slide but the current one.
document.documentElement.dataset.snapshot = ''
await import(siteUrl + entry)
await waitUntil(() => find('.replay-player, .lab'))
for (const name of pages) parentPort!.postMessage(await (name === 'labo' ? visitLab() : visitSlide(Number(name))))
// The page's timers would keep the thread alive.
process.exit()
