/** Who is told that a page of the summary overflows, and what must not overflow on a phone. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startDeck, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

/** Makes every page overflow. Runs in the browser. */
function lengthenPages(): void {
  const styles = new CSSStyleSheet()
  styles.replaceSync('.sheet .summary-content { min-height: 400mm }')
  document.adoptedStyleSheets.push(styles)
}

it.each([
  ['warns the export', 'fiche?print', true],
  ['does not warn a reader, even on the speakers’ machine', 'fiche', false],
])('%s', async (_, path, warns) => {
  const { context } = await deck.open()
  await context.addInitScript(lengthenPages)
  const page = await context.newPage()
  await page.goto(deck.url + path)
  await page.locator('.sheet .measured').first().waitFor({ state: 'attached' })
  expect(await page.getByRole('alert').count()).toBe(warns ? await page.locator('.sheet').count() : 0)
  await context.close()
})

it('shows a phone the whole of each taint command, which is still selected as one line', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.setViewportSize({ width: 360, height: 640 })
  await page.goto(`${deck.url}fiche`)
  // The running page replaces the one that the build wrote, and its commands with it.
  await page.locator('body:not(:has(#prerendered)) #app .sheet').first().waitFor({ state: 'attached' })
  const commands = page.locator('pre[tabindex]:visible', { hasText: 'kubectl taint' })
  await expect.poll(() => commands.count()).toBe(2)
  for (const command of await commands.all()) {
    await command.selectText()
    expect(await page.evaluate(() => String(getSelection()).trim())).toMatch(/^kubectl taint .*$/)
    expect(await command.evaluate(pre => pre.scrollWidth - pre.clientWidth)).toBe(0)
  }
  await context.close()
})
