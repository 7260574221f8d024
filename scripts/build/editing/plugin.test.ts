/** Saves the slides of a released talk through the plugins of `npm run dev`, with every transformation on. */
import { once } from 'node:events'
import { cpSync, globSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { injectPreparserExtensionLoader, load, resolveConfig } from '@slidev/parser/fs'
import type { ResolvedSlidevOptions } from '@slidev/types'
import { createServer, normalizePath, type Plugin, type ViteDevServer } from 'vite'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import type { SlideSource } from '../../../core/notes/slide-source.ts'
import setUpPreparser from '../../../setup/preparser.ts'
import setUpPlugins from '../../../setup/vite-plugins.ts'
import { releasedTalk } from '../../../tests/support/project.ts'
import type { Edit, LoadedDeck } from './files.ts'

const root = realpathSync(mkdtempSync(join(tmpdir(), 'deck-editing-')))
const http = createHttpServer()
let vite: ViteDevServer
let deck: LoadedDeck

/** By Slidev's paths, which have forward slashes on Windows too. */
const readFiles = () =>
  Object.fromEntries(globSync(join(root, '**/*.md')).map(path => [normalizePath(path), readFileSync(path, 'utf8')]))

async function loadDeck(mode?: string) {
  injectPreparserExtensionLoader(async (_, headmatter, filepath, mode) =>
    setUpPreparser({ filepath, headmatter, mode }),
  )
  return load({ userRoot: root, roots: [root] }, join(root, 'slides.md'), {}, mode).finally(() =>
    injectPreparserExtensionLoader(null as never),
  )
}

/** Slidev's own answer to a GET. Loading Slidev takes too long: `tests/e2e/editing.long.test.ts` does. */
const slidevLoader: Plugin = {
  name: 'slidev-loader',
  enforce: 'pre',
  configureServer({ middlewares }) {
    middlewares.use(({ method, url }, response) => {
      response.statusCode = method === 'GET' ? 200 : 500
      response.write(JSON.stringify({ note: deck.slides[Number(/\d+/.exec(url!)) - 1].note }))
      response.end()
    })
  },
}

beforeAll(async () => {
  cpSync(releasedTalk(), root, { recursive: true })
  for (const [path, text] of Object.entries(readFiles())) {
    const renamed = text
      .replace(/^themeConfig:\n/m, '$&  application: le portail\n')
      .replace(/^ {2}application: ""\n/m, '')
    writeFileSync(path, `\uFEFF${renamed.replaceAll('\n', '\r\n')}`)
  }
  vi.stubEnv('DECK_PUBLIC', '1')
  vi.stubEnv('DECK_CUT', '35')
  deck = await loadDeck('dev')
  const options = {
    data: { ...deck, config: resolveConfig({}) },
    mode: 'dev',
    utils: { shiki: {} },
  } as ResolvedSlidevOptions
  vite = await createServer({
    root,
    configFile: false,
    plugins: [slidevLoader, setUpPlugins(options)],
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null },
  })
  await once(http.on('request', vite.middlewares).listen(0, '127.0.0.1'), 'listening')
})

afterAll(async () => {
  vi.unstubAllEnvs()
  http.close()
  await vite.close()
  rmSync(root, { recursive: true })
})

const urlOf = (no: number) => `http://127.0.0.1:${(http.address() as AddressInfo).port}/__slidev/slides/${no}.json`
const get = async (no: number) => (await (await fetch(urlOf(no))).json()) as { note: string; written: SlideSource }
const post = async (no: number, edit: Edit, headers = {}) =>
  (
    await fetch(urlOf(no), {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(edit),
    })
  ).status

/** A slide of a chapter, whose file is restored after the test. */
function slideToEdit() {
  const { index, source } = deck.slides.find(
    ({ source, importChain }) =>
      importChain && source.index > 0 && /\[privé\][^]*boutique|boutique[^]*\[privé\]/.test(source.raw),
  )!
  const before = readFileSync(source.filepath, 'utf8')
  onTestFinished(() => writeFileSync(source.filepath, before))
  return { no: index + 1, path: source.filepath, before }
}

it('leaves every file identical when each slide’s notes are saved unchanged', async () => {
  const before = readFiles()
  expect(JSON.stringify(deck.slides.map(({ note }) => note))).toMatch(/^(?!.*\[privé\]).*le portail/)
  for (const { index } of deck.slides) expect(await post(index + 1, { note: (await get(index + 1)).note })).toBe(200)
  expect(readFiles()).toEqual(before)
})

it('adds a word to the author’s note, and nothing else', async () => {
  const before = readFiles()
  const { no, path } = slideToEdit()
  const { written } = await get(no)
  await post(no, { ...written, note: `AJOUT ${written.note}` })
  const after = readFiles()
  expect(after[path]).toContain('<!--\r\nAJOUT ')
  expect({ ...after, [path]: after[path].replace('AJOUT ', '') }).toEqual(before)
})

it('keeps a change that another program made to the same file', async () => {
  const { no, path, before } = slideToEdit()
  const { written } = await get(no)
  const changed = before.replace('---\r\n', '---\r\n# ailleurs\r\n')
  writeFileSync(path, changed)
  expect(await post(no, { ...written, note: `AJOUT ${written.note}` })).toBe(200)
  expect(readFileSync(path, 'utf8').replace('AJOUT ', '')).toBe(changed)
})

it.each([
  ['the slide has changed', (text: string) => Buffer.from(text.replaceAll('[privé]', '[privé] Ailleurs.'))],
  ['a slide was added before it', (text: string) => Buffer.from(`# Avant\r\n\r\n${text.slice(1)}`)],
  ['the file is not in UTF-8', (text: string) => Buffer.concat([Buffer.from(text), Buffer.from('é', 'latin1')])],
])('refuses to save when %s', async (_, change) => {
  const { no, path, before } = slideToEdit()
  const { written } = await get(no)
  writeFileSync(path, change(before))
  expect(await post(no, { ...written, note: 'Perdu' })).toBe(409)
  expect(readFileSync(path).equals(change(before))).toBe(true)
})

it.each([
  [{ origin: 'https://other.example' }, 403],
  [{ origin: 'http://127.0.0.1:1' }, 403],
  [{ origin: 'null' }, 403],
  [{ 'content-type': 'text/plain; application/json' }, 415],
  [{ 'content-type': 'application/x-www-form-urlencoded' }, 415],
])('refuses a request with %j', async (headers, status) => {
  const { no, path, before } = slideToEdit()
  expect(await post(no, { note: 'Intrus' }, headers)).toBe(status)
  expect(readFileSync(path, 'utf8')).toBe(before)
})

it('accepts a save from its own page, even when it is repeated', async () => {
  const { no, path } = slideToEdit()
  const edit = { ...(await get(no)).written, note: 'AJOUT' }
  for (const _ of [1, 2]) expect(await post(no, edit, { origin: new URL(urlOf(no)).origin })).toBe(200)
  expect(readFileSync(path, 'utf8')).toContain('AJOUT')
})

it('applies saves in the order of their arrival, when the first waits for a reload', async () => {
  const { no, path, before } = slideToEdit()
  const answered: string[] = []
  writeFileSync(path, `${before} `)
  const waiting = post(no, { note: (await get(no)).note }).then(() => answered.push('first'))
  // Two round trips leave the first save time to arrive.
  await get(no)
  const next = post(no, { ...(await get(no)).written }).then(() => answered.push('second'))
  await get(no)
  await get(no)
  writeFileSync(path, before)
  await Promise.all([waiting, next])
  expect(answered).toEqual(['first', 'second'])
})

it('gives the author’s text to the commands of Slidev that save without a server', async () => {
  const { slides } = await loadDeck()
  for (const { source } of slides) expect(source.content).toBe(source.contentRaw)
  expect(slides.some(({ note }) => note?.includes('[privé]'))).toBe(true)
})
