/**
 * Generates seeded random user actions and performs them in the presenter and projector windows. The generator is
 * mulberry32 (T. Ettinger, public domain), with a 32-bit seed.
 */
import type { Page } from 'playwright-chromium'
import { waitForFrames } from './support.ts'

/** Numbers in [0, 1), the same for the same seed. */
export function createRandom(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

/** One user action. The random `draws` choose among the targets that the page offers at that time. */
export interface Step {
  readonly kind: ActionKind
  /** 0 is the presenter's window, 1 the projector's. */
  readonly windowIndex: 0 | 1
  readonly draws: readonly [number, number, number]
  /** Animation frames for which playback continues before it is paused. */
  readonly playFrames: number
}

/**
 * Relative frequency of each kind of action. 'mouse', 'keyboard' and 'list' act on the simulated cluster: by click, by
 * key, or from the command list. 'drag' and 'slide keys' move the timeline's slider. 'jump' leaves the slide and
 * returns, 'event' steps to a neighbouring event, and 'scenario' returns to the scripted run.
 */
const WEIGHTS = {
  'next': 5,
  'back': 3,
  'jump': 1,
  'mouse': 4,
  'keyboard': 2,
  'list': 1,
  'drag': 3,
  'slide keys': 3,
  'undo': 2,
  'branch': 2,
  'speed': 1,
  'event': 2,
  'panel': 2,
  'scenario': 1,
  'play': 2,
  'reload': 1,
  'both reload': 0.5,
} as const
export type ActionKind = keyof typeof WEIGHTS
export const ACTION_KINDS = Object.keys(WEIGHTS) as ActionKind[]

export function generateSteps(seed: number, count: number): Step[] {
  const draw = createRandom(seed)
  const weightedKinds = Object.entries(WEIGHTS) as [ActionKind, number][]
  const totalWeight = weightedKinds.reduce((total, [, weight]) => total + weight, 0)
  return Array.from({ length: count }, () => {
    let remainingWeight = draw() * totalWeight
    const kind = (weightedKinds.find(([, weight]) => (remainingWeight -= weight) < 0) ?? weightedKinds[0])[0]
    return {
      kind,
      windowIndex: draw() < 0.5 ? 0 : 1,
      draws: [draw(), draw(), draw()],
      playFrames: Math.floor(draw() * 15),
    }
  })
}

export function describeStep({ kind, windowIndex, draws, playFrames }: Step): string {
  return `${kind} at the ${windowIndex === 0 ? 'presenter’s' : 'projector’s'} (${draws.map(d => d.toFixed(2)).join(', ')}; ${playFrames} frames)`
}

export interface TargetSlide {
  readonly no: number
  readonly clicks: number
}

/**
 * Performs a step, or a substitute if its control is absent. Playback may continue afterwards.
 *
 * @param pages the presenter and projector windows
 */
export async function performStep(
  { kind, windowIndex, draws: [firstDraw, secondDraw, thirdDraw] }: Step,
  pages: readonly [Page, Page],
  { no, clicks }: TargetSlide,
): Promise<void> {
  const page = pages[windowIndex]
  const slide = page.locator(`#slideshow .slidev-page-${no}`)
  const click = Number(new URL(page.url()).searchParams.get('clicks') ?? 0)
  /** The matching element that `draw`, in [0, 1), selects; null if none matches. */
  const pick = async (selector: string, draw: number) => {
    const found = slide.locator(selector)
    const count = await found.count()
    return count === 0 ? null : found.nth(Math.min(count - 1, Math.floor(draw * count)))
  }
  /** Dispatches a click directly, because Playwright would wait for a moving target to stop. */
  const tryClick = async (selector: string, draw = 0): Promise<boolean> => {
    const found = await pick(selector, draw)
    if (!found) return false
    // The target may disappear first, since playback continues.
    return found.dispatchEvent('click', undefined, { timeout: 500 }).then(
      () => true,
      () => false,
    )
  }
  const drag = async () => {
    const box = (await slide.locator('.timeline').boundingBox())!
    const pointAt = (share: number) => [box.x + 2 + share * (box.width - 4), box.y + box.height / 2] as const
    await page.mouse.move(...pointAt(firstDraw))
    await page.mouse.down()
    await page.mouse.move(...pointAt(secondDraw), { steps: 3 })
    await page.mouse.up()
  }
  const chooseFromMoreMenu = async (group: string, draw: number) => {
    await tryClick('[aria-label="Plus de commandes"][aria-haspopup]')
    await slide.locator(`.more [aria-label="${group}"]`).waitFor()
    await tryClick(`.more [aria-label="${group}"] button`, draw)
    if ((await slide.locator('.more').count()) > 0) await tryClick('[aria-label="Plus de commandes"][aria-haspopup]')
  }

  switch (kind) {
    case 'next':
      return page.keyboard.press(click < clicks ? 'PageDown' : 'PageUp')
    case 'back':
      return page.keyboard.press(click > 0 ? 'PageUp' : 'PageDown')
    case 'jump':
      await page.keyboard.press('ArrowUp')
      await page.locator(`#slideshow .slidev-page-${no - 1}`).waitFor()
      await waitForFrames(page, Math.floor(thirdDraw * 6))
      return page.keyboard.press('ArrowDown')
    case 'mouse':
      if (!(await tryClick('.scene [role="button"]', firstDraw))) return
      if (!(await tryClick('.action-menu [role="menuitem"]', secondDraw))) return
      if ((await slide.locator('.action-menu').count()) > 0) await tryClick('.action-menu [role="menuitem"]', thirdDraw)
      return
    case 'keyboard': {
      const element = await pick('.scene [role="button"]', firstDraw)
      await element?.press('Enter')
      for (let presses = Math.floor(secondDraw * 3); presses > 0; presses--) await page.keyboard.press('Tab')
      await page.keyboard.press('Enter')
      return page.keyboard.press('Escape')
    }
    case 'list':
      await page.keyboard.press('/')
      await slide.locator('.command-list input').waitFor()
      await page.keyboard.type(['arreter', 'figer', 'ecrire', 'couper'][Math.floor(firstDraw * 4)])
      for (let presses = Math.floor(secondDraw * 4); presses > 0; presses--) await page.keyboard.press('ArrowDown')
      await page.keyboard.press('Enter')
      return page.keyboard.press('Escape')
    case 'drag':
      return drag()
    case 'slide keys':
      await slide
        .locator('.timeline')
        .press(['Home', 'End', 'ArrowLeft', 'ArrowRight', 'ArrowUp'][Math.floor(firstDraw * 5)])
      for (let presses = Math.floor(secondDraw * 6); presses > 0; presses--)
        await page.keyboard.press(thirdDraw < 0.5 ? 'ArrowLeft' : 'ArrowRight')
      return slide.locator('.timeline').blur()
    case 'undo':
      return void ((await tryClick('.branches > button:not(.back)')) || (await drag()))
    case 'branch':
      return void ((await tryClick('.branches [role="radio"]', firstDraw)) || (await drag()))
    case 'speed':
      return chooseFromMoreMenu('Vitesse', firstDraw)
    case 'panel':
      return chooseFromMoreMenu('Panneau', firstDraw)
    case 'event':
      return void (await tryClick('[aria-label^="Événement "]', firstDraw))
    case 'scenario':
      return page.keyboard.press('r')
    case 'play':
      return void (await tryClick('[aria-label="Lire la suite"]'))
    case 'reload':
      return void (await page.reload())
    case 'both reload':
      return void (await Promise.all(pages.map(each => each.reload())))
  }
}

export interface WindowState {
  readonly isVisible: boolean
  readonly click: number
  /** Hash of the displayed simulation state. Empty during playback. */
  readonly digest: string
  /** Simulated time, µs. */
  readonly at: string
  /** Label of the open panel; empty if there is none. */
  readonly panel: string
  readonly branches: readonly string[]
  /** The run's error message, if any. */
  readonly error: string
}

export function readWindowState(page: Page, no: number): Promise<WindowState> {
  return page.evaluate(slideNo => {
    const slide = document.querySelector<HTMLElement>(`#slideshow .slidev-page-${slideNo}`)
    const run = slide?.checkVisibility() ? slide.querySelector<HTMLElement>('.run') : null
    return {
      isVisible: slide?.checkVisibility() ?? false,
      click: Number(new URLSearchParams(location.search).get('clicks') ?? 0),
      digest: run?.dataset.digest ?? '',
      at: run?.dataset.at ?? '',
      panel:
        run?.querySelector('.stage-panel')?.getAttribute('aria-label') ??
        run?.querySelector('.stage-panel section')?.getAttribute('aria-label') ??
        '',
      branches: [...(run?.querySelectorAll('.branches [role="radio"]') ?? [])].map(
        each => `${each.getAttribute('aria-label')} ${each.getAttribute('aria-checked')}`,
      ),
      error: run?.querySelector('.run-error')?.textContent ?? '',
    }
  }, no)
}

export function describeFocus(page: Page): Promise<string> {
  return page.evaluate(() => {
    const focused = document.activeElement
    return `<${focused?.tagName.toLowerCase()} class="${focused?.getAttribute('class') ?? ''}"> ${focused?.getAttribute('aria-label') ?? focused?.textContent?.trim().slice(0, 40) ?? ''}`
  })
}

export function pausePlayback(page: Page, no: number): Promise<void> {
  return page.evaluate(slideNo => {
    document.querySelector<HTMLElement>(`#slideshow .slidev-page-${slideNo} [aria-label="Mettre en pause"]`)?.click()
  }, no)
}
