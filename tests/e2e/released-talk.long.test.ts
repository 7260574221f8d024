/**
 * The last release's talk still builds and shows every click and page, after a speaker has edited a drawing, renamed
 * the application and replaced labels.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContextOptions } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { renderDocument } from '../../scripts/build/export/documents.ts'
import { textsOf } from '../../scripts/build/export/print.ts'
import { buildProject, copyProject, releasedTalk } from '../support/project.ts'
import { findHandoutProblems } from './handout-checks.ts'
import { unusedLabels } from './slide-checks.ts'
import { findOverflows, startDeck, type Deck } from './support.ts'
import { visitPages, walkSlides } from './walk.ts'

const APPLICATION = '{ name: le portail des sinistres, icon: globe }'
/** By slide: a scene, a terminal, a chart, a table, and a label that matches nothing. */
const LABELS = {
  'site-eteint': { 'portail-des-sinistres': 'Zscène' },
  'force-new-cluster': { 'kubectl apply -f boutique.yaml': 'Zterminal' },
  'trois-hyperviseurs': { témoin: 'Zgraphique' },
  'comparaison': { 'Trois zones': 'Ztableau' },
  'kafka': { introuvable: 'Zabsent' },
}
const SHOP = /.{0,30}(?<!arrière-)boutique.{0,30}/gi

const root = mkdtempSync(join(tmpdir(), 'deck-released-talk-'))
let deck: Deck

function editFile(file: string, edit: (text: string) => string): void {
  writeFileSync(join(root, file), edit(readFileSync(join(root, file), 'utf8')))
}

const editSlides = (markdown: string) =>
  Object.entries(LABELS).reduce(
    (text, [alias, labels]) => text.replace(`routeAlias: ${alias}\n`, `$&labels: ${JSON.stringify(labels)}\n`),
    markdown
      .replace(/^ {2}application:.*\n/m, '')
      .replace('themeConfig:\n', `$&  application: ${APPLICATION}\n`)
      // The article leaves the edited drawing out.
      .replace('Les pannes des figures sont simulées.', '[image]\n\n$&'),
  )

beforeAll(async () => {
  copyProject(root, releasedTalk())
  editFile('drawings/contexte.yaml', yaml => yaml.replace('VM 1', 'Zdessin').replace(/^alt: "?/m, '$&Zdescription. '))
  for (const file of ['slides.md', ...readdirSync(join(root, 'pages')).map(name => join('pages', name))])
    editFile(file, editSlides)
  await buildProject(root)
  deck = await startDeck(join(root, 'dist'), '/', root)
})
afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true })
})

async function open(path: string, options?: BrowserContextOptions) {
  const { context } = await deck.open(options)
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(deck.url + path)
  return page
}

/** The text and the accessible names. Runs in the browser. */
const wordsOf = (body: Element) =>
  [body, ...body.querySelectorAll('[aria-label], [title], [alt]')]
    .flatMap(each => (each === body ? body.textContent : ['aria-label', 'title', 'alt'].map(n => each.getAttribute(n))))
    .join('\n')

it('draws no « boutique » and overflows at no click, and uses every label that matches a text', async () => {
  const { context, browserErrors } = await deck.open()
  onTestFinished(() => context.close())
  const page = await context.newPage()
  let words = ''
  const overflows: string[] = []
  const faults = await walkSlides(deck, page, browserErrors, async ({ no }) => {
    overflows.push(...(await findOverflows(page, no)))
    words += await page.locator('body').evaluate(wordsOf)
  })
  expect([...faults, ...overflows]).toEqual([])
  expect(unusedLabels(Object.assign({}, ...Object.values(LABELS)), words)).toEqual([
    expect.stringMatching('introuvable'),
  ])
  expect(words.match(SHOP)).toBeNull()
  const renamed = [
    'Le portail des sinistres tourne dans des pods',
    'deployment/portail-des-sinistres',
    'f portail-des-sinistres.yaml',
  ]
  expect(renamed.filter(text => !words.includes(text))).toEqual([])
})

it('draws and describes the drawing that the speaker has edited', async () => {
  await (await open('contexte')).getByText('Zdessin').first().waitFor()
  expect(readFileSync(join(root, 'dist/lire/index.html'), 'utf8')).toContain('Zdescription')
})

it('renders every other page', async () => {
  expect(await visitPages(deck)).toEqual([])
})

it('has a legible handout with true page numbers, although the name is long', async () => {
  const pdf = await renderDocument(join(root, 'dist'), root, 'handout')
  expect((await textsOf(pdf)).join(' ').match(/\(p\.\s\d+\)/g)?.length).toBeGreaterThan(10)
  expect(await findHandoutProblems(deck, pdf)).toEqual([])
})

it('keeps the words on every frame of an animation', async () => {
  const page = await open('site-eteint', { reducedMotion: 'no-preference' })
  await page.getByText('Zscène').first().waitFor()
  const [frames] = await Promise.all([
    page.locator('#slideshow').evaluate(async slides => {
      const texts = []
      while (!slides.querySelector('.run[data-cue="1"]')) {
        await new Promise(requestAnimationFrame)
        texts.push(slides.querySelector('.run[data-cue]')!.textContent)
      }
      return texts
    }),
    page.keyboard.press('PageDown'),
  ])
  expect(new Set(frames).size).toBeGreaterThan(1)
  expect(frames.filter(text => !text.includes('Zscène') || text.match(SHOP))).toEqual([])
})

it.each([
  ['print?print=true', '.print-slide-container .recovery', ['Zscène', 'Zgraphique', 'Ztableau']],
  ['handout', '.interactive .still .recovery', ['Zscène', 'Zgraphique', 'deployment/portail-des-sinistres']],
  ['fiche', '.sheet .measured', ['app: portail-des-sinistres', 'Trois zones']],
  ['presenter/site-eteint', '.slidev-note', ['Un portail des sinistres, deux sites']],
  ['site-eteint?replay', '.spoken', ['Zscène', 'Un portail des sinistres, deux sites']],
  ['labo', '#app svg.scene', []],
])('has them on /%s', async (path, selector, texts) => {
  const page = await open(path)
  await page.locator(selector).first().waitFor({ state: 'attached' })
  const words = () => page.locator('body').evaluate(wordsOf)
  for (const text of texts) await expect.poll(words).toContain(text)
  expect((await words()).match(SHOP)).toBeNull()
})

it('has them in a figure of /lire', async () => {
  const page = await open('lire#diapositive-site-eteint')
  const frame = page.locator('.interactive .lire-frame').first()
  await frame.locator('.scene').getByText('Zscène').first().waitFor()
  expect((await page.locator('body').evaluate(wordsOf)).match(SHOP)).toBeNull()
})

it('has them in the prerendered pages', () => {
  const dist = join(root, 'dist')
  const pages = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter(name => name.endsWith('.html'))
  const html = pages.map(name => readFileSync(join(dist, name), 'utf8')).join('\n')
  expect(html).toContain('clients du portail des sinistres')
  // A file to download keeps its address.
  expect(html.replaceAll('/reglages/boutique.yaml"', '').match(SHOP)).toBeNull()
})
