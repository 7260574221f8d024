/** The article reads the extensions of Markdown that Slidev reads, on a slide and in its written version. */
import { describe, expect, it } from 'vitest'
import { createDeck } from '../../../tests/support/deck-files.ts'
import { readAllSlides } from '../../deck/all-slides.ts'
import { withoutComments } from '../../deck/comments.ts'
import { readDeck } from '../../deck/deck.ts'
import { plainTitle } from '../../deck/plain-text.ts'
import { checkLinks } from '../../editorial/links.ts'
import { articleOf } from './article.ts'
import { slideHtml } from './slide-html.ts'

const createSlides = (...slides: string[]) =>
  createDeck({ 'slides.md': ['# Couverture', ...slides].map(text => `---\nzoom: 1\n---\n\n${text}\n\n`).join('') })

/** The HTML of each slide, with `{1}` for the call of a note, and the notes. */
async function readArticle(...slides: string[]) {
  const deck = await readDeck(createSlides(...slides))
  const texts = deck.slides.map(({ title, content }, index) => ({
    title: plainTitle(title, index + 1),
    html: slideHtml(content, {}, title),
    alts: [],
  }))
  const { chapters, sources } = articleOf(deck, texts, [], true)
  const sections = chapters.flatMap(chapter => chapter.sections).slice(1)
  const html = sections.map(({ blocks }) =>
    blocks
      .map(block => (block.kind === 'text' ? block.html : block.kind === 'frame' ? block.captionHtml : ''))
      .join('')
      .replaceAll(/<a class="source-call" href="#source-(\d+)".*?<\/a>/g, '{$1}')
      .replaceAll(/<\/?sup>|\n/g, ''),
  )
  return { html, sources, sections }
}

describe.each([
  ['on a slide', '# Titre\n\n'],
  ['in a written version', '# Titre\n\n::texte::\n\n'],
])('%s', (_, start) => {
  it('numbers the footnotes of two slides that use the same label', async () => {
    const { html, sources } = await readArticle(
      `${start}Deux voix.[^1]\n\n[^1]: [FAQ](https://etcd.io/faq.html#quorum)`,
      `${start}Trois[^1][^b] sites.^[Au *moins*.]\n\n[^b]: Un.\n\n    Deux[^b].\n\n[^1]: plan.pdf\n[^seule]: Jamais.`,
    )
    expect(html).toEqual(['<p>Deux voix.{1}</p>', '<p>Trois{2},&nbsp;{3} sites.{4}</p>'])
    expect(sources).toEqual([
      '<a href="https://etcd.io/faq.html#quorum" data-address="etcd.io/faq.html#quorum">FAQ</a>',
      'plan.pdf',
      'Un. Deux.',
      'Au <em>moins</em>.',
    ])
  })

  it.each([
    ['- [x] Fait', '<li>☑ Fait</li>'],
    ['1. [ ] Reste', '<li>☐ Reste</li>'],
    ['> [!WARNING]\n> Sauvegardez.', '<strong>Attention</strong><br>Sauvegardez.'],
    ['Voir https://etcd.io/docs.', '<a href="https://etcd.io/docs">https://etcd.io/docs</a>.'],
    ['Testez https://$HOST:6443/readyz.', '>https://$HOST:6443/readyz</a>.'],
    ['Soit $q_1 < n^2$.', '<msub><mi>q</mi><mn>1</mn></msub><mo>&lt;</mo><msup><mi>n</mi><mn>2</mn></msup>'],
    ['Soit\n$$ {1}\n\\frac{n}{2}\n- 1\n$$', 'display="block"><semantics><mrow><mfrac><mi>n</mi><mn>2</mn></mfrac>'],
  ])('reads %j', async (markdown, html) => {
    expect((await readArticle(start + markdown)).html[0]).toContain(html)
  })

  it.each(['Lancez reprise.sh sur root@m1.fr.', 'De 5$/mois à 10$, ou 20 $.', 'Dans $HOME/$USER.', 'Sans note[^1].'])(
    'leaves %j as it is',
    async text => expect((await readArticle(start + text)).html).toEqual([`<p>${text}</p>`]),
  )
})

it('finds a definition after a picture, or on the slide', async () => {
  const { html, sources } = await readArticle(
    '# Titre\n\nUn[^a]\n\n[^a]: Ici.\n\n::texte::\n\nDeux[^b]\n\n[image] Trois[^a]\n\n[^b]: Là.',
  )
  expect({ html, sources }).toEqual({ html: ['<p>Deux{1}</p>Trois{2}'], sources: ['Là.', 'Ici.'] })
})

it('keeps the footnote of a title, and takes its call out of the heading', async () => {
  const { html, sources, sections } = await readArticle('# Le quorum[^1]\n\nUn.\n\n[^1]: Raft.')
  expect([sections[0].title, html[0], sources[0]]).toEqual(['Le quorum', '<p>Un.</p><p>Note{1}</p>', 'Raft.'])
})

it('names a listing of the written version by its title, never by its options', async () => {
  const listings = '```sh {1|2}\nls\n```\n\n````md magic-move\n```yaml [a.yaml] {1}\na: 1\n```\n````'
  expect((await readArticle(`# Titre\n\n::texte::\n\n${listings}`)).sections[0].blocks).toEqual([
    { kind: 'code', name: '', code: 'ls' },
    { kind: 'code', name: 'a.yaml', code: 'a: 1' },
  ])
})

it('takes no footnote for a link to a slide', async () => {
  const root = createSlides('Un[^1]\n\n[^1]: /tmp est vidé, voir [la suite](#absente).')
  const problems = checkLinks((await readDeck(root)).slides, await readAllSlides(root), root)
  expect(problems.map(({ message }) => /[#/]\w+/.exec(message)![0])).toEqual(['#absente'])
})

it('removes a comment from the second paragraph of a footnote', () => {
  expect(withoutComments('Un[^1]\n\n[^1]: Deux.\n\n    Trois. <!-- Chut. -->\n')).not.toContain('Chut')
})
