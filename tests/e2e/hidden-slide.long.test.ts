/** Hides the slide on screen under the development server, with both windows open. */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { readDeck } from '../../scripts/deck/deck.ts'
import { write } from '../support/deck-files.ts'
import { copyProject } from '../support/project.ts'
import { startDevDeck } from './dev-server.ts'
import { isShown, type Deck } from './support.ts'

const CHAPTERS = { a: ['un', 'deux'], b: ['trois', 'quatre'], c: ['cinq'], d: ['six', 'sept', 'huit'] }
const HEADER = '---\ntheme: none\nmonaco: false\ntwoslash: false\nfonts: { provider: none }\n---\n\n# Essai\n\n'

/** Slidev updates a slide that has a style before the others. */
const slideOf = (alias: string) => `---\nrouteAlias: ${alias}\n---\n\n# ${alias}\n\n<style>p { margin: 0 }</style>\n\n`

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'deck-hiding-')))
const root = join(folder, 'project')
let deck: Deck
let presenter: Page
let projector: Page

beforeAll(async () => {
  const imports = Object.keys(CHAPTERS).map(name => `---\nsrc: ./pages/${name}.md\n---\n\n`)
  const pages = Object.entries(CHAPTERS).map(([name, aliases]) => [`pages/${name}.md`, aliases.map(slideOf).join('')])
  copyProject(
    root,
    write(join(folder, 'talk'), { 'slides.md': HEADER + imports.join(''), ...Object.fromEntries(pages) }),
  )
  deck = await startDevDeck(root)
  const { context } = await deck.open()
  presenter = await context.newPage()
  projector = await context.newPage()
})

afterAll(async () => {
  await deck?.close()
  rmSync(folder, { recursive: true })
})

async function expectShown(alias: string): Promise<void> {
  const { slides } = await readDeck(root)
  const no = slides.findIndex(({ frontmatter }) => frontmatter.routeAlias === alias) + 1
  const addresses = [`${deck.url}presenter/${alias}`, deck.url + alias]
  await expect.poll(() => [presenter.url(), projector.url()]).toEqual(addresses)
  for (const page of [presenter, projector]) {
    await page.waitForFunction(isShown, [no, 0] as const)
    await page.locator(`#slideshow .slidev-page-${no} h1`, { hasText: alias }).waitFor()
  }
}

it.each([
  ['the last slide of a file', 'deux', 'trois', 'ArrowUp'],
  ['the only slide of a file', 'cinq', 'six', 'ArrowUp'],
  ['the last slide of the talk', 'huit', 'sept', 'ArrowDown'],
])('leads both windows to the neighbour of %s, and back once it is shown again', async (_, alias, neighbour, key) => {
  const { slides } = await readDeck(root)
  const file = join(root, slides.find(({ frontmatter }) => frontmatter.routeAlias === alias)!.file)
  const source = readFileSync(file, 'utf8')
  await Promise.all([presenter.goto(`${deck.url}presenter/${alias}`), projector.goto(deck.url + alias)])
  await expectShown(alias)

  const reloads = [presenter, projector].map(page => page.waitForEvent('load'))
  writeFileSync(file, source.replace(`routeAlias: ${alias}`, '$&\nhide: true'))
  await Promise.all(reloads)
  await expectShown(neighbour)

  writeFileSync(file, source)
  await presenter.getByText(`/ ${slides.length}`).first().waitFor({ state: 'attached' })
  await expectShown(neighbour)
  await presenter.keyboard.press(key)
  await expectShown(alias)
})
