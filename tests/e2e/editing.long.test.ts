/**
 * Edits a talk with Slidev's own controls, under the development server. The talk is cut, renamed and public, and its
 * files have CRLF and a BOM. `DECK_EDITED=.` tests a copy of the real talk instead of a released one.
 */
import { cpSync, globSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import type { Page, Route } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { SlideSource } from '../../core/notes/slide-source.ts'
import { readDeck, ROOT } from '../../scripts/deck/deck.ts'
import { copyProject, releasedTalk } from '../support/project.ts'
import { waitFor } from '../support/wait-for.ts'
import { startDevDeck } from './dev-server.ts'
import { audienceButton } from './pair.ts'
import { isShown, type Deck } from './support.ts'

const CUT = 35
/** Slidev saves a drag once the mouse has rested for 500 ms. */
const DRAG_SAVE_MS = 1_000
const root = realpathSync(mkdtempSync(join(tmpdir(), 'deck-editing-')))
const CHAPTER = join(root, 'pages/essais.md')
let deck: Deck
let slideCount: number

const read = (path: string) => readFileSync(path, 'utf8')
const readFiles = () =>
  Object.fromEntries(globSync(['slides.md', 'pages/*.md'], { cwd: root }).map(name => [name, read(join(root, name))]))

beforeAll(async () => {
  copyProject(root, releasedTalk())
  if (process.env.DECK_EDITED)
    for (const name of ['slides.md', 'pages', 'scenarios']) {
      rmSync(join(root, name), { recursive: true })
      cpSync(join(process.env.DECK_EDITED, name), join(root, name), { recursive: true })
    }
  cpSync(join(ROOT, 'tests/e2e/fixtures/editing'), root, { recursive: true })
  const entry = read(join(root, 'slides.md'))
    .replaceAll(/^(?:editor|mcp| {2}application):.*\n/gm, '')
    .replace(/^themeConfig:\n/m, '$&  application: le portail\n')
  writeFileSync(join(root, 'slides.md'), `${entry}\n---\nsrc: ./pages/essais.md\nappendix: true\n---\n`)
  for (const [name, text] of Object.entries(readFiles()))
    writeFileSync(join(root, name), `\uFEFF${text.replaceAll('\n', '\r\n')}`)
  slideCount = (await readDeck(root, CUT)).slides.length
  deck = await startDevDeck(root, { DECK_PUBLIC: '1', DECK_CUT: String(CUT) })
})

afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true })
})

/** @returns the page, and a check that the chapter has only the given changes since then */
async function open(path: string) {
  const { context } = await deck.open()
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(deck.url + path)
  const before = readFiles()
  const expectChanges = (...changes: [string | RegExp, string][]) =>
    expect.poll(readFiles).toEqual({
      ...before,
      [join('pages', 'essais.md')]: changes.reduce(
        (text, change) => text.replace(...change),
        before[join('pages', 'essais.md')],
      ),
    })
  return { page, expectChanges }
}

async function editNotes(page: Page) {
  await page.getByRole('button', { name: 'Modifier les notes' }).click()
  return page.locator('textarea.slidev-note')
}

it('leaves every file identical when each slide is saved unchanged', async () => {
  const before = readFiles()
  const headers = { 'content-type': 'application/json' }
  for (let no = 1; no <= slideCount; no++) {
    const url = `${deck.url}__slidev/slides/${no}.json`
    const { note, written } = (await (await fetch(url)).json()) as { note: string; written: SlideSource }
    for (const edit of [{ note }, written])
      expect((await fetch(url, { method: 'POST', headers, body: JSON.stringify(edit) })).status).toBe(200)
  }
  expect(readFiles()).toEqual(before)
})

it('saves a word typed in the notes, even if the speaker moves on at once', async () => {
  const { page, expectChanges } = await open('presenter/glisser')
  const notes = await editNotes(page)
  await expect.poll(() => notes.inputValue()).toMatch(/La boutique.*\[min 40\][^]*\[privé\]/)
  await notes.press('ControlOrMeta+Home')
  await notes.pressSequentially('Un --> deux. ', { delay: 100 })
  await page.keyboard.press('Escape')
  await page.keyboard.press('ArrowDown')
  await expectChanges(['[A]', 'Un --&gt; deux. [A]'])
  await page.keyboard.press('ArrowUp')
  const shown = page.locator('.grid-section.note .slidev-note')
  await expect.poll(() => shown.innerText()).toMatch(/Un --> deux[^]*Le portail bouge\.\s*$/)
})

it('adds a first note, then removes it', async () => {
  const { page, expectChanges } = await open('presenter/muette')
  const notes = await editNotes(page)
  await notes.fill('Un mot.')
  await expectChanges([/$/, '\r\n<!--\r\nUn mot.\r\n-->\r\n'])
  await notes.fill('')
  await expectChanges()
})

it('follows the file on disk, and never saves over a change that it has not shown', async () => {
  const { page, expectChanges } = await open('presenter/glisser')
  const notes = await editNotes(page)
  writeFileSync(CHAPTER, read(CHAPTER).replace('Respirer', 'Souffler'))
  await expect.poll(() => notes.inputValue()).toContain('Souffler')
  await page.route('**/__slidev/slides/*', route => {
    if (route.request().method() === 'POST') writeFileSync(CHAPTER, read(CHAPTER).replace('Souffler', 'Boire'))
    return route.continue()
  })
  await notes.fill('Trop tard.')
  await page.getByRole('alert').filter({ hasText: 'non enregistrée' }).waitFor()
  expect(await notes.inputValue()).toBe('Trop tard.')
  await expectChanges(['Respirer', 'Boire'])
})

it('edits the author’s slide in the side editor, and waits for half-typed frontmatter', async () => {
  const { page, expectChanges } = await open('glisser')
  await page.getByRole('button', { name: 'Ouvrir l’éditeur' }).click()
  const editor = page.locator('textarea').first()
  await expect.poll(() => editor.inputValue()).toMatch(/question: Où va la boutique[^]*^# La boutique[^]*::texte::/m)
  // The field is transparent, over a highlighted copy.
  expect(await page.locator('#page-root > .shadow pre').first().innerText()).toContain('# La boutique')
  const text = await editor.inputValue()
  await editor.fill(text.replace('dragPos', 'class: [large\ndragPos'))
  await page.getByRole('alert').filter({ hasText: 'YAML' }).waitFor()
  await expectChanges()
  await editor.fill(text.replace('dragPos', 'class: [large]\ndragPos').replace('::texte::', 'Ajout\n\n::texte::'))
  await expectChanges(['dragPos', 'class: [large]\r\ndragPos'], ['::texte::', 'Ajout\r\n\r\n::texte::'])
  await page.locator('#slideshow').getByText('Ajout').waitFor()
  expect(await page.getByRole('alert').filter({ hasText: 'YAML' }).count()).toBe(0)
})

it('saves the last position of each kind of v-drag, even if it moves during a save', async () => {
  const { page } = await open('glisser')
  const withoutPositions = () => JSON.stringify(readFiles()).replaceAll(/\d+,\d+,150,60/g, '')
  const before = withoutPositions()
  const heldSaves: Route[] = []
  await page.route('**/__slidev/slides/*', route =>
    route.request().method() === 'POST' ? heldSaves.push(route) : route.continue(),
  )
  for (const name of ['Composant', 'Directive', 'Nommé']) {
    const element = page.locator('#slideshow').getByText(name)
    await element.dblclick()
    const { x, y } = (await element.boundingBox())!
    await page.mouse.move(x + 60, y + 30)
    await page.mouse.down()
    let distance = 0
    const dragFurther = () => page.mouse.move(x + 60 + (distance += 5), y + 30)
    // Slidev asks for the slide's text at the first move, and saves only the moves made once it has it.
    await expect
      .poll(async () => {
        await dragFurther()
        await page.waitForTimeout(DRAG_SAVE_MS)
        return heldSaves.length
      })
      .toBeGreaterThan(0)

    const save = heldSaves.shift()!
    const response = await save.fetch()
    await dragFurther()
    await save.fulfill({ response })
    await page.mouse.up()

    const position = await element.evaluate(text => {
      const { left, top } = text.closest<HTMLElement>('[style*="left"]')!.style
      return [left, top].map(length => Math.round(parseFloat(length))).join()
    })
    await expect
      .poll(async () => {
        for (const next of heldSaves.splice(0)) await next.fulfill({ response: await next.fetch() })
        return read(CHAPTER)
      })
      .toContain(`${position},150,60`)
    await page.mouse.click(1200, 600)
  }
  expect(withoutPositions()).toBe(before)
})

it('saves one note from the page of all notes, unless a header is mistyped', async () => {
  const { page, expectChanges } = await open('notes-edit')
  const editor = page.locator('textarea')
  await expect.poll(() => editor.inputValue()).toContain('Version longue')
  const text = await editor.inputValue()
  await editor.fill(text.replace('--- #12', '--- #1'))
  await page.getByRole('alert').filter({ hasText: 'non enregistrée' }).waitFor()
  await editor.fill(text.replace('Version longue', 'Version entière'))
  await expectChanges(['Version longue', 'Version entière'])
})

it('updates and moves a slide with Slidev’s MCP tools', async () => {
  async function call(name: string, args: object): Promise<string> {
    const response = await fetch(`${deck.url}__mcp`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'accept': 'application/json, text/event-stream' },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name, arguments: args } }),
    })
    return response.text()
  }
  const before = read(CHAPTER)
  expect(await call('slidev-get-slide', { no: slideCount - 1 })).toMatch(/::texte::.*\[privé\]/)
  await call('slidev-update-slide', { no: slideCount - 1, frontmatter: { routeAlias: 'bouger' } })
  const updated = before.replace('glisser', 'bouger')
  await expect.poll(() => read(CHAPTER)).toBe(updated)
  await call('slidev-move-slide', { from: slideCount, before: slideCount - 1 })
  const [first, second] = updated.slice(1).split(/\r\n(?=---\r\nrouteAlias: muette)/)
  await expect.poll(() => read(CHAPTER)).toBe(`\uFEFF${second}\r\n${first}`)
})

it('leaves the browser its shortcuts', async () => {
  // An audience window would go to where the last presenter was.
  const { page } = await open('presenter/3')
  await page.locator('#slideshow .slidev-page-3').waitFor()
  for (const keys of ['Control+f', 'Control+o', 'Control+PageDown', 'Alt+ArrowRight']) await page.keyboard.press(keys)
  await page.keyboard.press('ArrowUp')
  await page.waitForURL(url => !url.pathname.endsWith('/3'))
  await page.locator('#slideshow .slidev-page-2').waitFor()
  const isFullScreen = () => page.evaluate(() => document.fullscreenElement !== null)
  expect(await isFullScreen()).toBe(false)
  await page.keyboard.press('f')
  await expect.poll(isFullScreen).toBe(true)
})

it('tells the presenter alone that a slide overflows, until it fits', async () => {
  const { page } = await open('presenter/muette')
  const projector = await page.context().newPage()
  await projector.goto(`${deck.url}muette?replay=0`)
  const before = read(CHAPTER)
  const warning = page.locator('#slideshow .frame-overflow:visible')
  await page.locator('#slideshow h1:visible').waitFor()
  writeFileSync(CHAPTER, before.replace(/(?<=routeAlias: muette[^#]*# .*\r\n)/, '- ligne\r\n'.repeat(22)))
  await warning.waitFor()
  await projector.locator('.slidev-page-active[data-cut]').waitFor()
  expect(await projector.locator('.frame-overflow').count()).toBe(0)
  writeFileSync(CHAPTER, before)
  await warning.waitFor({ state: 'detached' })
})

/** Opens a slide of the talk in both windows. Its file is put back after the test. */
async function openSlideToEdit() {
  const { slides } = await readDeck(root, CUT)
  const no = slides.findIndex(({ frontmatter }) => frontmatter.routeAlias === 'faites-vos-jeux') + 1
  const [alias, nextAlias] = [slides[no - 1], slides[no]].map(({ frontmatter }) => String(frontmatter.routeAlias))
  const { page: presenter } = await open(`presenter/${alias}`)
  const projector = await presenter.context().newPage()
  await projector.goto(deck.url + alias)
  const file = join(root, slides[no - 1].file)
  const before = read(file)
  onTestFinished(async () => {
    writeFileSync(file, before)
    await waitFor(async () => {
      const slide = (await (await fetch(`${deck.url}__slidev/slides/${no}.json`)).json()) as { frontmatter: object }
      expect(slide.frontmatter).toMatchObject({ routeAlias: alias })
    })
  })
  async function expectShown(shownAlias: string): Promise<void> {
    // The cut fills the time of a hidden slide with another, so the numbers are read again.
    const edited = (await readDeck(root, CUT)).slides
    const shownNo = edited.findIndex(({ frontmatter }) => frontmatter.routeAlias === shownAlias) + 1
    const addresses = [`${deck.url}presenter/${shownAlias}`, deck.url + shownAlias]
    await expect.poll(() => [presenter.url(), projector.url()]).toEqual(addresses)
    for (const page of [presenter, projector]) await page.waitForFunction(isShown, [shownNo, 0] as const)
  }
  await expectShown(alias)
  /** Saves the original file with other lines in place of the slide's alias, and `end` after its last slide. */
  const save = (header: string, end = '') => writeFileSync(file, before.replace(`routeAlias: ${alias}`, header) + end)
  return { presenter, projector, alias, nextAlias, expectShown, save }
}

it('shows both windows the neighbour of a slide that is hidden, with its own source and clicks', async () => {
  const { presenter, projector, alias, nextAlias, expectShown, save } = await openSlideToEdit()
  const { clicks } = deck.slides.find(({ address }) => address === nextAlias)!
  await presenter.getByRole('button', { name: 'Ouvrir l’éditeur' }).click()
  save(`routeAlias: ${alias}\r\nhide: true`)
  await expectShown(nextAlias)
  for (const page of [presenter, projector])
    await page.locator(`#slideshow > .slidev-page-active[data-slidev-clicks-total="${clicks}"]`).waitFor()
  await expect.poll(() => presenter.locator('textarea').first().inputValue()).toContain(`routeAlias: ${nextAlias}`)
})

it('keeps both windows on a slide whose alias changes', async () => {
  const { expectShown, save } = await openSlideToEdit()
  for (const alias of ['pari', 'jeux']) {
    save(`routeAlias: ${alias}`)
    await expectShown(alias)
  }
})

it('reopens the editor after a reload only in the window that had it', async () => {
  const { page: presenter } = await open('presenter/muette')
  const editorOf = (page: Page) => page.locator('textarea:visible')
  await presenter.getByRole('button', { name: 'Ouvrir l’éditeur' }).click()
  await editorOf(presenter).waitFor()
  // A window that another one opens gets a copy of its session storage.
  const [projector] = await Promise.all([presenter.waitForEvent('popup'), audienceButton(presenter).click()])
  await projector.locator('#slideshow h1:visible').waitFor()
  await Promise.all([presenter.reload(), projector.reload()])
  await editorOf(presenter).waitFor()
  const editorButton = projector.getByRole('button', { name: /^(?:Ouvrir|Fermer) l’éditeur/ }).first()
  expect(await editorButton.getAttribute('title')).toMatch(/^Ouvrir/)
  await editorButton.click()
  await projector.reload()
  await editorOf(projector).waitFor()
})

it('keeps what is typed while the server restarts', async () => {
  const { page } = await open('presenter/muette')
  const notes = await editNotes(page)
  await notes.fill('Exporter $KUBECONFIG et $ETCDCTL_API.')
  await page.locator('.save-errors').waitFor()
  await page.keyboard.type(' Pendant.')
  await expect.poll(() => read(CHAPTER)).toContain('$ETCDCTL_API. Pendant.')
  await page.keyboard.type(' Et ensuite.', { delay: 200 })
  await Promise.all([page.waitForEvent('load'), page.keyboard.press('Escape')])
  expect(read(CHAPTER)).toContain('$ETCDCTL_API. Pendant. Et ensuite.')
})

it('shows the neighbour of a hidden slide when the same save reloads the windows', async () => {
  const { presenter, alias, nextAlias, expectShown, save } = await openSlideToEdit()
  // Slidev reloads for a talk's first diagram.
  const diagram = '\r\n---\r\n\r\n```mermaid\r\nflowchart LR\r\n  A --> B\r\n```\r\n'
  await Promise.all([presenter.waitForEvent('load'), save(`routeAlias: ${alias}\r\nhide: true`, diagram)])
  await expectShown(nextAlias)
})
