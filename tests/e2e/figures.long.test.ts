/** Tests the figures of the article on a phone and on a laptop: how they play, their choices, and the board's bet. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContextOptions, Locator } from 'playwright-chromium'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { CHOICES_YAML } from '../support/choices.ts'
import { buildProject, copyProject } from '../support/project.ts'
import { checkFigures, heightOf, READER_SCREENS, scrollToFigure } from './figure-checks.ts'
import { startDeck, type Deck } from './support.ts'

const LONG_TEXT = 'Un paragraphe qui éloigne les figures les unes des autres.\n\n'.repeat(60)
const runSlide = (alias: string, text: string) =>
  `---\nrouteAlias: ${alias}\nlayout: scene\nscenario: scenarios/choix.yaml\nclicks: 2\n---\n\n# ${alias}\n\n<Run />\n\n::texte::\n\n${text}\n`
const SLIDES = [
  '---\ntheme: none\ntitle: Figures\nfonts: { provider: none }\nrouteAlias: accueil\n---\n\n# Figures\n\n::texte::\n',
  LONG_TEXT,
  runSlide('premier', '[image 1]'),
  runSlide('voisin', `[image 1]\n\n${LONG_TEXT}`),
  runSlide('lointain', `[image]\n\n${LONG_TEXT}`),
  runSlide('patient', `[essai] Essayez.\n\n[image 1]\n\n${LONG_TEXT}`),
  `---\nrouteAlias: pari\nclicks: 1\n---\n\n# Pari\n\n<Board name="pari" bet versus="2/1" :placings="['2/1', '2/2']" alt="Deux sites." />\n`,
  '---\nrouteAlias: dessin\n---\n\n# Dessin\n\n<Picture name="contexte" />\n',
  '---\nrouteAlias: annexe\nappendix: true\nclicks: 1\n---\n\n# Annexe\n\n<Architectures :step="$clicks" alt="Un tableau." />\n\n::texte::\n\n## Des figures en annexe\n\nUn détail.\n\n[image]\n',
].join('\n')
const POLL = { interval: 100 }

const root = mkdtempSync(join(tmpdir(), 'deck-figures-'))
let deck: Deck
beforeAll(async () => {
  copyProject(root)
  writeFileSync(join(root, 'scenarios/choix.yaml'), CHOICES_YAML)
  writeFileSync(join(root, 'slides.md'), SLIDES)
  await buildProject(root, [], { DECK_URL: 'https://example.org' })
  deck = await startDeck(join(root, 'dist'), '/', root)
})
afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true, force: true })
})

async function openArticle(options: BrowserContextOptions) {
  const { context, browserErrors } = await deck.open({ reducedMotion: 'no-preference', ...options })
  onTestFinished(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
  const page = await context.newPage()
  await page.goto(`${deck.url}lire/`)
  if (options.javaScriptEnabled !== false) await page.locator('.interactive').waitFor()
  const [first, neighbour, far, waiting] = await page.locator('.run-figure').all()
  return { page, first, neighbour, far, waiting }
}

const expectResult = (figure: Locator, text: string) =>
  expect.poll(() => figure.locator('.result').innerText(), POLL).toBe(text)
const isPlaying = (figure: Locator) => figure.evaluate(element => element.classList.contains('playing'))
const press = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true }).click()

describe.each(Object.entries(READER_SCREENS))('on a %s', (_, screen) => {
  it('every figure and every choice is legible, fits the screen and keeps its size', async () => {
    expect(await checkFigures(deck, screen)).toEqual([])
  })

  it('a figure plays once, from the healthy state, and exists only near the viewport', async () => {
    const { page, first, far } = await openArticle(screen)
    expect(await page.locator('.run-figure .scene').count()).toBe(0)
    const height = await heightOf(far)
    await scrollToFigure(far)
    for (const caption of ['Tout va bien.', 'm1 est arrêté.', 'm1 est revenu.']) {
      await expectResult(far, caption)
      expect(await heightOf(far)).toBe(height)
    }
    await expect.poll(() => isPlaying(far), POLL).toBe(false)

    await scrollToFigure(first)
    await far.locator('.scene').waitFor({ state: 'detached' })
    await scrollToFigure(far)
    await expectResult(far, 'm1 est revenu.')
    expect(await isPlaying(far)).toBe(false)
  })

  it('a choice interrupts the story, and a reset returns to the healthy state', async () => {
    const { far } = await openArticle(screen)
    await scrollToFigure(far)
    await press(far, 'Arrêter m2')
    await expectResult(far, 'm2 est arrêté.')
    expect(await isPlaying(far)).toBe(false)
    await press(far, 'Revenir au départ')
    await expectResult(far, 'Tout va bien.')
    expect(await far.locator('[aria-pressed=true]').count()).toBe(0)
  })

  it('a figure that the reader is asked to break waits for them', async () => {
    const { waiting } = await openArticle(screen)
    await scrollToFigure(waiting)
    await expectResult(waiting, 'Tout va bien.')
    expect(await isPlaying(waiting)).toBe(false)
    await press(waiting, 'Arrêter m2')
    await expectResult(waiting, 'm2 est arrêté.')
  })

  it('the board answers the bet only when asked', async () => {
    const { page } = await openArticle(screen)
    const board = page.locator('.board-figure')
    const height = await heightOf(board)
    await press(board, 'Éteindre B')
    expect(await board.locator('.result').innerText()).toMatch(/2 sur 4(?!.*quorum)/)
    await press(board, 'Pire')
    await press(board, 'La réponse')
    await board.getByText('Pari gagné').waitFor()
    expect(await board.locator('.result').innerText()).toContain('quorum perdu')
    await press(board, 'Un control plane de plus sur A')
    expect(await board.locator('.result').innerText()).toMatch(/3 sur 5.*quorum atteint/)
    expect(await heightOf(board)).toBe(height)
  })
})

it('on a phone, the figure that a swipe ends on is drawn in its place, and plays', async () => {
  const { page, far } = await openArticle(READER_SCREENS.phone)
  const middleOf = (figure: Locator) =>
    figure.evaluate(element => {
      const { top, height } = element.getBoundingClientRect()
      return Math.round(scrollY + top + height / 2)
    })
  const middle = await middleOf(far)
  await page.evaluate(async target => {
    for (let frame = 1; frame <= 120; frame++) {
      scrollTo(0, ((target - innerHeight / 2) * frame) / 120)
      await new Promise(requestAnimationFrame)
    }
  }, middle)
  await expectResult(far, 'm1 est arrêté.')
  expect(await middleOf(far)).toBe(middle)
})

it('of two figures in view, one waits for the other, and a choice stops the one that plays', async () => {
  const { page, first, neighbour } = await openArticle({ viewport: { width: 1440, height: 1200 } })
  const mostPlaying = await page.evaluateHandle(() => {
    const seen = { count: 0 }
    new MutationObserver(() => {
      seen.count = Math.max(seen.count, document.querySelectorAll('.run-figure.playing').length)
    }).observe(document.body, { subtree: true, attributeFilter: ['class'] })
    return seen
  })
  await first.evaluate(element => scrollBy(0, element.getBoundingClientRect().top - 80))
  await expect.poll(() => isPlaying(first), POLL).toBe(true)
  await expect.poll(() => isPlaying(neighbour), POLL).toBe(true)
  await press(first, 'Arrêter m2')
  await expectResult(neighbour, 'm1 est arrêté.')
  await expectResult(first, 'm2 est arrêté.')
  expect(await mostPlaying.evaluate(({ count }) => count)).toBe(1)
})

it('with reduced motion, a figure shows its key frame and does not play', async () => {
  const { far } = await openArticle({ reducedMotion: 'reduce' })
  await scrollToFigure(far)
  await expectResult(far, 'm1 est revenu.')
  expect(await isPlaying(far)).toBe(false)
})

it('without scripts, a figure shows its key frame and no button', async () => {
  const { far } = await openArticle({ javaScriptEnabled: false })
  const address = new URL((await far.getByRole('img', { name: 'm1 est revenu.' }).getAttribute('src'))!, deck.url)
  expect(await far.getByRole('button').count()).toBe(0)
  await far.page().goto(address.href)
  expect(await far.page().locator('text:visible').allTextContents()).toEqual(expect.arrayContaining(['m1', 'm2', 'm3']))
  expect(await far.page().locator('svg > svg[id][viewBox]:visible').count()).toBe(1)
})

it('says what to try on screen, but not on paper', async () => {
  const { page } = await openArticle({})
  const hint = page.getByText('Essayez.', { exact: true })
  expect(await hint.isVisible()).toBe(true)
  await page.emulateMedia({ media: 'print' })
  expect(await hint.isVisible()).toBe(false)
})

it('the objects of a figure are one tab stop, and the arrow keys go through them', async () => {
  const { page, far } = await openArticle({ reducedMotion: 'reduce' })
  await scrollToFigure(far)
  const focused = () => far.locator('.scene :focus').getAttribute('aria-label')
  const firstChoice = far.locator('.choice').first()
  await firstChoice.press('Shift+Tab')
  const first = await focused()
  await page.keyboard.press('ArrowRight')
  const second = await focused()
  expect(second).not.toBe(first)
  await page.keyboard.press('Tab')
  expect(await firstChoice.evaluate(button => button.matches(':focus'))).toBe(true)
  await page.keyboard.press('Shift+Tab')
  expect(await focused()).toBe(second)
  await page.keyboard.press('Shift+Tab')
  expect(await far.locator(':focus').count()).toBe(0)
})

it('on a phone, the time left goes down as the reader goes on', async () => {
  const { page, first, far } = await openArticle(READER_SCREENS.phone)
  const minutesLeft = async () => Number(/\d+/.exec(await page.locator('.time-left:visible').innerText()))
  await scrollToFigure(first)
  const atFirst = await minutesLeft()
  await far.evaluate(element => element.scrollIntoView())
  await expect.poll(minutesLeft, POLL).toBeLessThan(atFirst)
})

it('folds what follows the main text, and unfolds it for a search, a reload and paper', async () => {
  const { page } = await openArticle({})
  const parts = [page.locator('.passage').getByText('Un détail.'), page.locator('.lire-glossary dt').first()]
  const visibility = () => Promise.all(parts.map(part => part.isVisible()))
  expect(await page.locator('.lire-end + .chapter .fold').count()).toBe(1)
  expect(await visibility()).toEqual([false, false])
  await page.emulateMedia({ media: 'print' })
  expect(await visibility()).toEqual([true, true])
  await page.emulateMedia({ media: 'screen' })

  await page.keyboard.press('/')
  await page.locator('#lire-recherche').fill('Un détail')
  await page.locator('.results a[href="#diapositive-annexe"]').click()
  await expect.poll(visibility, POLL).toEqual([true, false])
  await page.reload()
  await page.locator('.interactive').waitFor()
  await expect.poll(visibility, POLL).toEqual([true, false])
})

it('finds a heading before the passages that only mention the words', async () => {
  const { page } = await openArticle({})
  await page.keyboard.press('/')
  await page.locator('#lire-recherche').fill('des figures')
  await expect.poll(() => page.locator('.results strong').first().innerText(), POLL).toBe('Des figures en annexe')
})

it('a drawing with steps plays them from the first', async () => {
  const { page } = await openArticle(READER_SCREENS.phone)
  await page.locator('.lire-menu summary').tap()
  await page.locator('.lire-menu a[href="#diapositive-annexe"]').tap()
  const step = page.locator('.chapter .fold .lire-frame .step')
  for (const text of ['Étape 1 sur 2', 'Étape 2 sur 2']) await expect.poll(() => step.innerText(), POLL).toBe(text)
})

it('Back returns to where the reader was before following a link', async () => {
  const { page, far } = await openArticle(READER_SCREENS.phone)
  await far.evaluate(element => scrollBy(0, element.getBoundingClientRect().top + 300))
  const top = () => far.evaluate(element => Math.round(element.getBoundingClientRect().top))
  await page.locator('.lire-menu summary').tap()
  await page.locator('.lire-menu a[href="#diapositive-annexe"]').tap()
  await expect.poll(top, POLL).toBeLessThan(-600)
  await page.goBack()
  await expect.poll(async () => Math.abs((await top()) + 300), POLL).toBeLessThan(5)
})
