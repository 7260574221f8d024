/** After every edit that the guides invite, each slide of the public site shows what the speakers' own does. */
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createDeck } from '../support/deck-files.ts'
import { buildProject, copyProject, releasedTalk } from '../support/project.ts'
import { LONGER, renameTowns, rewordScenarios, setDurations } from '../support/talk-edits.ts'
import { startDeck } from './support.ts'
import { walkSlides } from './walk.ts'

/** Runs in the browser. A running simulation changes its texts, but not its frame. */
const figuresOf = (slide: Element) => ({
  scenes: slide.querySelectorAll('svg.scene').length,
  drawings: [...slide.querySelectorAll('.picture [aria-label]')].map(each => each.getAttribute('aria-label')),
  images: [...slide.querySelectorAll('img')].map(image => image.getAttribute('src')),
  errors: slide.textContent.match(/(?:scénario|Illustration|Schéma)[^.]*inconnu[^.]*/g) ?? [],
})

async function figuresBySlide(root: string, site: string) {
  const deck = await startDeck(join(root, site), '/', root)
  const figures: Record<number, ReturnType<typeof figuresOf>> = {}
  try {
    const { context, browserErrors } = await deck.open()
    const page = await context.newPage()
    async function inspect({ no }: { no: number }): Promise<void> {
      const slide = page.locator(`#slideshow .slidev-page-${no}`)
      for (const figure of await slide.locator('[data-waitfor]').all())
        await figure.locator((await figure.getAttribute('data-waitfor'))!).waitFor({ state: 'attached' })
      // The cover's simulation loads once the browser is idle, and adds its buttons.
      if (no === 1) await slide.locator('.live-cluster').waitFor({ state: 'attached' })
      figures[no] = await slide.evaluate(figuresOf)
    }
    expect(await walkSlides(deck, page, browserErrors, inspect, { skipsClicks: true })).toEqual([])
    return figures
  } finally {
    await deck.close()
  }
}

it('with longer durations, other towns and a new word in each scenario', async () => {
  const root = realpathSync(createDeck({}))
  copyProject(root, releasedTalk())
  setDurations(root, LONGER)
  rewordScenarios(root)
  renameTowns(root)
  await buildProject(root, ['--without-prerendering', '--out', 'private/site'])
  await buildProject(root, ['--without-prerendering', '--public'])
  const [rehearsed, published] = await Promise.all(['private/site', 'dist'].map(site => figuresBySlide(root, site)))
  expect(published).toEqual(rehearsed)
  expect(Object.values(published).flatMap(({ errors }) => errors)).toEqual([])
  expect(Object.values(published).flatMap(({ drawings }) => drawings)).not.toEqual([])
})
