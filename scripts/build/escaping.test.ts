/** What speakers write in titles, names and captions stays text in every HTML file that the build writes. */
import { expect, it } from 'vitest'
import { scriptHtml } from './export/script/html.ts'
import { articleOf } from './reading/article.ts'
import { pageHtml } from './site/html.ts'
import { slidePlaceholder } from './site/pages.ts'

const MARKUP = '"><x-typed>&'
const ESCAPED = '&quot;&gt;&lt;x-typed&gt;&amp;'

/** Also counts, so that a text which is left out does not pass as escaped. */
function expectEscaped(html: string, times: number): void {
  expect(html).not.toContain('<x-typed')
  expect(html.split(ESCAPED).length - 1).toBe(times)
}

it('a page’s title, description and link preview', () => {
  const shell = '<html><head></head><body></body></html>'
  const page = { path: 'kafka', title: MARKUP, description: MARKUP }
  const html = pageHtml({ shell, base: '/', url: `https://exemple.org/${MARKUP}` }, page, { head: '' })
  expectEscaped(html, 6)
  const escapedTags = [...html.matchAll(/og:(\w+)" content="([^"]*)"/g)].filter(([, , text]) => text.includes(ESCAPED))
  expect(escapedTags.map(([, name]) => name).sort()).toEqual(['description', 'image', 'title', 'url'])
})

it('the title and layout shown while a slide loads', () => {
  expectEscaped(slidePlaceholder(MARKUP, MARKUP), 2)
})

it('the script’s title, chapter, speaker and voice, and a slide’s title in each of its sections', () => {
  const passage = { click: 0, voice: 0, isPrivate: false, conditions: [], saidIf: [], html: '' }
  const speech = { clicks: [[passage]], variants: [{ click: 0, passages: [passage] }] }
  const slides = [{ no: 1, title: MARKUP, chapter: MARKUP, secondsLeft: 0, isSkippable: false, picture: 0, ...speech }]
  const script = { title: MARKUP, speakers: [MARKUP], voices: [MARKUP], slides, appendix: slides }
  expectEscaped(scriptHtml(script, 16 / 9), 9)
})

it('the article’s sources, and its captions that come from a scenario', () => {
  const scenario = { id: 'x', title: 'X', world: 'etcd', seed: 1, description: {}, story: [{ cue: MARKUP }] }
  const scenarios = { scenario, custom: [], errors: [], warnings: [] }
  const slide = {
    file: '',
    line: 1,
    raw: '',
    content: '',
    written: '[image 0]',
    frontmatter: { source: MARKUP },
    scenarios,
  }
  const deck = { slides: [slide], cutSlides: [], headmatter: {}, problems: [] }
  const { chapters, sources } = articleOf(deck, [{ title: 'Titre', html: '', alts: [] }], [], true)
  const captions = chapters[0].sections[0].blocks.flatMap(block => (block.kind === 'frame' ? block.captionHtml : []))
  expectEscaped([...captions, ...sources].join(), 2)
})
