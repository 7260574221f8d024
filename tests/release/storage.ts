/** Uses a built talk as a visitor and as a speaker would, and records what it leaves in the browser's storage. */
import type { Page } from 'playwright-chromium'
import { ROOT } from '../../scripts/build/deck.ts'
import { startDeck, waitForSlide, type Deck } from '../e2e/support.ts'
import { formatJson, type Files } from './files.ts'

/** Shorter than in tests: the likely cause of a wait is a renamed slide or button. */
const STEP_TIMEOUT_MS = 30_000

export async function recordStorage(dist: string): Promise<Files> {
  const deck = await startDeck(dist, '/', ROOT)
  try {
    const { context, browserErrors } = await deck.open()
    context.setDefaultTimeout(STEP_TIMEOUT_MS)
    const page = await context.newPage()
    for (const use of [chooseInArticle, winChallenge, watchReplay, rehearse, breakSimulation]) await use(page, deck)
    if (browserErrors.length > 0) throw new Error(browserErrors.join('\n'))
    return {
      'stored.json': formatStorage(await page.evaluate(() => Object.entries(localStorage))),
      'stored-tab.json': formatStorage(await page.evaluate(() => Object.entries(sessionStorage))),
    }
  } finally {
    await deck.close()
  }
}

async function chooseInArticle(page: Page, { url }: Deck): Promise<void> {
  await page.goto(`${url}lire#diapositive-trois-zero`)
  const section = page.locator('.interactive :has(> #diapositive-trois-zero)')
  await section.getByRole('button', { name: 'Éteindre A' }).click()
  await section.getByRole('button', { name: 'Éteindre A', pressed: true }).waitFor()
}

async function winChallenge(page: Page, { url }: Deck): Promise<void> {
  await page.goto(`${url}labo#defis`)
  await loseSiteA(page)
  await press(page, 'Arrêter m5')
  await press(page, 'Avancer')
  await page.getByText(/Gagné en/).waitFor()
}

async function watchReplay(page: Page, deck: Deck): Promise<void> {
  const no = slideNoOf(deck, 'actif-passif')
  await page.goto(`${deck.url}${no}?replay`)
  await page.locator('.spoken').first().waitFor()
  await waitForSlide(page, no, 0)
  await page.keyboard.press('ArrowRight')
  await waitForSlide(page, no, 1)
}

/** Ends one rehearsal, and leaves a second one in progress. */
async function rehearse(page: Page, { url }: Deck): Promise<void> {
  for (const button of [/Commencer/, /Terminer/, /Commencer/]) {
    await page.goto(`${url}presenter/1`)
    await waitForSlide(page, 1, 0)
    await page.keyboard.press('p')
    await press(page, button)
    for (const no of [2, 3, 4]) {
      await page.keyboard.press('ArrowDown')
      await waitForSlide(page, no, 0)
    }
  }
}

async function breakSimulation(page: Page, deck: Deck): Promise<void> {
  const no = slideNoOf(deck, 'trois-zones')
  await page.goto(`${deck.url}presenter/${no}`)
  await waitForSlide(page, no, 0)
  await loseSiteA(page)
  await page.waitForFunction(() => Object.values(localStorage).some(value => value.includes('lose-site')))
}

const slideNoOf = ({ slides }: Deck, alias: string) => slides.find(({ address }) => address === alias)!.no

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().press('Enter')

async function loseSiteA(page: Page): Promise<void> {
  await press(page, /^Site A/)
  await page.getByRole('menuitem', { name: 'Perdre le site A' }).press('Enter')
}

/** Leaves out Slidev's own keys. */
function formatStorage(entries: [string, string][]): string {
  const ours = entries.filter(([key]) => /^deux.sites/i.test(key)).sort()
  return formatJson(Object.fromEntries(ours.map(([key, text]) => [key, JSON.parse(text)])))
}
