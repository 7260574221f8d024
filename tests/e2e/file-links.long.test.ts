/** Links to a file of `public/`, in a deck that is served from a sub-path. */
import { readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { createDeck } from '../support/deck-files.ts'
import { buildProject, copyProject, runScript } from '../support/project.ts'
import { linksOf as linksInPdf } from './pdf.ts'
import { BASE } from './public-builds.ts'
import { startDeck } from './support.ts'

const CONTENT = 'Restore, then start.'
const linksOf = (place: string) =>
  [
    `[${place} 1](/runbook.txt)`,
    `<a class="file" href='/docs/été 2.txt'>${place} 2</a>`,
    `[${place} 3](docs/plan.txt)`,
    `<a href="docs/plan.txt">${place} 4</a>`,
  ].join(', ')
const namesOf = (place: string) => [1, 2, 3, 4].map(no => `${place} ${no}`)
const SLIDES = `---
theme: none
title: Liens
favicon: /favicon.svg
fonts: { provider: none }
preloadImages: false
monaco: false
duration: 1min
---

# Liens

---
routeAlias: liens
minutes: 1
---

# Fichiers

${linksOf('slide')}

<audio src="/son.wav" preload="none"></audio>
<object data="/plan.svg"></object>
<Sound />

::texte::

${linksOf('text')}

<!--
[A] Voir ${linksOf('note')}
-->

---
layout: iframe
url: /plan.svg
---
`
const FILES = {
  'public/runbook.txt': CONTENT,
  'public/docs/été 2.txt': CONTENT,
  'public/docs/plan.txt': CONTENT,
  'public/son.wav': 'RIFF',
  'public/plan.svg': '<svg xmlns="http://www.w3.org/2000/svg"/>',
  'components/Sound.vue': '<template><audio src="/son.wav" preload="none" /></template>',
}

it('a link to a file opens it from a slide, the presenter view, the player and the article', async () => {
  const root = realpathSync(createDeck({}))
  copyProject(root, createDeck({ 'slides.md': SLIDES, ...FILES }))
  await buildProject(root, ['--public', '--base', BASE])
  const deck = await startDeck(join(root, 'dist'), BASE, root)
  onTestFinished(() => deck.close())
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  const follow = (name: string) => page.getByRole('link', { name }).first().click()
  for (const [route, place] of [
    ['liens', 'slide'],
    // As a host serves it.
    ['liens/', 'slide'],
    ['presenter/2', 'note'],
    ['liens?replay=1', 'slide'],
    ['liens?replay=1', 'note'],
  ]) {
    await page.goto(deck.url + route)
    for (const name of namesOf(place)) {
      const [tab] = await Promise.all([context.waitForEvent('page'), follow(name)])
      expect(await tab.locator('body').innerText(), `${name} at ${route}`).toBe(CONTENT)
      await tab.close()
    }
  }
  const embedded = () =>
    page
      .locator('#slideshow :is(audio, object, iframe)')
      .evaluateAll(elements => elements.map(each => each.getAttribute('src') ?? each.getAttribute('data')))
  await page.goto(`${deck.url}liens`)
  await expect.poll(embedded).toEqual(['son.wav', 'plan.svg', 'son.wav', 'plan.svg'].map(file => BASE + file))
  for (const file of ['son.wav', 'plan.svg'] as const)
    expect(await (await fetch(deck.url + file)).text()).toBe(FILES[`public/${file}`])
  await page.goto(`${deck.url}lire/`)
  for (const name of namesOf('text')) {
    const [download] = await Promise.all([page.waitForEvent('download'), follow(name)])
    expect(readFileSync(await download.path(), 'utf8')).toBe(CONTENT)
  }
  // A text file's tab asks the host for /favicon.ico. A failed request of the deck also has a line with its URL.
  expect(browserErrors.filter(error => !error.includes('Failed to load resource'))).toEqual([])
})

it.each(['https://example.org/talk', ''])(
  'in the PDFs, a link to a file leads to the site at %j, or nowhere',
  async url => {
    const root = realpathSync(createDeck({}))
    copyProject(root, createDeck({ 'slides.md': SLIDES, ...FILES }))
    const { ok, output } = await runScript(root, ['export', '--format', 'pdf-per-slide,handout,script'], {
      DECK_URL: url,
    })
    expect(ok, output).toBe(true)
    const linksIn = async (folder: string, name: string) =>
      (await linksInPdf(join(root, folder, `deux-sites-trois-voix-${name}.pdf`))).filter(link => link?.endsWith('.txt'))
    const files = ['runbook.txt', encodeURI('docs/été 2.txt'), 'docs/plan.txt', 'docs/plan.txt']
    const expected = url ? files.map(file => `${url}/${file}`) : []
    expect(await linksIn('exports', 'diapositives')).toEqual(expected)
    expect(new Set(await linksIn('exports', 'livret'))).toEqual(new Set(expected))
    expect((await linksIn('private', 'script')).filter(link => !expected.includes(link))).toEqual([])
  },
)
