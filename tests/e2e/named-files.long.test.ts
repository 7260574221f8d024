/** What a public build publishes for the deck of `named-files.ts`, and what stops it. */
import { readFileSync, realpathSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-chromium'
import { expect, it, onTestFinished } from 'vitest'
import { launchBrowser } from '../../scripts/deck/browser.ts'
import { listFiles } from '../../scripts/deck/files.ts'
import { createDeck, write } from '../support/deck-files.ts'
import { runScript } from '../support/project.ts'
import {
  LISTS,
  LOADED,
  NAMED_FILES,
  SITE_PATH,
  SITE_URL,
  UNLOADED,
  UNNAMED_FILES,
  writeNamingProject,
} from './named-files.ts'
import { startDeck } from './support.ts'

const textsOf = ({ drawings, scenarios }: typeof LOADED) => [...drawings, ...scenarios].map(name => `texte-${name}`)
const contentOf = (folder: string) =>
  listFiles(folder)
    .map(file => readFileSync(join(folder, file), 'utf8'))
    .join()

const widthsOn = (page: Page, no: number) =>
  page
    .locator(`#slideshow .slidev-page-${no} img`)
    .evaluateAll(images => images.map(image => (image as HTMLImageElement).naturalWidth))

/** On the slide `adresses`. A style's image that is missing shows among the browser's errors. */
async function expectAddressesToWork(page: Page): Promise<void> {
  const loaded = Array.from({ length: 8 }, () => 9)
  await expect.poll(() => widthsOn(page, 4)).toEqual(loaded)
  await page.keyboard.press('PageDown')
  await page.waitForURL(/clicks=1/)
  await expect.poll(() => widthsOn(page, 4)).toEqual(loaded)
  expect(await page.locator('#slideshow source').getAttribute('src')).toMatch(/#t=42,50$/)
}

it.each([
  ['/', ['--without-prerendering']],
  [SITE_PATH, ['--base', SITE_PATH]],
])('the site at %s serves what its pages name, and nothing else', async (base, options) => {
  const root = writeNamingProject(realpathSync(createDeck({})))
  const { ok, output } = await runScript(root, ['build', '--url', SITE_URL, ...options])
  expect(ok, output).toBe(true)
  expect(output).not.toMatch(/\blien\b.*demo/)
  const site = join(root, 'dist')
  const content = contentOf(site)
  expect(UNNAMED_FILES.filter(file => content.includes(`<desc>${file}<`))).toEqual([])
  expect(textsOf(UNLOADED).filter(text => content.includes(text))).toEqual([])
  // Neither the lists nor a glob give away a name.
  expect(content.match(/clients\.csv|interne\.svg|oublie\.yaml/g)).toBeNull()
  const filesAfter = (heading: string) => new RegExp(`${heading}.*`).exec(output)![0].match(/(?<=public\/)[^,]*\w/g)!
  expect(filesAfter('Fichiers écartés').sort()).toEqual(UNNAMED_FILES.toSorted())
  expect(filesAfter('Vos fichiers publiés').sort()).toEqual(NAMED_FILES.toSorted())

  const deck = await startDeck(site, base, root)
  onTestFinished(() => deck.close())
  for (const file of NAMED_FILES) expect(await (await fetch(deck.url + file)).text(), file).toContain(file)
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}figures`)
  for (const text of textsOf(LOADED)) await page.locator('#slideshow').getByText(text).first().waitFor()
  await page.goto(`${deck.url}adresses`)
  await expectAddressesToWork(page)
  const slide = page.locator('#slideshow .slidev-page-4')
  await slide.getByText('GET /data : 200').waitFor()
  expect(await slide.getByText('L’article').getAttribute('href')).toBe(`${base}lire`)
  expect(await slide.getByText('ailleurs').getAttribute('href')).toBe('//autre.example/a.pdf')
  await page.goto(`${deck.url}fichiers`)
  await expect.poll(() => widthsOn(page, 2)).toEqual(Array.from({ length: 8 }, () => 9))
  expect(browserErrors).toEqual([])
  const [tab] = await Promise.all([context.waitForEvent('page'), page.getByRole('link', { name: 'démo' }).click()])
  await expect.poll(() => tab.title()).toBe('demo/index.html')
})

it('the single file has a copy of what its pages load', async () => {
  const root = writeNamingProject(realpathSync(createDeck({})))
  const { ok, output } = await runScript(root, ['build', '--url', SITE_URL, '--single-file'])
  expect(ok, output).toBe(true)
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  await page.goto(`${pathToFileURL(join(root, 'dist/index.html')).href}#/adresses`)
  await expectAddressesToWork(page)
  await page.getByText('GET /data : 200').waitFor()
})

it('a build that lacks files or answers names them, and leaves the earlier site', async () => {
  const root = writeNamingProject(realpathSync(createDeck({})))
  rmSync(join(root, 'public/texte.txt'))
  const slide = '<Picture name="absent" /> [Le plan](/absent.pdf), [le livret](/livret.pdf) et [mon CV](/cv.html)'
  const slides = readFileSync(join(root, 'slides.md'), 'utf8').replace(LISTS, '')
  write(root, { 'slides.md': `${slides}\n---\nminutes: 1\n---\n\n# Une autre\n\n${slide}\n` })
  const site = write(join(root, 'dist'), { 'cv.html': 'Mon CV' })
  const { ok, output } = await runScript(root, ['build', '--url', SITE_URL, '--without-prerendering'])
  expect(ok).toBe(false)
  for (const cause of ['dessin.*absent', '/texte.txt', '/absent.pdf', '/livret.pdf.*--with-pdfs'])
    expect(output).toMatch(new RegExp(`slides\\.md:\\d+:.*${cause}`))
  const doubtful = ['public/photos/devis.txt', 'assets/interne.svg', 'drawings/etape-0.yaml', 'cas-simple.json']
  for (const list of ['publish', 'withhold'])
    for (const file of doubtful) expect(output).toMatch(new RegExp(`^${list}: .*${file}`, 'm'))
  // Only a withheld slide or a private cue names these.
  expect(output).not.toMatch(/^publish: .*(?:client\.svg|indice\.txt|salle\.txt|etape-9|masque\.json)/m)
  expect(output).not.toMatch(/besoin.*cv\.html/)
  expect(listFiles(site)).toEqual(['cv.html'])
})
