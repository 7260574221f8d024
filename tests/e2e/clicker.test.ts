/**
 * The presentation remote (PageDown) and the speaker's shortcuts keep working in both windows after any interaction
 * with a simulation, and every control can be reached with Tab. A digest is the hash of the displayed state.
 */
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import type { Locator, Page } from 'playwright-chromium'
import { firstBetOf } from './bets.ts'
import { expectedDigest, expectedFrame } from './frames.ts'
import { jumpTo, openPair, slideOf, type Pair } from './pair.ts'
import { slideNo } from './replay-support.ts'
import { mostSlidesAtOnce } from './slide-changes.ts'
import { displayedDigest, startDeck, waitForFrames, waitForSlide, type Deck } from './support.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'
import { sampleForSuite } from '../support/amount.ts'

let deck: Deck
let electionSlide: OutlineSlide
let pair: Pair
let presenter: Page
let projector: Page

beforeAll(async () => {
  deck = await startDeck()
  electionSlide = deck.slides.find(r => r.scenario === 'election') as OutlineSlide
})
afterAll(() => deck?.close())
/** Loading two windows takes longer than most tests, so they are kept until one closes or a test fails. */
beforeEach(async ({ onTestFailed }) => {
  onTestFailed(() => pair.close())
  if (pair && !presenter.isClosed()) return
  await pair?.close()
  pair = await openPair(deck)
  ;({ presenter, projector } = pair)
})
afterEach(() => expect(pair.browserErrors).toEqual([]))

/** Shows a slide in both windows, in a new session. */
async function goTo(no: number, click = 0): Promise<void> {
  if (presenter.url() === 'about:blank') return pair.open(no, click)
  await pair.restart(no)
  for (let reached = 1; reached <= click; reached++) {
    await presenter.keyboard.press('PageDown')
    await pair.settle(no, reached)
  }
}

/** Also waits for the hash of the slide's simulated state, which is set once it is paused. */
async function openInBoth({ no }: OutlineSlide, click = 0): Promise<void> {
  await goTo(no, click)
  for (const page of pair.both) await expect.poll(() => displayedDigest(page, no)).not.toBe('')
}

/** Samples the click and simulated time (`at`) on each animation frame, until 20 frames into the last click. */
function samplePlayback(
  page: Page,
  no: number,
  lastClick: number,
): Promise<{ readonly click: number; readonly at: number }[]> {
  return page.evaluate(
    ([slideNo, finalClick]) =>
      new Promise(done => {
        const samples: { click: number; at: number }[] = []
        const sample = () => {
          const run = document.querySelector<HTMLElement>(`#slideshow .slidev-page-${slideNo} .run`)!
          samples.push({
            click: Number(new URLSearchParams(location.search).get('clicks') ?? 0),
            at: Number(run.dataset.at),
          })
          if (samples.filter(({ click }) => click === finalClick).length > 20) done(samples)
          else requestAnimationFrame(sample)
        }
        sample()
      }),
    [no, lastClick] as const,
  )
}

/** The button that opens the other controls, which an earlier test may have left open in the same window. */
async function closedMoreButton(slide: Locator): Promise<Locator> {
  const button = slide.getByRole('button', { name: 'Plus de commandes' })
  if ((await button.getAttribute('aria-expanded')) === 'true') await button.press('Enter')
  return button
}

/** Interactions that leave something open or focused, which could capture the clicker's keys. */
const interactions: Readonly<Record<string, (slide: Locator, page: Page) => Promise<unknown>>> = {
  'a menu left open': async slide => {
    await slide.locator('.member[aria-label^="m2,"]').click()
    await slide.getByRole('menuitem').first().waitFor()
  },
  'an action chosen': async slide => {
    await slide.locator('.member[aria-label^="m2,"]').click()
    await slide.getByRole('menuitem', { name: 'Arrêter m2' }).click()
    await slide.getByRole('button', { name: 'Revenir au scénario' }).waitFor()
  },
  'the timeline dragged': async (slide, page) => {
    const box = (await slide.locator('.timeline').boundingBox())!
    await page.mouse.move(box.x + box.width * 0.8, box.y + 20)
    await page.mouse.down()
    await page.mouse.move(box.x + box.width * 0.3, box.y + 20, { steps: 4 })
    await page.mouse.up()
  },
  'more controls left open, a speed chosen': async slide => {
    await (await closedMoreButton(slide)).click()
    await slide.getByRole('radio', { name: '1/10×' }).click()
  },
  'a panel chosen': async slide => {
    await (await closedMoreButton(slide)).click()
    await slide.getByRole('radio', { name: 'Quorum' }).click()
    await slide.getByRole('region', { name: 'Majorité' }).waitFor()
  },
  'a line typed in the console': async (slide, page) => {
    await (await closedMoreButton(slide)).click()
    await slide.getByRole('radio', { name: 'Console' }).click()
    await slide.getByLabel(/^Commande de/).click()
    await page.keyboard.type('etcdctl get x')
  },
  'the list of all actions, searched': async (slide, page) => {
    await (await closedMoreButton(slide)).click()
    await slide.getByRole('button', { name: /^Toutes les actions/ }).click()
    await slide.getByLabel('Chercher une action').waitFor()
    await page.keyboard.type('arreter')
  },
  'the filter of the journal': async slide => {
    await (await closedMoreButton(slide)).click()
    await slide.getByRole('radio', { name: 'Journal' }).click()
    await slide.getByRole('button', { name: /^Filtre/ }).click()
    await slide.getByRole('group', { name: 'Ce que montre le journal' }).getByRole('button').last().click()
  },
  'the controls reached by key': async slide => {
    await slide.getByRole('button', { name: 'Événement suivant' }).press('Enter')
    await slide.locator('.timeline').press('Home')
    await (await closedMoreButton(slide)).press('Enter')
    await slide.getByRole('radio', { name: '1/10×' }).press('Enter')
  },
}

it.each(sampleForSuite(Object.keys(interactions), 3))(
  'after %s, in either window, PageDown advances in both',
  async interactionName => {
    await openInBoth(electionSlide)
    for (const [click, page] of [projector, presenter].entries()) {
      await page.bringToFront()
      await interactions[interactionName](slideOf(page, electionSlide.no), page)
      await page.keyboard.press('PageDown')
      await pair.settle(electionSlide.no, click + 1)
      expect(await slideOf(page, electionSlide.no).locator('.action-menu, .command-list').count()).toBe(0)
    }
  },
)

it.each(['presenter', 'projector'])(
  'speaker shortcuts work while a control has keyboard focus, in the %s window',
  async windowName => {
    await openInBoth(electionSlide)
    const page = windowName === 'presenter' ? presenter : projector
    const target = deck.slides.find(({ no }) => no > electionSlide.no + 1) as OutlineSlide
    const control = slideOf(page, electionSlide.no).getByRole('button', { name: 'Événement suivant' })
    await page.bringToFront()
    await control.press('Enter')
    await page.keyboard.press('p')
    await page.getByRole('complementary', { name: 'Cadence' }).waitFor()
    await page.keyboard.press('p')
    await control.press('Enter')
    await page.keyboard.press('ArrowDown')
    await pair.settle(electionSlide.no + 1, 0)
    await page.keyboard.press('ArrowUp')
    await pair.settle(electionSlide.no, 0)
    await control.press('Enter')
    expect(await control.evaluate(button => button === document.activeElement)).toBe(true)
    await page.keyboard.press('g')
    await page.locator('#slidev-goto-dialog input:focus').waitFor()
    await page.keyboard.type(String(target.no))
    await page.keyboard.press('Enter')
    await pair.settle(target.no, 0)
  },
)

it('a clicker press moves once, however late its release is seen', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.clock.install()
  await page.goto(`${deck.url}${electionSlide.no}`)
  await waitForSlide(page, electionSlide.no, 0)
  await page.keyboard.down('PageDown')
  await waitForSlide(page, electionSlide.no, 1)
  await page.clock.fastForward(1_500)
  await page.keyboard.up('PageDown')
  await waitForFrames(page, 5)
  expect(new URL(page.url()).search).toBe('?clicks=1')
  await context.close()
})

it('a click during an animation skips to its end and starts the next one, in both windows', async () => {
  const animatedSlide = deck.slides.find(({ scenario }) => scenario === 'three-zones') as OutlineSlide
  for (const page of pair.both) await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openInBoth(animatedSlide)
  const recordings = pair.both.map(page => samplePlayback(page, animatedSlide.no, 3))
  // The simulated time at which each click stops. Time must only advance, and stay within the current click's range.
  const cueTimes = await Promise.all([0, 1, 2, 3].map(async click => (await expectedFrame('three-zones', click)).at))
  for (const [click, page] of [presenter, presenter, projector].entries()) {
    await page.bringToFront()
    await page.keyboard.press('PageDown')
    for (const each of pair.both) {
      const run = slideOf(each, animatedSlide.no).locator('.run')
      await expect.poll(async () => Number(await run.getAttribute('data-at'))).toBeGreaterThan(cueTimes[click])
      // The samples are one frame behind, and the next press must not come in between.
      await waitForFrames(each, 1)
    }
  }
  const samplesByWindow = await Promise.all(recordings)
  for (const page of pair.both) await page.emulateMedia({ reducedMotion: 'reduce' })
  for (const samples of samplesByWindow) {
    expect(samples.map(({ at }) => at)).toEqual(samples.map(({ at }) => at).sort((a, b) => a - b))
    for (const { click, at } of samples)
      expect([at >= cueTimes[Math.max(0, click - 1)], at <= cueTimes[click]], `click ${click} at ${at}`).toEqual([
        true,
        true,
      ])
    // Each of the three transitions showed an intermediate frame.
    expect(cueTimes.slice(1).map((end, i) => samples.some(({ at }) => at > cueTimes[i] && at < end))).toEqual([
      true,
      true,
      true,
    ])
  }
})

it('PageDown reveals the answer to an audience question (a bet) in both windows', async () => {
  const betSlide = firstBetOf(deck)
  const answerClick = betSlide.resultClick
  await openInBoth(betSlide, answerClick - 1)
  await projector.bringToFront()
  await slideOf(projector, betSlide.no).locator('.bet [role="radio"]').first().click()
  await slideOf(presenter, betSlide.no).locator('.bet [aria-checked="true"]').waitFor()
  await projector.keyboard.press('PageDown')
  await pair.settle(betSlide.no, answerClick)
  for (const page of pair.both) await slideOf(page, betSlide.no).locator('.bet.verdict').waitFor()
})

it('Tab visits every control in DOM order', async () => {
  await openInBoth(electionSlide)
  await presenter.close()
  const slide = slideOf(projector, electionSlide.no)
  await (await closedMoreButton(slide)).press('Enter')
  // This link is the last control to load.
  await slide.getByRole('link', { name: 'Ouvrir au labo' }).waitFor()
  const controls = slide.locator('[tabindex="0"], button, input, a[href]').filter({ visible: true })
  const expected = await controls.evaluateAll(all =>
    all.map((each, i) => {
      each.setAttribute('data-test-order', String(i))
      return i
    }),
  )
  expect(expected.length).toBeGreaterThan(20)
  await controls.first().focus()
  const reached: number[] = []
  for (let presses = 0; presses < expected.length; presses++) {
    reached.push(await projector.evaluate(() => Number(document.activeElement?.getAttribute('data-test-order') ?? -1)))
    await projector.keyboard.press('Tab')
  }
  expect(reached).toEqual(expected)
})

it('user actions survive reloading both windows, until a new session starts', async () => {
  await openInBoth(electionSlide, 1)
  const scriptedDigest = await displayedDigest(presenter, electionSlide.no)
  await projector.bringToFront()
  await interactions['an action chosen'](slideOf(projector, electionSlide.no), projector)
  await interactions['a panel chosen'](slideOf(projector, electionSlide.no), projector)
  await slideOf(projector, electionSlide.no).locator('.timeline').press('End')
  await expect
    .poll(async () =>
      [await displayedDigest(presenter, electionSlide.no), await displayedDigest(projector, electionSlide.no)].map(
        d => d !== '' && d !== scriptedDigest,
      ),
    )
    .toEqual([true, true])
  const digestAfterAction = await displayedDigest(projector, electionSlide.no)
  await Promise.all([presenter.reload(), projector.reload()])
  await pair.settle(electionSlide.no, 1)
  for (const page of pair.both) {
    await expect.poll(() => displayedDigest(page, electionSlide.no)).toBe(digestAfterAction)
    await slideOf(page, electionSlide.no).locator('.member.down[aria-label^="m2,"]').waitFor()
    await slideOf(page, electionSlide.no).getByRole('region', { name: 'Majorité' }).waitFor()
  }
  await presenter.bringToFront()
  await presenter.keyboard.press('p')
  const pacing = presenter.getByRole('complementary', { name: 'Cadence' })
  await pacing.getByRole('button', { name: 'Nouvelle séance…' }).click()
  await pacing.getByRole('button', { name: 'Effacer' }).click()
  for (const page of pair.both) {
    await slideOf(page, electionSlide.no).getByRole('region', { name: 'Majorité' }).waitFor({ state: 'detached' })
    await expect
      .poll(() => slideOf(page, electionSlide.no).getByRole('button', { name: 'Revenir au scénario' }).count())
      .toBe(0)
  }
  await presenter.keyboard.press('p')
  await presenter.keyboard.press('PageDown')
  await pair.settle(electionSlide.no, 2)
})

it('arriving by clicker shows the scripted placement of a board that was edited earlier', async () => {
  const { no } = deck.slides.find(({ address }) => address === 'faites-vos-jeux')!
  await goTo(no)
  const addedMembers = pair.both.map(page => slideOf(page, no).getByRole('button', { name: 'cp4, site B' }))
  await slideOf(projector, no).getByRole('button', { name: 'Un control plane de plus sur B' }).click()
  await addedMembers[0].waitFor()
  await projector.keyboard.press('PageUp')
  await pair.settle(no - 1, deck.slides[no - 2].clicks)
  await projector.keyboard.press('PageDown')
  await pair.settle(no, 0)
  for (const member of addedMembers) await member.waitFor({ state: 'detached' })
})

it('both windows draw one slide at a time, whichever key changes it', async () => {
  const { no } = electionSlide
  await goTo(no)
  const moves = [
    ['PageUp', no - 1, deck.slides[no - 2].clicks],
    ['PageDown', no, 0],
    ['ArrowDown', no + 1, 0],
    ['ArrowUp', no, 0],
  ] as const
  for (const [key, arrivalNo, click] of moves) {
    const counts = await mostSlidesAtOnce(pair.both, async () => {
      await presenter.keyboard.press(key)
      await pair.settle(arrivalNo, click)
    })
    expect(counts, key).toEqual([1, 1])
  }
})

it('Backspace finds a board as it was left, and the room’s layout on the slide that compares it', async () => {
  const [board, comparison] = ['faites-vos-jeux', 'trois-sites'].map(alias => slideNo(deck, alias))
  async function askQuestion(from: Page, about: number, origin: number): Promise<void> {
    await jumpTo(from, about)
    await pair.settle(about, 0)
    await from.keyboard.press('Backspace')
    await pair.settle(origin, 0)
  }
  const textsOf = (no: number) => Promise.all(pair.both.map(page => slideOf(page, no).locator('.board').innerText()))
  await goTo(board)
  const scripted = await textsOf(board)
  for (const name of [
    'Un control plane de plus sur A',
    'Un control plane de plus sur A',
    'Un control plane de plus sur B',
  ])
    await slideOf(projector, board).getByRole('button', { name }).click()
  await slideOf(presenter, board).getByText('4/2').first().waitFor()
  const edited = await textsOf(board)
  await askQuestion(presenter, deck.slides.length, board)
  await expect.poll(() => textsOf(board)).toEqual(edited)
  await askQuestion(projector, 2, board)
  await expect.poll(() => textsOf(board)).toEqual(edited)

  await jumpTo(presenter, comparison)
  await pair.settle(comparison, 0)
  await jumpTo(presenter, board)
  await pair.settle(board, 0)
  await expect.poll(() => textsOf(board)).toEqual(scripted)
  await projector.keyboard.press('Backspace')
  await pair.settle(comparison, 0)
  for (const page of pair.both) await slideOf(page, comparison).getByText('4/2').first().waitFor()
})

it.each([
  ['both windows', 0],
  ['one window', 1],
])(
  'arriving by clicker plays the scripted run after a gesture made during a question, in %s',
  async (windows, click) => {
    const { no } = electionSlide
    const previous = deck.slides[no - 2]
    await goTo(previous.no, previous.clicks)
    if (windows === 'one window') await presenter.close()
    const pages = pair.both.filter(page => !page.isClosed())
    const press = async (key: string, slideNo: number, slideClick: number) => {
      await projector.keyboard.press(key)
      for (const page of pages) await waitForSlide(page, slideNo, slideClick)
    }
    await projector.keyboard.press('g')
    await projector.locator('#slidev-goto-dialog input:focus').fill(String(no))
    await press('Enter', no, 0)
    if (click === 1) await press('PageDown', no, 1)
    await interactions['an action chosen'](slideOf(projector, no), projector)
    await press('Backspace', previous.no, previous.clicks)
    for (const step of [0, 1]) {
      await press('PageDown', no, step)
      const scripted = await expectedDigest('election', step)
      for (const page of pages) await expect.poll(() => displayedDigest(page, no)).toBe(scripted)
    }
  },
)

it.each([
  ['presenter', 0],
  ['projector', 1],
] as const)('Backspace in the %s’s window comes back to the failure caused at click %i', async (name, click) => {
  const { no } = electionSlide
  await openInBoth(electionSlide, click)
  await interactions['an action chosen'](slideOf(pair[name], no), pair[name])
  await jumpTo(pair[name], deck.slides.length)
  await pair.settle(deck.slides.length, 0)
  await pair[name].keyboard.press('Backspace')
  await pair.settle(no, click)
  for (const page of pair.both) await slideOf(page, no).locator('.member.down[aria-label^="m2,"]').waitFor()
})
