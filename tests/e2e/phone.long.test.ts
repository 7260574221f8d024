/**
 * Tests the simulator's playground page (`/labo`) on phones and tablets: the verdict, the cluster drawing (scene) and
 * the caption are visible together, and the control bar never moves.
 */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { scenarios } from '../support/scenarios.ts'
import { challenges } from '../../sim/catalogue/challenges.ts'
import { encodeLink } from '../../sim/formats/link.ts'
import { cueInstant, openRun } from '../../sim/run/run.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { countForSuite, isLongSuite } from '../support/amount.ts'
import { startDeck, type Deck } from './support.ts'

const SIZES = [
  [360, 640],
  [844, 390],
  [820, 1180],
  [390, 844],
] as const
const MIN_TARGET_PX = 44

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

interface Box {
  readonly name: string
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  /** Class of the element that covers its centre; empty if none does. */
  readonly coveredBy: string
}

/** Viewport boxes of the visible elements that match a selector. */
const visibleBoxes = (page: Page, selector: string): Promise<Box[]> =>
  page.locator(selector).evaluateAll(all =>
    all
      .filter(each => each.checkVisibility())
      .map(each => {
        const { x, y, width, height } = each.getBoundingClientRect()
        const top = document.elementFromPoint(x + width / 2, y + height / 2)
        return {
          name: each.getAttribute('aria-label') ?? each.textContent?.trim() ?? '',
          x,
          y,
          width,
          height,
          coveredBy: top === null || each.contains(top) ? '' : String(top.className),
        }
      }),
  )
const controlBoxes = (page: Page) =>
  visibleBoxes(page, '.player-bar :is(button, [role=slider]), .lab > header :is(a, button)')

const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Lists layout problems. Controls must not have moved since `previousControls`, unless that list is empty. */
async function layoutProblems(page: Page, previousControls: readonly Box[], hasOverlay: boolean): Promise<string[]> {
  const { width, height } = page.viewportSize()!
  const controls = await controlBoxes(page)
  const [bar] = await visibleBoxes(page, '.player-bar')
  const mainParts = [
    ...(await visibleBoxes(page, '.verdict-line')),
    ...(await visibleBoxes(page, '.stage-scene svg.scene')),
    ...(await visibleBoxes(page, '.run-caption')),
  ]
  const positionsOf = (all: readonly Box[]) =>
    all.map(({ x, y, width, height }) => [x, y, width, height].map(Math.round).join(' ')).join(', ')
  return [
    ...((await page.evaluate(() => scrollY)) === 0 ? [] : ['it has scrolled']),
    ...(mainParts.length === 3 ? [] : [`${mainParts.length} of verdict, scene and caption`]),
    ...mainParts
      .filter(b => b.x < 0 || b.y < 0 || b.x + b.width > width || b.y + b.height > bar.y + 1 || b.height < 20)
      .map(b => `out of view: ${b.name.slice(0, 40)}`),
    ...(Math.round(bar.y + bar.height) === height ? [] : ['the bar is not at the bottom']),
    ...controls
      .filter(b => b.width < MIN_TARGET_PX || b.height < MIN_TARGET_PX)
      .map(b => `small: ${b.name} ${b.width}×${b.height}`),
    // An overlay may cover the header, but never the control bar.
    ...controls
      .filter(b => b.coveredBy !== '' && (!hasOverlay || b.y >= bar.y))
      .map(b => `${b.name} under ${b.coveredBy}`),
    ...controls.flatMap((a, i) =>
      controls
        .slice(0, i)
        .filter(b => overlap(a, b))
        .map(b => `${a.name} on ${b.name}`),
    ),
    ...(previousControls.length === 0 || positionsOf(previousControls) === positionsOf(controls)
      ? []
      : [`moved: ${positionsOf(previousControls)} → ${positionsOf(controls)}`]),
  ]
}

it('controls stay in place during playback, menus, actions, errors and scenarios', async () => {
  const { context, browserErrors } = await deck.open({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    reducedMotion: 'no-preference',
  })
  const page = await context.newPage()
  const leaderLost = scenarios.find(s => s.id === 'leader-lost')!
  const link = encodeLink({ scenario: leaderLost, seed: leaderLost.seed, settings: {}, log: [], at: 0, cue: 0 })
  const problems: string[] = []
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height })
    await page.goto('about:blank')
    await page.goto(`${deck.url}labo#etcd`)
    const button = (name: string) => page.locator('.player-bar').getByRole('button', { name })
    await button('Mettre en pause').waitFor()
    const initialControls = await controlBoxes(page)
    expect(initialControls.map(b => b.name)).toEqual(
      expect.arrayContaining(['Ligne de temps', 'Annuler', 'Plus de commandes']),
    )
    const check = async (label: string, baseline = initialControls) => {
      problems.push(
        ...(await layoutProblems(page, baseline, /menu|commands|journal/.test(label))).map(
          each => `${width}×${height}, ${label}: ${each}`,
        ),
      )
    }
    await check('in play')

    // The leader's menu must open above the control bar.
    await page.locator('svg.scene .member.leader').tap()
    const menuItems = await visibleBoxes(page, '.action-menu [role=menuitem]')
    const [bar] = await visibleBoxes(page, '.player-bar')
    expect(menuItems.length).toBeGreaterThan(1)
    problems.push(
      ...menuItems
        .filter(b => b.height < MIN_TARGET_PX || b.y < 0 || b.x < 0 || b.x + b.width > width)
        .map(b => `${width}×${height}, menu: ${b.name}`),
    )
    expect(menuItems[0].y + menuItems[0].height).toBeLessThanOrEqual(bar.y)
    await check('with a menu')
    await page
      .getByRole('menuitem', { name: /^Arrêter/ })
      .first()
      .tap()
    await expect.poll(() => page.locator('.verdict-line').textContent()).toMatch(/Plus de leader/)
    await check('after an act')

    // Seek to the start, where "previous event" is refused.
    const timeline = page.locator('.player-bar [role=slider]')
    await timeline.tap({ position: { x: 1, y: 22 } })
    await timeline.press('Home')
    await button('Événement précédent').tap()
    await expect.poll(() => page.locator('.refused').textContent()).not.toBe('')
    await check('with a refusal')
    await button('Plus de commandes').tap()
    await page.locator('.more').waitFor()
    await check('with all commands')
    await page.getByRole('radio', { name: 'Journal', exact: true }).tap()
    await check('with the journal')
    await page.getByRole('button', { name: 'Fermer le panneau' }).tap()

    await page.evaluate(hash => {
      location.hash = hash
    }, link)
    await button('Repère suivant').waitFor()
    const scenarioControls = await controlBoxes(page)
    await check('in a story', [])
    await button('Repère suivant').tap()
    await check('on the way to a cue', scenarioControls)
  }
  await context.close()
  expect(problems).toEqual([])
  expect(browserErrors).toEqual([])
})

/** Lists text that is clipped, overlapping or too small. Runs in the browser. */
function findIllegibleTexts([minFontPx, minShrunkPx]: readonly [number, number]): string[] {
  const [verdict, scene, caption] = ['.verdict-line', '.stage-scene svg.scene', '.run-caption'].map(selector =>
    document.querySelector(selector)!,
  )
  const frame = scene.parentElement!.getBoundingClientRect()
  const texts = [...scene.querySelectorAll('text')]
    .filter(
      text =>
        text.textContent.trim() !== '' && text.checkVisibility({ opacityProperty: true }) && !text.closest('.message'),
    )
    .map(text => ({
      text: text.textContent,
      box: text.getBoundingClientRect(),
      size: Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM()!.a,
    }))
  // Scenes draw labels 24 units high or more, and shrink those that do not fit their room, such as long commands.
  const standardLabelPx = 24 * (scene as SVGSVGElement).getScreenCTM()!.a
  // A line box is taller than its glyphs, so some vertical overlap is allowed.
  const overlaps = (a: DOMRect, b: DOMRect) =>
    a.left + 1 < b.right &&
    b.left + 1 < a.right &&
    Math.abs(a.top + a.bottom - b.top - b.bottom) < (a.height + b.height) / 2
  return [
    ...[verdict, caption]
      .filter(element => element.scrollHeight > element.clientHeight + 1)
      .map(element => `cut off: ${element.textContent}`),
    ...[...caption.querySelectorAll('p:not(:empty)')]
      .filter(p => p.checkVisibility() && p.getBoundingClientRect().top < frame.bottom - 1)
      .map(p => `over the scene: ${p.textContent}`),
    ...texts
      .filter(({ size }) => size < (size < standardLabelPx - 0.01 ? minShrunkPx : minFontPx))
      .slice(0, 1)
      .map(({ text, size }) => `${size.toFixed(1)} px: ${text}`),
    ...texts
      .filter(({ box }) => box.left < frame.left - 1 || box.right > frame.right + 1)
      .map(({ text }) => `out of the scene: ${text}`),
    ...texts.flatMap((a, i) =>
      texts
        .slice(0, i)
        .filter(b => overlaps(a.box, b.box))
        .map(b => `${a.text} on ${b.text}`),
    ),
  ]
}

/** CI checks the last caption of these; the long suite checks every caption of every scenario. */
const CROWDED_SCENARIOS = ['site-loss', 'two-two-one', 'kafka-three-sites', 'es-tiebreaker', 'two-clusters']

it.each(
  [
    [360, 640, 12, 8],
    [640, 360, 9.5, 7.5],
  ].slice(0, countForSuite(1, 2)),
)(
  'every simulated system is legible at %i × %i, with text of at least %d px, or %d if shrunk',
  async (width, height, minFontPx, minShrunkPx) => {
    const { context, browserErrors } = await deck.open({ viewport: { width, height }, hasTouch: true, isMobile: true })
    const page = await context.newPage()
    const problems: string[] = []
    for (const scenario of scenarios.filter(({ id }) => isLongSuite() || CROWDED_SCENARIOS.includes(id))) {
      const run = openRun(await loadWorld(scenario.world), scenario)
      for (const cue of [...scenario.story.filter(step => 'cue' in step).keys()].slice(isLongSuite() ? 0 : -1)) {
        const at = cueInstant(run, cue)
        await page.goto(
          `${deck.url}labo#${encodeLink({ scenario, seed: scenario.seed, settings: {}, log: [], at, cue })}`,
        )
        await page.locator(`.run[data-at="${at}"] .stage-scene svg.scene`).waitFor()
        await page.evaluate(() => document.fonts.ready)
        problems.push(
          ...(await page.evaluate(findIllegibleTexts, [minFontPx, minShrunkPx] as const)).map(
            each => `${scenario.id}, cue ${cue}: ${each}`,
          ),
        )
      }
    }
    await context.close()
    expect(problems).toEqual([])
    expect(browserErrors).toEqual([])
  },
)

it('no labels overlap on a laptop, with or without the details', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  const problems: string[] = []
  for (const id of ['etcd', ...challenges.map(({ scenario }) => scenario.id)]) {
    await page.goto('about:blank')
    await page.goto(`${deck.url}labo#${id}`)
    for (const showsDetails of [false, true]) {
      await page.getByLabel('Détails').setChecked(showsDetails)
      await page.evaluate(() => document.fonts.ready)
      const found = await page.evaluate(findIllegibleTexts, [0, 0] as const)
      problems.push(...found.map(each => `${id}, details ${showsDetails}: ${each}`))
    }
  }
  await context.close()
  expect(problems).toEqual([])
})

it('a tap near an element selects it', async () => {
  const { context } = await deck.open({ viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true })
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#etcd`)
  const client = page.locator('.stage-scene .client .square').first()
  const { x, y, width, height } = (await client.boundingBox())!
  const nearbyPoint = [x + width + 12, y + height / 2] as const
  expect(
    await page.evaluate(point => document.elementFromPoint(...point)!.closest('[role="button"]'), nearbyPoint),
  ).toBeNull()
  await page.touchscreen.tap(...nearbyPoint)
  await page.getByRole('menuitem', { name: 'Écrire x', exact: true }).waitFor()
  await context.close()
})
