/**
 * Tests the lab: its layout, the links to it from slides, and its sharing features. CI uses only a phone's
 * screen; the long suite adds a desktop's.
 */
import { readFile } from 'node:fs/promises'
import type { BrowserContext, Download, Page } from 'playwright-chromium'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { scenarios } from '../support/scenarios.ts'
import { digestOf } from '../../sim/run/digest.ts'
import { ENGINE_VERSION } from '../../sim/run/limits.ts'
import { encodeLink, playedScenario, type SharedRun } from '../../sim/formats/link.ts'
import { cueInstant, frameAt, openRun } from '../../sim/run/run.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { countForSuite } from '../support/amount.ts'
import { decodeLink } from '../support/links.ts'
import { stating } from '../support/stating.ts'
import { findScenario } from './frames.ts'
import { audit, AXE_SOURCE } from './audit.ts'
import { waitForSlide, startDeck, waitForFrames, type Deck } from './support.ts'

const DESKTOP = { viewport: { width: 1366, height: 768 } }
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true }

const etcd = await loadWorld('etcd')
let deck: Deck

beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

async function openPage(
  options: object = DESKTOP,
): Promise<{ page: Page; context: BrowserContext; browserErrors: string[] }> {
  const { context, browserErrors } = await deck.open(options)
  await context.addInitScript({ content: AXE_SOURCE })
  return { page: await context.newPage(), context, browserErrors }
}

/** Decodes a lab URL (scenario, user actions in `log`, time) and computes in Node the hash of the state to show. */
function decodeUrl(labUrl: string): { run: SharedRun; digest: string } {
  const link = decodeLink(new URL(labUrl).hash.slice(1), id => scenarios.find(s => s.id === id), etcd)
  if (!link.ok) throw new Error(link.error)
  const { run } = link
  return { run, digest: digestOf(frameAt(openRun(etcd, playedScenario(run), run.log), run.at)) }
}

/**
 * Waits for playback to pause, which sets `data-digest` to the hash of the displayed state. Then asserts that this is
 * the state encoded in the page's URL, and returns the decoded URL.
 */
async function expectFrameOfUrl(page: Page): Promise<SharedRun> {
  await expect
    .poll(() => page.locator('main.run').evaluate(main => (main as HTMLElement).dataset.digest ?? ''))
    .not.toBe('')
  const { run, digest } = decodeUrl(page.url())
  expect(await page.locator('main.run').getAttribute('data-digest')).toBe(digest)
  return run
}

/** Opens the lab on its default cluster. */
async function openLab(page: Page): Promise<void> {
  await page.goto(`${deck.url}labo#etcd`)
  await page.locator('.stage-scene svg.scene').waitFor()
}

async function openScenario(page: Page, id: string): Promise<void> {
  const { title } = findScenario(id)
  await page.goto(`${deck.url}labo#histoires`)
  await page.getByLabel('Chercher').fill(title)
  await page.locator('.gallery a', { hasText: title }).first().click()
  await page.locator('.lab h2', { hasText: title }).waitFor()
  await page.getByRole('button', { name: 'Repère suivant' }).waitFor()
}

/** A RegExp names a button. A string names a panel's radio button, except for the link to the lab. */
const chooseFromMoreMenu = async (page: Page, name: string | RegExp) => {
  await page.getByRole('button', { name: 'Plus de commandes' }).click()
  await page
    .locator('.more')
    .getByRole(
      typeof name === 'string' && name === 'Ouvrir au labo' ? 'link' : name instanceof RegExp ? 'button' : 'radio',
      { name },
    )
    .click()
}
const horizontalOverflow = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth - innerWidth)

/** Controls smaller than the 24 px minimum target size. */
const smallTargets = (page: Page) =>
  page.locator('.lab :is(button, a, input, select, summary)').evaluateAll(all =>
    all.flatMap(each => {
      const { width, height } = each.getBoundingClientRect()
      return each.checkVisibility() && (width < 24 || height < 24)
        ? [`${each.outerHTML.slice(0, 80)} ${width}×${height}`]
        : []
    }),
  )

describe.each(
  [
    ['on a phone', PHONE],
    ['on a desktop', DESKTOP],
  ].slice(0, countForSuite(1, 2)) as [string, typeof DESKTOP][],
)('%s', (_, options) => {
  it('everything fits, with each panel, menu and dialog, and axe finds nothing serious', async () => {
    const { page, context, browserErrors } = await openPage(options)
    const problems: string[] = []
    async function check(label: string): Promise<void> {
      const found = [...(await audit(page)), ...(await smallTargets(page))]
      if ((await horizontalOverflow(page)) > 0) found.push(`${await horizontalOverflow(page)} px too wide`)
      problems.push(...found.map(each => `${label}: ${each}`))
    }
    await openLab(page)
    await check('bench')
    await page.getByRole('link', { name: 'Histoires' }).click()
    await page.locator('.gallery .picture svg').first().waitFor()
    await check('gallery')
    await page.getByRole('link', { name: 'Tester mon architecture' }).first().click()
    await page.locator('.architecture-lab svg.scene').waitFor()
    await check('architecture')
    await openScenario(page, 'shop-partition')
    for (let i = 0; i < 3; i++) await page.getByRole('button', { name: 'Repère suivant' }).click()
    for (const panel of ['Journaux répliqués', 'Clients', 'Quorum', 'Console', 'Journal']) {
      await chooseFromMoreMenu(page, panel)
      await page.locator('.stage-panel').waitFor()
      await check(panel)
    }
    await page.locator('svg.scene .member, svg.scene [role=button]').first().click()
    await page.locator('.action-menu, [role=menu]').first().waitFor()
    await check('menu')
    await page.keyboard.press('Escape')
    await page.keyboard.press('/')
    await page.locator('.listing').waitFor()
    await check('all actions')
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Comparer avec une variante' }).click()
    await page.locator('.comparison').waitFor()
    await check('comparison')
    if (options === PHONE) await page.getByRole('button', { name: 'Plus de commandes' }).click()
    await page.getByRole('button', { name: 'Partager…' }).click()
    await page.getByRole('button', { name: 'Code QR' }).click()
    await check('share')
    await context.close()
    expect(problems).toEqual([])
    expect(browserErrors).toEqual([])
  })

  it('keeps an action through a reload while the bench is still playing', async () => {
    const { page, context } = await openPage({ ...options, reducedMotion: 'no-preference' })
    await openLab(page)
    await page.keyboard.press('/')
    await page.locator('.listing').getByText('Arrêter m1').first().click()
    // On a busy machine, the action waits until its run is recorded.
    await page.locator('.member.down[aria-label^="m1,"]').waitFor()
    await page.getByRole('button', { name: 'Mettre en pause' }).waitFor()
    await page.reload()
    const { log, at } = await expectFrameOfUrl(page)
    expect(log).toMatchObject([{ action: { type: 'crash', member: 'm1' } }])
    expect(at).toBeGreaterThanOrEqual(log[0].at)
    await context.close()
  })

  it('keeps the URL in sync with a custom cluster through an action, a reload and an undo', async () => {
    const { page, context, browserErrors } = await openPage(options)
    await openLab(page)
    // Three sites.
    await page.getByLabel('3', { exact: true }).check()
    await page.getByText('Réglages avancés').click()
    await page.getByLabel('Une machine en réserve par site').check()
    await page.getByRole('button', { name: 'Construire ce cluster' }).click()
    await page.getByRole('button', { name: 'Mettre en pause' }).click()
    await expectFrameOfUrl(page)
    expect(await page.locator('main.run').innerText()).toContain('kubectl C')
    await page.keyboard.press('/')
    await page.locator('.listing').getByText('Arrêter m1', { exact: false }).first().click()
    expect((await expectFrameOfUrl(page)).log).toMatchObject([{ action: { type: 'crash', member: 'm1' } }])
    const before = await page.locator('main.run').getAttribute('data-digest')
    await page.reload()
    expect((await expectFrameOfUrl(page)).log).toHaveLength(1)
    expect(await page.locator('main.run').getAttribute('data-digest')).toBe(before)
    await page.getByRole('button', { name: /^Annuler/ }).click()
    expect((await expectFrameOfUrl(page)).log).toEqual([])
    await page.getByText('Hasard et mesures').click()
    await page.getByRole('button', { name: 'Autre tirage' }).click()
    await expect.poll(() => decodeUrl(page.url()).run.seed).toBe(2)
    await expectFrameOfUrl(page)
    await context.close()
    expect(browserErrors).toEqual([])
  })

  it('opens a link without reloading, and explains a damaged one or one from another engine version', async () => {
    const { page, context, browserErrors } = await openPage(options)
    const [replication] = scenarios.filter(s => s.id === 'replication')
    const run: SharedRun = {
      scenario: replication,
      seed: replication.seed,
      settings: {},
      log: [],
      at: cueInstant(openRun(etcd, replication), 2),
      cue: 2,
    }
    await page.goto(`${deck.url}labo#${encodeLink(run)}`)
    expect(await expectFrameOfUrl(page)).toMatchObject(run)
    const setHash = (fragment: string) =>
      page.evaluate(hash => {
        location.hash = hash
      }, fragment)
    await setHash(encodeLink(run).slice(0, -2))
    await expect.poll(() => page.locator('.notice').textContent()).toEqual(stating('lien', 'abîmé'))
    await setHash(encodeLink({ ...run, at: run.at + 1_000_000 }, { engine: ENGINE_VERSION + 1 }))
    await expect.poll(() => page.locator('.notice').textContent()).toMatch(/autre version du simulateur/)
    expect((await expectFrameOfUrl(page)).at).toBe(run.at + 1_000_000)
    await page.goBack()
    await page.getByRole('link', { name: /^(?:Toutes les h|H)istoires$/ }).click()
    await page.locator('.gallery').waitFor()
    await context.close()
    expect(browserErrors).toEqual([])
  })
})

it.each(
  [
    ['on a phone', { ...PHONE, viewport: { width: 390, height: 844 } }],
    ['on a desktop', DESKTOP],
  ].slice(0, countForSuite(1, 2)) as [string, typeof DESKTOP][],
)('shows the outcome when a visitor stops the leader, %s', async (_, options) => {
  const { page, context, browserErrors } = await openPage({ ...options, reducedMotion: 'no-preference' })
  await openLab(page)
  const verdict = page.locator('.verdict-line')
  const { height } = options.viewport
  for (const element of [verdict, page.locator('.stage-scene svg.scene')]) {
    const box = (await element.boundingBox())!
    expect([box.y >= 0, box.y + box.height <= height]).toEqual([true, true])
  }
  expect(await page.title()).toMatch(/Labo/)
  const stopLeader = async () => {
    const leader = /m\d/.exec(await verdict.innerText())![0]
    await page.keyboard.press('/')
    await page.locator('.listing').getByText(`Arrêter ${leader}`).first().click()
    return leader
  }
  await expect.poll(() => verdict.innerText()).toMatch(/Tout va bien\s:\s+m\d est leader\./)
  const firstLeader = await stopLeader()
  await expect
    .poll(() => verdict.innerText())
    .toEqual(stating('…', 'est leader', 2, 3, 'suffisent', 'personne', 'intervenir'))
  expect(await stopLeader()).not.toBe(firstLeader)
  await expect.poll(() => verdict.innerText()).toEqual(stating('personne', 'écrire', 1, 3, 2, '…'))
  await context.close()
  expect(browserErrors).toEqual([])
})

it('pauses a run while its tab is hidden', async () => {
  const { context } = await deck.open({ reducedMotion: 'no-preference' })
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#etcd`)
  await page.getByRole('button', { name: 'Mettre en pause' }).waitFor()
  const readTime = async () => Number(await page.locator('.run').getAttribute('data-at'))
  const setVisibility = (value: string) =>
    page.evaluate(state => {
      Object.defineProperty(document, 'visibilityState', { value: state, configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
    }, value)
  await setVisibility('hidden')
  const timeWhenHidden = await readTime()
  await waitForFrames(page, 12)
  expect(await readTime()).toBe(timeWhenHidden)
  await setVisibility('visible')
  await expect.poll(readTime).toBeGreaterThan(timeWhenHidden)
  await context.close()
})

it.each(
  [
    ['on a phone', PHONE],
    ['on a desktop', DESKTOP],
  ].slice(0, countForSuite(1, 2)) as [string, typeof DESKTOP][],
)('with five members on three sites, %s: shows latencies, and no message covers a label', async (_, options) => {
  const { page, context } = await openPage({ ...options, reducedMotion: 'no-preference' })
  await openLab(page)
  await page.locator('[name=sites]').nth(2).check()
  await page.getByLabel('Un membre de plus sur A').click()
  await page.getByLabel('Un membre de plus sur B').click()
  await page.getByText('Réglages avancés').click()
  await page.getByLabel('Aller-retour entre sites').fill('20')
  await page.getByRole('button', { name: 'Construire ce cluster' }).click()
  const scene = page.locator('.stage-scene svg.scene')
  await scene.getByRole('button', { name: /^m5/ }).waitFor()
  if (options === DESKTOP) await page.getByLabel('Détails').check()
  await scene.scrollIntoViewIfNeeded()
  expect(
    await scene
      .locator('.link text')
      .evaluateAll(all =>
        all.filter(text => text.checkVisibility({ opacityProperty: true })).map(text => text.textContent),
      ),
  ).toEqual(Array(3).fill('20\u00A0ms'))
  // Makes `elementFromPoint` see the messages.
  await page.addStyleTag({ content: '.message * { pointer-events: all }' })
  const covered = await scene.evaluate(async svg => {
    const found = new Set<string>()
    // Counts only the animation frames in which a message is drawn.
    for (let frames = 0; frames < 60; frames += svg.querySelector('.message rect') ? 1 : 0) {
      await new Promise(requestAnimationFrame)
      for (const label of svg.querySelectorAll(
        '.member :is(.name, .role), .site-name text, .link text, .square text',
      )) {
        const { x, y, width, height } = label.getBoundingClientRect()
        if (document.elementFromPoint(x + width / 2, y + height / 2)!.closest('.message, .message-grip'))
          found.add(label.textContent)
      }
    }
    return [...found]
  })
  expect(covered).toEqual([])
  await context.close()
})

it('a focused slider receives the arrow keys', async () => {
  const { page, context, browserErrors } = await openPage()
  await openLab(page)
  await page.getByText('Hasard et mesures').click()
  await page.getByRole('button', { name: 'Distance et disques' }).click()
  const slider = page.getByRole('slider', { name: 'Aller-retour entre sites' })
  await slider.click()
  const start = Number(await slider.inputValue())
  for (const key of ['ArrowLeft', 'ArrowLeft', 'ArrowDown', 'ArrowUp']) await page.keyboard.press(key)
  expect(Number(await slider.inputValue())).toBe(start - 2)
  await context.close()
  expect(browserErrors).toEqual([])
})

describe('sharing', () => {
  async function download(page: Page, name: RegExp): Promise<Download> {
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()])
    return file
  }

  it('exports the current run as link, SVG, PNG, video and trace, and imports the trace', async () => {
    const { page, context, browserErrors } = await openPage({
      ...DESKTOP,
      permissions: ['screen-wake-lock', 'clipboard-read', 'clipboard-write'],
    })
    await openScenario(page, 'election')
    await page.getByRole('button', { name: 'Repère suivant' }).click()
    await page.getByRole('button', { name: 'Partager…' }).click()
    await page.getByRole('button', { name: 'Copier le lien' }).click()
    await expect.poll(() => page.locator('.copy-status').textContent()).toBe('Lien copié.')
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(page.url())
    const svg = await readFile(await (await download(page, /SVG/)).path(), 'utf8')
    expect(svg).toMatch(/^<svg [^>]*viewBox=/)
    expect(svg).toContain('m1')
    expect(svg).toContain(`${findScenario('election').title}</text>`)
    expect(/<desc[^>]*>([^<]*)/.exec(svg)![1]).toEqual(stating('…', 's.', 2, 'voix', 3, 'm1', 'site A', 'rôle', '…'))
    expect((await readFile(await (await download(page, /PNG/)).path())).subarray(1, 4).toString()).toBe('PNG')
    const video = await download(page, /film/)
    expect(video.suggestedFilename()).toMatch(/^[a-z0-9-]+-de-[\d,]+s-a-[\d,]+s\.(?:mp4|webm)$/)
    expect((await readFile(await video.path())).length).toBeGreaterThan(5_000)
    const trace = await (await download(page, /JSON/)).path()
    await page.keyboard.press('Escape')
    await expect.poll(() => page.locator('dialog').count()).toBe(0)
    const { run } = decodeUrl(page.url())
    await page.goto(`${deck.url}labo#etcd`)
    await page.locator('.trace-drop input').setInputFiles(trace)
    await expect
      .poll(() => page.locator('.trace-drop [role=status]').textContent())
      .toContain('les événements sont les mêmes')
    await expect.poll(() => new URL(page.url()).hash).not.toBe('')
    expect(await expectFrameOfUrl(page)).toEqual(run)
    await context.close()
    expect(browserErrors).toEqual([])
  })

  it('shares the run of a slide and opens it in the lab, without blocking the clicker', async () => {
    const { page, context, browserErrors } = await openPage()
    const electionSlide = deck.slides.find(r => r.scenario === 'election')!
    await page.goto(`${deck.url}${electionSlide.no}?clicks=1`)
    await waitForSlide(page, electionSlide.no, 1)
    const slide = page.locator(`#slideshow .slidev-page-${electionSlide.no} .run`)
    const digest = await slide.getAttribute('data-digest')
    await slide.getByRole('button', { name: 'Plus de commandes' }).click()
    const [tab] = await Promise.all([
      context.waitForEvent('page'),
      slide.getByRole('link', { name: 'Ouvrir au labo' }).click(),
    ])
    await tab.locator('svg.scene').waitFor()
    expect((await expectFrameOfUrl(tab)).cue).toBe(1)
    expect(await tab.locator('main.run').getAttribute('data-digest')).toBe(digest)
    await slide.getByRole('button', { name: 'Partager…' }).click()
    const labUrl = await page.locator('#share-link').inputValue()
    expect(decodeUrl(labUrl).digest).toBe(digest)
    expect(new URL(labUrl).hash.length).toBeLessThanOrEqual(300)
    await page.keyboard.press('PageDown')
    await waitForSlide(page, electionSlide.no, 2)
    await expect.poll(() => page.locator('dialog').count()).toBe(0)
    // The lab tab does not follow the talk's navigation.
    await page.keyboard.press('PageDown')
    await waitForSlide(page, electionSlide.no, 3)
    expect(new URL(tab.url()).pathname).toBe('/labo')
    await context.close()
    expect(browserErrors).toEqual([])
  })

  it('on a phone a tap on a slide’s run offers the lab first', async () => {
    const { page, context, browserErrors } = await openPage({ ...PHONE, viewport: { width: 390, height: 844 } })
    const electionSlide = deck.slides.find(r => r.scenario === 'election')!
    await page.goto(`${deck.url}${electionSlide.no}`)
    await waitForSlide(page, electionSlide.no, 0)
    const slide = page.locator(`#slideshow .slidev-page-${electionSlide.no} .run`)
    const tap = async () => {
      const box = (await slide.locator('svg.scene').boundingBox())!
      await page.touchscreen.tap(box.x + box.width / 3, box.y + box.height / 2)
    }
    await tap()
    const link = slide.getByRole('link', { name: 'Ouvrir au labo' })
    await link.waitFor()
    expect((await link.boundingBox())!.height).toBeGreaterThanOrEqual(24)
    expect(await audit(page)).toEqual([])
    const [tab] = await Promise.all([context.waitForEvent('page'), link.tap()])
    await tab.locator('svg.scene').waitFor()
    expect((await expectFrameOfUrl(tab)).scenario.id).toBe(electionSlide.scenario)
    await slide.getByRole('button', { name: 'Rester ici' }).tap()
    expect(await slide.locator('.phone-offer').count()).toBe(0)
    await context.close()
    expect(browserErrors).toEqual([])
  })
})

it('the lab does not download the presenter view or the drawing tools', async () => {
  const { page, context } = await openPage()
  const files: string[] = []
  page.on('response', response => files.push(new URL(response.url()).pathname))
  await page.goto(`${deck.url}labo`, { waitUntil: 'networkidle' })
  expect(files.length).toBeGreaterThan(5)
  expect(files.filter(file => /presenter|drauu|monaco|rehears|SpeakerTools|DrawingControls/i.test(file))).toEqual([])
  await context.close()
})
