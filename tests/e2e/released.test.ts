/** URLs of the first release (commit 36fe56c) still open the same pages. */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { aliasOfReleasedSlide } from '../../core/released-slides.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'
import { waitForSlide, startDeck, type Deck } from './support.ts'

/** Route name by path. */
const ROUTE_BY_PATH = {
  '/22': 'play',
  '/presenter/22': 'presenter',
  '/overview': 'overview',
  '/notes': 'notes',
  '/notes-edit': 'notes-edit',
  '/entry': 'entry',
  '/labo': 'labo',
  '/lire': 'lire',
  '/handout': 'handout',
  '/repetition': 'repetition',
}

let deck: Deck
let page: Page
let browserErrors: string[]
let clickableSlide: OutlineSlide
beforeAll(async () => {
  deck = await startDeck()
  const opened = await deck.open()
  browserErrors = opened.browserErrors
  page = await opened.context.newPage()
  clickableSlide = deck.slides.find(each => each.clicks >= 3)!
})
afterAll(() => deck?.close())

it('opens a slide by number or alias at a given click, in both views', async () => {
  for (const path of [`${clickableSlide.no}`, clickableSlide.address].flatMap(name => [name, `presenter/${name}`])) {
    await page.goto(`${deck.url}${path}?clicks=3`)
    await waitForSlide(page, clickableSlide.no, 3)
  }
  await page.keyboard.press('ArrowDown')
  await waitForSlide(page, clickableSlide.no + 1, 0)
  expect(new URL(page.url()).pathname, 'what one copies from the address bar').toBe(
    `/presenter/${deck.slides[clickableSlide.no].address}`,
  )
  expect(browserErrors).toEqual([])
})

it('resolves every released path and slide alias to its route', async () => {
  const routeByPath = {
    ...ROUTE_BY_PATH,
    ...Object.fromEntries(deck.slides.map(({ address }) => [`/${address}`, 'play'])),
  }
  const routeNames = await page.evaluate(paths => {
    const app = document.querySelector('#app') as unknown as {
      __vue_app__: { config: { globalProperties: { $router: { resolve: (path: string) => { name: string } } } } }
    }
    return paths.map(path => app.__vue_app__.config.globalProperties.$router.resolve(path).name)
  }, Object.keys(routeByPath))
  expect(routeNames).toEqual(Object.values(routeByPath))
})

it('redirects a numbered anchor of the reading page to the slide that had this number', async () => {
  await page.goto(`${deck.url}lire#diapositive-22`)
  await expect
    .poll(() => page.evaluate(() => document.activeElement?.id))
    .toBe(`diapositive-${aliasOfReleasedSlide(22)}`)
  expect(browserErrors).toEqual([])
})
