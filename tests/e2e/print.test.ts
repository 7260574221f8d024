/** Printing rejects incomplete pages. Each case is a document of two sheets. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Browser } from 'playwright-chromium'
import { launchBrowser } from '../../scripts/deck/browser.ts'
import { printSheets, textsOf } from '../../scripts/build/export/print.ts'

let browser: Browser
beforeAll(async () => {
  browser = await launchBrowser()
})
afterAll(() => browser?.close())

const print = (second: string, attributes = 'id="002-03"') =>
  printSheets(
    browser,
    {
      url: `data:text/html;charset=utf-8,${encodeURIComponent(`<style>section { break-inside: avoid } section + section { break-before: page }</style>
    <div id="app"><section id="001-01"><p>Une page</p></section><section ${attributes}>${second}</section></div>`)}`,
      sheetSelector: 'section',
      readySelector: 'p',
      slides: [
        { file: 'slides.md', line: 1 },
        { file: 'pages/a.md', line: 12 },
      ],
    },
    {},
  ).then(({ pdf }) => pdf)

it('prints the visible text of each sheet', async () => {
  expect(await textsOf(await print('<p>Une &lt;autre&gt; <b>page</b><i style="opacity: 0">cachée</i></p>'))).toEqual([
    'Une page',
    expect.stringContaining('Une <autre> page'),
  ])
})

it.each(['mermaid-rendering-container', 'tooltip'])('adds no page for a #%s after the sheets', async id => {
  const scratchArea = `<div id="${id}"><div style="height: 2000px">Paris</div></div>`
  const addAfterSheets = `<script>document.body.insertAdjacentHTML('beforeend', '${scratchArea}')</script>`
  expect(await textsOf(await print(`<p>Une autre</p>${addAfterSheets}`))).toEqual(['Une page', 'Une autre'])
})

it.each([
  [
    'is blank on paper',
    '<p>Une autre</p><script>addEventListener("beforeprint", () => document.querySelectorAll("p")[1].firstChild.remove())</script>',
    'misses “Une autre”',
  ],
  ['has a broken image', '<p><img src="data:image/png;base64,AAAA"></p>', 'has an image that is missing'],
  [
    'has a broken background',
    '<p style="background: url(data:image/png;base64,AAAA)">Texte</p>',
    'has an image that is missing',
  ],
  ['shows an error in place of a run', '<p role="alert">Scénario inconnu</p>', 'says: Scénario inconnu'],
])('reports a page that %s', async (_, sheet, reason) => {
  await expect(print(sheet)).rejects.toThrow(`pages/a.md:12: page 2 (slide 2, click 2) ${reason}`)
})

it('names the slide of a section of the booklet', async () => {
  const printing = print('<p role="alert">Erreur</p>', 'aria-label="Avant, après" data-no="2"')
  await expect(printing).rejects.toThrow('pages/a.md:12: “Avant, après” says: Erreur')
})
