/** Slides that a Slidev user might write: the build runs none of their code, and a speaker needs no server for them. */
import { once } from 'node:events'
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { write } from '../support/deck-files.ts'
import { copyProject, runScript } from '../support/project.ts'
import { findFaintText } from './contrast.ts'
import { PHONE } from './first-tap.ts'
import { findJumps, openWithout } from './snapshot-checks.ts'
import { startDeck, waitForSlide, type Deck, type OpenOptions } from './support.ts'

let contactCount = 0
const server = createServer(socket => socket.destroy()).on('connection', () => contactCount++)
await once(server.listen(0, '127.0.0.1'), 'listening')
const CONNECT = `new WebSocket('ws://127.0.0.1:${(server.address() as AddressInfo).port}/')`

const fence = (language: string, code: string) => `\`\`\`${language}\n${code}\n\`\`\``
const component = (script: string, template: string) =>
  `<script setup>\n${script}\n</script>\n<template>${template}</template>\n`
const LIVE = component(CONNECT, '<p>Bonjour</p>')

const FILES = {
  'components/FitText.vue': component(
    `import { onMounted, ref } from 'vue'
    const box = ref()
    onMounted(() => {
      if (box.value.checkVisibility?.() === false) return
      for (let size = 10; box.value.scrollHeight <= box.value.clientHeight; ) box.value.style.fontSize = ++size + 'px'
    })`,
    '<div ref="box" style="height: 200px; overflow: hidden"><slot /></div>',
  ),
  'components/figure/LiveState.vue': LIVE,
  'components/OwnAddress.vue': component('const { href } = location', '<p>Bonjour {{ href }}</p>'),
  'layouts/split.vue': component(CONNECT, '<div class="slidev-layout"><slot /></div>'),
  'awaited.js': `export default await Promise.resolve('Bonjour')`,
  'drawings/réseau.yaml': 'alt: Un dessin.\nthings:\n  a: { kind: text, label: Bonjour, site: A }\n',
  'snippets/live.js': CONNECT,
}

type Slides = Record<string, { body: string; header?: string }>

/** Each shows « Bonjour » in a browser. */
const WITH_OWN_CODE: Slides = {
  address: { body: '<OwnAddress />' },
  mermaid: { body: fence('mermaid', 'flowchart LR\n  a[Bonjour] --> b') },
  monaco: { body: fence('ts {monaco-run}', `console.log('Bon' + 'jour')`) },
  measures: { body: '<FitText>Bonjour</FitText>' },
  socket: { body: '<LiveState />' },
  await: { body: `<script setup>\nimport text from '/awaited.js'\n</script>\n\n{{ text }}` },
  date: { body: 'Bonjour {{ new Date() }}' },
  layout: { body: 'Bonjour', header: 'layout: split' },
}
const LAYOUTS = 'center fact image image-left image-right intro quote section two-cols'.split(' ')
const PLAIN: Slides = {
  accent: { body: '<Picture name="réseau" />' },
  code: { body: `${fence('js {1|2}', 'a()\nb()')}\n\n<<< @/snippets/live.js\n\n$$ \\frac{n}{2} + 1 $$\n\nFin` },
  clicks: {
    body: '<v-clicks>\n\n- Un\n\n</v-clicks>\n\n<v-click><p>Deux</p></v-click><v-after><p>Trois</p></v-after>',
  },
  scaled: { body: '<Transform :scale="0.5"><p>Petit</p></Transform>' },
  texts: { body: 'Un.\n\n::texte::\n\n<LiveState />\n\n<!--\nDeux <LiveState />.\n-->' },
  ...Object.fromEntries(LAYOUTS.map(name => [name, { body: 'Un texte.', header: `layout: ${name}` }])),
}

const root = mkdtempSync(join(realpathSync(tmpdir()), 'author-slides-'))
const hasSnapshot = (path: string) =>
  readFileSync(join(root, path, 'index.html'), 'utf8').includes('<template data-media')
let deck: Deck

async function build(out: string, headmatter: string, slides: Slides): Promise<string> {
  const pages = Object.entries(slides).map(
    ([alias, { body, header = '' }]) => `---\nrouteAlias: ${alias}\n${header}\n---\n\n# Un essai\n\n${body}\n`,
  )
  write(root, {
    'slides.md': `---\ntheme: none\ntitle: Essai\nfavicon: /favicon.svg\nfonts: { provider: none }\n${headmatter}\n---\n\n# Essai\n\n---\nsrc: ./pages/own.md\n---\n`,
    'pages/own.md': pages.join('\n').replaceAll('\n', '\r\n'),
  })
  contactCount = 0
  const { ok, output } = await runScript(root, ['build', '--public', `--out=${out}`])
  expect(ok, output).toBe(true)
  expect(output).not.toMatch(/^attention.*: \/[\w-]+ /m)
  expect(output).not.toContain('setup/mermaid')
  expect(contactCount).toBe(0)
  return output
}

async function newPage(options: OpenOptions) {
  const { context } = await deck.open(options)
  onTestFinished(() => context.close())
  return context.newPage()
}

beforeAll(async () => {
  copyProject(root)
  write(root, FILES)
  await build('dist', 'monaco: true', { ...WITH_OWN_CODE, ...PLAIN })
  deck = await startDeck(join(root, 'dist'), '/', root)
})
afterAll(async () => {
  await deck?.close()
  server.close()
  rmSync(root, { recursive: true })
})

it('takes a snapshot of the plain slides, and of no other', () => {
  const aliases = Object.keys({ ...WITH_OWN_CODE, ...PLAIN })
  expect(aliases.filter(alias => hasSnapshot(`dist/${alias}`))).toEqual(Object.keys(PLAIN))
})

it.each(Object.keys(PLAIN))('the snapshot of /%s shows what its scripts will draw', async alias => {
  for (const screen of [PHONE, {}])
    expect(await findJumps(await newPage(screen), `${deck.url}${alias}/?replay`)).toEqual([])
})

it.each([PHONE, {}])('another slide shows its title in its place until its scripts arrive', async screen => {
  const page = await newPage(screen)
  const sendScripts = await openWithout(page, `${deck.url}date/?replay`)
  const before = (await page.locator('h1:visible').boundingBox())!
  sendScripts()
  await page.locator('#prerendered').waitFor({ state: 'detached' })
  const after = (await page.locator('h1:visible').boundingBox())!
  expect(Math.hypot(after.x - before.x, after.y - before.y)).toBeLessThan(3)
})

it('a speaker’s window shows those slides once the server has stopped', async () => {
  const page = await newPage({ preloadsTalk: true })
  await page.goto(`${deck.url}1`)
  await page.locator('[data-talk-loaded]').waitFor()
  await page.context().route('**', route => route.abort())
  for (const index of Object.keys(WITH_OWN_CODE).keys()) {
    await page.keyboard.press('ArrowDown')
    await waitForSlide(page, index + 2, 0)
    await page.locator('.slidev-page-active').getByText('Bonjour').first().waitFor()
  }
  const output = page.locator('.slidev-runner-output').getByText('Bonjour')
  expect(await findFaintText(output)).toEqual([])
  expect(await page.locator('.load-status').count()).toBe(0)
  await page.keyboard.press('ArrowDown')
  const sizeOf = (code: string) =>
    page
      .locator(code)
      .first()
      .evaluate(element => getComputedStyle(element).fontSize)
  expect(await sizeOf('.view-line')).toBe(await sizeOf('.slidev-code-wrapper .slidev-code'))
})

it('shows in a snapshot the markup of every layer and layout, where the scripts will draw it', async () => {
  const mark = (name: string, top: number) =>
    `<p class="mark" style="top: ${top}px"><img src="${name.includes('/') ? '..' : '.'}/logo.svg" alt=""> ${name} {{ $page }} {{ $slidev.configs.title }}</p>`
  const stock = ['global-top', 'slide-top', 'slide-bottom', 'layouts/default']
  const files = stock.map((name, i) => {
    const source = readFileSync(join(root, `${name}.vue`), 'utf8')
    return [`${name}.vue`, source.replace(/^<\/template>/m, end => mark(name, 200 + 40 * i) + end)]
  })
  write(root, {
    ...Object.fromEntries(files),
    'logo.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle r="9"/></svg>',
    'global-bottom.vue': `<template>${mark('global-bottom', 100)}</template><style>.mark { position: absolute; display: flex }</style>`,
    'custom-nav-controls.vue': '<template><a href="https://example.org">Nous</a></template>',
    'layouts/own.vue': `<template><main><slot />${mark('layouts/own', 400)}</main></template>`,
  })
  const output = await build('with-marks', '', {
    stock: { body: 'Un.' },
    own: { body: 'Deux.', header: 'layout: own' },
  })
  expect(output).not.toContain('.vue')
  const marked = await startDeck(join(root, 'with-marks'), '/', root)
  onTestFinished(marked.close)
  for (const [alias, no, layout] of [
    ['stock', 2, 'default'],
    ['own', 3, 'own'],
  ]) {
    const page = await (await marked.open()).context.newPage()
    const marksIn = (container: string) =>
      page
        .locator(`${container} .mark:visible`)
        .evaluateAll(marks => marks.map(each => [each.textContent.trim(), Math.round(each.getBoundingClientRect().y)]))
    const sendScripts = await openWithout(page, `${marked.url}${alias}/?replay`)
    await page.locator('#prerendered .mark').first().waitFor()
    const before = await marksIn('#prerendered')
    const names = ['global-bottom', 'slide-bottom', `layouts/${layout}`, 'slide-top', 'global-top']
    expect(before.map(([text]) => text)).toEqual(names.map(name => `${name} ${no} Essai`))
    sendScripts()
    await page.locator('#prerendered').waitFor({ state: 'detached' })
    expect(await marksIn('#app')).toEqual(before)
  }
})

it('numbers the slides with Slidev’s footer in a snapshot, on screen and in print', async () => {
  const numbers = '{{ $nav.currentPage }} / {{ $nav.total }} / {{ $page }}'
  const footer = `<footer v-if="$nav.currentLayout !== 'cover'" class="numbers absolute bottom-0 p-2">${numbers}</footer>`
  write(root, { 'global-bottom.vue': `<template>${footer}</template>` })
  await build('with-footer', '', { second: { body: 'Un.', header: 'layout: chapter' }, third: { body: 'Deux.' } })
  const numbered = await startDeck(join(root, 'with-footer'), '/', root)
  onTestFinished(numbered.close)
  const page = await (await numbered.open()).context.newPage()
  const footersIn = (container: string) => page.locator(`${container} .numbers:visible`).allTextContents()
  const sendScripts = await openWithout(page, `${numbered.url}third/?replay`)
  await expect.poll(() => footersIn('#prerendered')).toEqual(['3 / 3 / 3'])
  sendScripts()
  await page.locator('#prerendered').waitFor({ state: 'detached' })
  expect(await footersIn('#app')).toEqual(['3 / 3 / 3'])
  const numbersBox = (await page.locator('#app .numbers').boundingBox())!
  const labelBox = (await page.locator('.slidev-page-active .frame-mark').boundingBox())!
  expect(labelBox.x).toBeGreaterThan(numbersBox.x + numbersBox.width)
  await page.goto(`${numbered.url}print?print=true`)
  await expect.poll(() => footersIn('.print-slide-container')).toEqual(['2 / 3 / 2', '3 / 3 / 3'])
})

it('runs no slide under the layer of an addon, and names it', async () => {
  write(root, { 'addon/package.json': '{}', 'addon/global-bottom.vue': LIVE })
  const output = await build('with-addon', 'addons: ["@/addon"]', { plain: { body: 'Un texte.' } })
  expect(hasSnapshot('with-addon/plain')).toBe(false)
  expect(output.match(/\S+\.vue/g)).toEqual(['addon/global-bottom.vue'])
})
