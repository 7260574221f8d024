/**
 * Tests a slide that offers choices (`tests/support/choices.ts`): in two windows, in the player and on paper. Then the
 * article's comparison, where the reader chooses the failure.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContextOptions, Page } from 'playwright-chromium'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { outcomeOf } from '../../sim/run/choices.ts'
import { CHOICES_YAML, scenarioWithChoices as scenario } from '../support/choices.ts'
import { buildProject, copyProject } from '../support/project.ts'
import { architectureFiles } from '../support/scenarios.ts'
import { jumpTo, openPair, slideOf, type Pair } from './pair.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'

const SLIDES = `---
theme: none
title: Choix
fonts: { provider: none }
duration: 5min
---

# Début

---
layout: scene
scenario: ./cas.yaml
choices: true
---

# Au choix

<Run />

::texte::

[pannes]

<!--
[A] Votez.

[click] [choix stop-m1] [B] Premier passage. [/choix]

[choix stop-m2] [B] Second passage. [/choix]

[click] [A] Suite.
-->

---

# Fin
`
const NO = 2
const [byDefault, other] = scenario.choices!.map(choice => ({ ...choice, caption: outcomeOf(scenario, choice).cue }))

const folder = mkdtempSync(join(tmpdir(), 'deck-choices-'))
let deck: Deck

beforeAll(async () => {
  const [source, root] = [join(folder, 'source'), join(folder, 'project')]
  for (const path of [source, root]) mkdirSync(path)
  writeFileSync(join(source, 'slides.md'), SLIDES)
  writeFileSync(join(source, 'cas.yaml'), CHOICES_YAML.replace(/^.*then-m3.*\n/m, ''))
  copyProject(root, source)
  for (const [id, file] of Object.entries(architectureFiles)) {
    const name = id.replace(/[A-Z]/g, '-$&').toLowerCase()
    writeFileSync(join(root, `scenarios/comparaison/${name}.json`), JSON.stringify(file))
  }
  await buildProject(root, [], { DECK_URL: 'https://example.org' })
  deck = await startDeck(join(root, 'dist'), '/', root)
})

afterAll(async () => {
  await deck?.close()
  rmSync(folder, { recursive: true })
})

async function openWindows(): Promise<Pair> {
  const pair = await openPair(deck)
  onTestFinished(async () => {
    await pair.close()
    expect(pair.browserErrors).toEqual([])
  })
  await pair.open(NO)
  return pair
}

async function openPage(path: string, options?: BrowserContextOptions): Promise<Page> {
  const { context } = await deck.open(options)
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(deck.url + path)
  return page
}

const buttonOf = (page: Page, name: string, pressed?: boolean) =>
  slideOf(page, NO).getByRole('button', { name, pressed })

async function expectOutcome(pages: readonly Page[], { label, caption }: typeof other): Promise<void> {
  for (const page of pages) {
    await waitForSlide(page, NO, 1)
    await buttonOf(page, label, true).waitFor()
    await slideOf(page, NO).locator('.slide-caption', { hasText: caption }).waitFor()
  }
  const digests = await Promise.all(pages.map(page => slideOf(page, NO).locator('.run').getAttribute('data-digest')))
  expect(new Set(digests).size).toBe(1)
}

it.each(['presenter', 'projector'] as const)('plays a number pressed in the %s’s window in both', async name => {
  const pair = await openWindows()
  const playedPassage = pair.presenter.locator('.slidev-note [aria-current="true"]')
  await pair[name].keyboard.press('2')
  await expectOutcome(pair.both, other)
  expect(await playedPassage.textContent()).toContain('Second passage')

  await buttonOf(pair[name], byDefault.label).click()
  await expectOutcome(pair.both, byDefault)
  expect(await playedPassage.textContent()).toContain('Premier passage')

  await pair[name].keyboard.press('PageDown')
  await pair.settle(NO, 2)
})

it.each(['presenter', 'projector'] as const)('replays the choice with the clicker of the %s’s window', async name => {
  const pair = await openWindows()
  async function press(key: string, no: number, click: number): Promise<void> {
    await pair[name].keyboard.press(key)
    await pair.settle(no, click)
  }
  await pair[name].keyboard.press('2')
  await expectOutcome(pair.both, other)
  const detours: [key: string, no: number, click: number][][] = [
    [
      ['ArrowLeft', NO, 0],
      ['ArrowRight', NO, 1],
    ],
    [
      ['ArrowRight', NO, 2],
      ['ArrowLeft', NO, 1],
    ],
    [
      ['ArrowDown', NO + 1, 0],
      ['ArrowLeft', NO, 2],
      ['ArrowLeft', NO, 1],
    ],
    [
      ['ArrowLeft', NO, 0],
      ['ArrowLeft', NO - 1, 0],
      ['ArrowRight', NO, 0],
      ['ArrowRight', NO, 1],
    ],
  ]
  for (const detour of detours) {
    for (const step of detour) await press(...step)
    await expectOutcome(pair.both, other)
  }
})

it('plays the default with the clicker when the talk comes to the slide again', async () => {
  const { both, projector, settle } = await openWindows()
  await projector.keyboard.press('2')
  await expectOutcome(both, other)
  for (const no of [NO + 1, NO - 1, NO]) {
    await jumpTo(projector, no)
    await settle(no, 0)
  }
  await projector.keyboard.press('PageDown')
  await expectOutcome(both, byDefault)
})

it('keeps the choice when the projector’s window is reloaded', async () => {
  const { both, presenter, projector } = await openWindows()
  await presenter.keyboard.press('2')
  await expectOutcome(both, other)
  await projector.reload()
  await expectOutcome(both, other)
})

it.each(['presenter', 'projector'] as const)(
  'keeps the choice after a question opened in the %s’s window',
  async name => {
    const pair = await openWindows()
    await pair[name].keyboard.press('2')
    await expectOutcome(pair.both, other)
    await pair[name].keyboard.press('g')
    await pair[name].locator('input:focus').fill('1')
    await pair[name].keyboard.press('Enter')
    for (const page of pair.both) await waitForSlide(page, 1, 0)
    await pair[name].keyboard.press('Backspace')
    await expectOutcome(pair.both, other)
  },
)

it('leaves digits to the G dialog', async () => {
  const { projector, restart } = await openWindows()
  await restart(NO, projector)
  expect(
    await slideOf(projector, NO)
      .getByRole('button', { pressed: true, name: /Arrêter/ })
      .count(),
  ).toBe(0)
})

it('offers buttons on a phone, and gives the speech of the played choice only', async () => {
  const page = await openPage(`${NO}?replay=1`, { viewport: { width: 390, height: 664 }, hasTouch: true })
  await buttonOf(page, other.label).tap()
  await expectOutcome([page], other)
  expect(await page.locator('.spoken').innerText()).toMatch(/^\S+\sSecond passage\.$/)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
})

it('prints every outcome', async () => {
  const page = await openPage(`${NO}?print=clicks&clicks=1`)
  for (const { caption } of [byDefault, other])
    await slideOf(page, NO).locator('figure', { hasText: caption }).locator('.scene').waitFor()
})

describe('the article’s comparison', () => {
  const laneOf = (page: Page, name: string) => page.locator('.lane', { has: page.getByText(name, { exact: true }) })
  const statusOf = (page: Page, name: string) => laneOf(page, name).locator('.status').innerText()

  async function openComparison(options: BrowserContextOptions): Promise<Page> {
    const page = await openPage('lire/', { viewport: { width: 390, height: 664 }, ...options })
    if (options.javaScriptEnabled !== false) await page.locator('.interactive').waitFor()
    await page.locator('.comparison-figure').scrollIntoViewIfNeeded()
    return page
  }

  it('shows the same end without scripts as with reduced motion, and starts no worker', async () => {
    const pages = [
      await openComparison({ javaScriptEnabled: false }),
      await openComparison({ reducedMotion: 'reduce' }),
    ]
    const [prerendered, live] = await Promise.all(
      pages.map(page => page.locator('.lane .status:visible').allInnerTexts()),
    )
    expect(new Set(prerendered).size).toBeGreaterThan(3)
    expect(live).toEqual(prerendered)
    expect(pages[1].workers()).toEqual([])
    expect((await pages[1].locator('.comparison-figure').boundingBox())!.height).toBeLessThan(664)
  })

  it('keeps its bars, legend, sites and chosen button in forced colours', async () => {
    const page = await openComparison({ reducedMotion: 'reduce', forcedColors: 'active' })
    const colourOf = (selector: string) =>
      page
        .locator(`.comparison-figure ${selector}`)
        .first()
        .evaluate(part => getComputedStyle(part).backgroundColor)
    const plain = await colourOf('[aria-pressed=false]')
    for (const selector of ['.track .bad', '.legend .bad', '.sites span', '[aria-pressed=true]'])
      expect(await colourOf(selector), selector).not.toBe(plain)
  })

  it('plays the chosen failure from its start', async () => {
    const page = await openComparison({ reducedMotion: 'no-preference' })
    await page.getByRole('button', { name: 'Lien coupé' }).click()
    await expect.poll(() => statusOf(page, '2/1')).toContain('échouent')
    await expect.poll(() => statusOf(page, '2/1')).toContain('dépend du routeur')
  })

  it('recomputes the manual recoveries, and only those, with a slower decision', async () => {
    const page = await openComparison({ reducedMotion: 'reduce' })
    const minutesOf = async (name: string) => Number(/(\d+)\smin/.exec(await statusOf(page, name))?.[1])
    const [manual, automatic] = [await minutesOf('2/1'), await statusOf(page, 'Trois zones')]
    // From 5 to 10 minutes.
    await page.locator('.comparison-figure summary').click()
    await page.getByRole('slider', { name: 'Se lever' }).press('ArrowRight')
    await expect.poll(() => minutesOf('2/1')).toBe(manual + 5)
    expect(await statusOf(page, 'Trois zones')).toBe(automatic)
  })

  it.each(['Trois zones', 'Deux clusters'])('opens « %s » on a scene that follows the clock', async name => {
    const page = await openComparison({ reducedMotion: 'reduce' })
    await laneOf(page, name).click()
    const scene = page.locator('.comparison-figure .scene')
    const atEnd = await scene.textContent()
    await page.getByRole('slider', { name: 'Temps' }).fill('0.01')
    await expect.poll(() => scene.textContent()).not.toBe(atEnd)
    await page.getByRole('button', { name: 'Revoir les six' }).click()
    expect(await page.locator('.lane:visible').count()).toBe(6)
  })
})
