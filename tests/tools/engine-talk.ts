/** What `engine-check.ts` does with the single-file deck, which is at `url`. Each check returns its failures. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expectedDigest } from '../e2e/frames.ts'
import { isShown } from '../e2e/support.ts'
import { TIMEOUT_MS } from '../support/deadline.ts'
import type { Point } from '../../components/scene/kit/layout.ts'
import { readDeck } from '../../scripts/deck/deck.ts'
import { runningOrder } from '../../scripts/editorial/running-order.ts'
import type { Engine, Tab } from './engine.ts'

const POLL_MS = 50
const DRAG_PX = 60
const TOLERANCE_PX = 2

/** Stops at the first click where a window falls behind or shows a different frame from Node's. */
export async function checkEveryClick(engine: Engine, url: string): Promise<string[]> {
  const { slides } = await readDeck()
  const windows = await openWindows(engine, url)
  const failures: string[] = []
  const states = await clickStates()
  const appendixStart = states.findIndex(({ appendix }) => appendix)
  for (const [i, { no, click, scenario }] of states.entries()) {
    // Once the timer runs, the clicker stops at the end of the talk.
    if (i === appendixStart) await windows[0].evaluate(`location.hash = '#/presenter/${no}'`)
    else if (i > 0) await windows[i % 2].pressPageDown()
    await waitForClick(windows, { no, click })
    if (!scenario) continue
    const digestInNode = await expectedDigest(slides[no - 1].scenarios?.scenario ?? scenario, click)
    const slide = `#slideshow .slidev-page-${no}`
    for (const tab of windows)
      await waitFor(tab, `Node’s frame for slide ${no}, click ${click}`, hasDigest, { slide, digest: digestInNode })
    if (await call(windows[1], coversCaption, slide))
      failures.push(`slide ${no}, click ${click}: the scene covers its caption`)
  }
  for (const tab of windows) await tab.close()
  return failures
}

export async function checkReloadAndClose(engine: Engine, url: string): Promise<string[]> {
  const [, ...nextClicks] = await clickStates()
  const windows = await openWindows(engine, url)
  async function advance(tabs: Tab[]): Promise<void> {
    await tabs[0].pressPageDown()
    await waitForClick(tabs, nextClicks.shift()!)
  }
  for (const tab of windows) {
    await advance([tab, ...windows])
    await waitFor(tab, 'a lock', hasLock, null)
    await tab.reload()
    await waitFor(tab, 'a slide', selector => document.querySelector(selector) !== null, '#slideshow .slidev-layout')
  }
  await advance(windows)
  const [presenter, projector] = windows
  await projector.close()
  await advance([presenter])
  await presenter.close()
  return []
}

export async function checkDrag(engine: Engine, url: string): Promise<string[]> {
  const tab = await engine.open(`${url}#/faites-vos-jeux`)
  const member = '#slideshow .control-plane.live .hit'
  const from = await waitFor(tab, 'a control plane', centreOf, member)
  await tab.drag(from, { x: from.x + DRAG_PX, y: from.y })
  const { x } = await waitFor(tab, 'a dragged control plane', centreOf, '#slideshow .control-plane.dragged .hit')
  await tab.close()
  return Math.abs(x - from.x - DRAG_PX) > TOLERANCE_PX ? [`it moved by ${x - from.x} px instead of ${DRAG_PX}`] : []
}

async function clickStates() {
  const { rows } = runningOrder((await readDeck()).slides, [], {})
  return rows.flatMap(row => Array.from({ length: row.clicks + 1 }, (_, click) => ({ ...row, click })))
}

/** @returns the presenter's window, then the projector's */
async function openWindows(engine: Engine, url: string): Promise<Tab[]> {
  const presenter = await engine.open(`${url}#/presenter/1`)
  await waitForClick([presenter], { no: 1, click: 0 })
  const windows = [presenter, await presenter.open(`${url}#/1`)]
  await waitForClick(windows, { no: 1, click: 0 })
  // A new presenter's window adopts the projector's position, which would undo an earlier press.
  await waitFor(windows[1], 'a lock', hasLock, null)
  return windows
}

export async function waitForClick(tabs: Tab[], { no, click }: { no: number; click: number }): Promise<void> {
  for (const tab of tabs) await waitFor(tab, `slide ${no}, click ${click}`, isShown, [no, click] as const)
}

async function call<A, R>(tab: Tab, inPage: (argument: A) => R, argument: A): Promise<Awaited<R>> {
  return (await tab.evaluate(`(${inPage.toString()})(${JSON.stringify(argument)})`)) as Awaited<R>
}

/** @returns the first truthy result */
async function waitFor<A, R>(tab: Tab, what: string, inPage: (argument: A) => R, argument: A) {
  for (const end = Date.now() + TIMEOUT_MS; Date.now() < end; await sleep(POLL_MS)) {
    const result = await call(tab, inPage, argument)
    if (result) return result
  }
  throw new Error(`The window at ${String(await tab.evaluate('location.hash'))} never had ${what}.`)
}

// The functions below run in the browser.

/** The speaker's tools ask for one, once the window has started. */
async function hasLock(): Promise<boolean> {
  return Boolean((await navigator.locks.query()).held?.length)
}

function hasDigest({ slide, digest }: { slide: string; digest: string }): boolean {
  return document.querySelector<HTMLElement>(`${slide} .run`)?.dataset.digest === digest
}

function coversCaption(slide: string): boolean {
  return [...document.querySelectorAll(`${slide} svg.scene + .run-caption`)].some(
    caption => caption.previousElementSibling!.getBoundingClientRect().bottom > caption.getBoundingClientRect().top + 1,
  )
}

function centreOf(selector: string): Point | null {
  const box = document.querySelector(selector)?.getBoundingClientRect()
  return box?.width ? { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) } : null
}
