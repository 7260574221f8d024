/** The deck in restricted environments: plain HTTP on a LAN, denied storage, a file URL. */
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { BrowserContext, Page } from 'playwright-chromium'
import { FIXTURE_DIST } from '../support/project.ts'
import { slideOf } from './pair.ts'
import { waitForSlide, startDeck, type Deck } from './support.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'

let deck: Deck
let electionSlide: OutlineSlide
beforeAll(async () => {
  deck = await startDeck()
  electionSlide = deck.slides.find(r => r.scenario === 'election') as OutlineSlide
})
afterAll(() => deck?.close())

/** An insecure origin. Its requests are routed to the local test server. */
const LAN_URL = 'http://salle.test/'
const routeLanToLocalServer = (context: BrowserContext) =>
  context.route(`${LAN_URL}**`, route =>
    route
      .fetch({ url: route.request().url().replace(LAN_URL, deck.url) })
      .then(response => route.fulfill({ response }))
      // The page may close while prefetching. A missing required file still fails the test.
      .catch(() => {}),
  )

const stopMember = async (page: Page, scope = page.locator('body')) => {
  await scope.locator('.member[aria-label^="m2,"]').click()
  await page.getByRole('menuitem', { name: 'Arrêter m2' }).click()
  await scope.locator('.member.down[aria-label^="m2,"]').waitFor()
}

it('over plain HTTP, keeps two windows in sync and can stop a member on a slide and in the lab', async () => {
  const { context, browserErrors } = await deck.open()
  await routeLanToLocalServer(context)
  const [presenter, projector] = [await context.newPage(), await context.newPage()]
  await presenter.goto(`${LAN_URL}presenter/${electionSlide.no}`)
  await projector.goto(`${LAN_URL}${electionSlide.no}`)
  expect(await projector.evaluate(() => isSecureContext)).toBe(false)
  await Promise.all([presenter, projector].map(page => waitForSlide(page, electionSlide.no, 0)))
  await projector.keyboard.press('PageDown')
  await Promise.all([presenter, projector].map(page => waitForSlide(page, electionSlide.no, 1)))
  await stopMember(projector, slideOf(projector, electionSlide.no))
  await slideOf(presenter, electionSlide.no).locator('.member.down[aria-label^="m2,"]').waitFor({ state: 'attached' })
  await projector.goto(`${LAN_URL}labo#etcd`)
  await stopMember(projector, projector.locator('.stage-scene'))
  await context.close()
  expect(browserErrors.filter(each => !each.startsWith(`request outside the deck: ${LAN_URL}`))).toEqual([])
})

it('works and warns once without storage or BroadcastChannel, and ignores an invalid click number', async () => {
  const { context, browserErrors } = await deck.open()
  await context.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      configurable: true,
      get() {
        throw new DOMException('Access is denied.', 'SecurityError')
      },
    })
    Reflect.deleteProperty(window, 'BroadcastChannel')
  })
  const page = await context.newPage()
  await page.goto(`${deck.url}presenter/${electionSlide.no}?clicks=abc`)
  await waitForSlide(page, electionSlide.no, 0)
  await page.getByText('Ce navigateur refuse').waitFor()
  expect(await page.locator('.notice p').count()).toBe(2)
  const [notice, notes] = await Promise.all(
    ['.notice', '.grid-section.note'].map(name => page.locator(name).boundingBox()),
  )
  expect(notice!.x + notice!.width).toBeLessThanOrEqual(notes!.x)
  await page.getByRole('button', { name: 'Compris' }).click()
  await page.keyboard.press('PageDown')
  await waitForSlide(page, electionSlide.no, 1)
  await stopMember(page, slideOf(page, electionSlide.no))
  expect(await page.locator('.notice').count()).toBe(0)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('explains what to do when index.html is opened as a file', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.goto(pathToFileURL(`${FIXTURE_DIST}/index.html`).href)
  await page.getByRole('heading', { name: 'ne s’ouvre pas d’un double-clic' }).waitFor()
  expect(await page.locator('main').textContent()).toContain('private/deux-sites-trois-voix.html')
  await context.close()
})
