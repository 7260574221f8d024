import { describe, expect, it } from 'vitest'
import { scriptOf } from './content.ts'
import { scriptHtml } from './html.ts'
import { passagesOf } from './passages.ts'

interface Slide {
  note?: string
  clicks?: number
  frontmatter?: Record<string, unknown>
}

function scriptFor(slides: Slide[], speakers?: unknown) {
  return scriptOf(
    {
      slides: slides.map(({ note, frontmatter = {} }) => ({
        file: 'a.md',
        line: 1,
        raw: '',
        content: '',
        uncutNote: note,
        frontmatter,
      })),
      headmatter: { themeConfig: { speakers } },
      cutSlides: [],
      problems: [],
    },
    slides.flatMap(({ clicks = 0 }, i) => Array.from({ length: clicks + 1 }, (_, click) => ({ slide: i + 1, click }))),
  )
}

const compact = (html: string) => html.replaceAll(/\s*(<[^>]+>)\s*/g, '$1')
const htmlOf = (note: string) => passagesOf(note).map(({ html }) => compact(html))
const textOf = ({ html }: { html: string }) => html.replaceAll(/<[^>]+>/g, '').trim()
const wordsByClick = (slide: Slide) => scriptFor([slide]).slides[0].clicks.map(passages => passages.map(textOf))

describe('passagesOf', () => {
  it('keeps the speaker across clicks and private cues', () => {
    const passages = passagesOf(
      'Zéro [b]. [A] Un.\r\n\r\n[Click] Deux. [PRIVE] chut [/privé] Trois.\n\n[click:2] [B](rit) Quatre.',
    )
    expect(passages.map(passage => [passage.click, passage.voice, passage.isPrivate, textOf(passage)])).toEqual([
      [0, undefined, false, 'Zéro [b].'],
      [0, 0, false, 'Un.'],
      [1, 0, false, 'Deux.'],
      [1, 0, true, 'chut'],
      [1, 0, false, 'Trois.'],
      [3, 1, false, '(rit) Quatre.'],
    ])
  })

  it.each([
    ['bullets', '- un\n- [click] deux\n- trois', ['<ul><li>un</li></ul>', '<ul><li>deux</li><li>trois</li></ul>']],
    ['numbers', '1. un\n2. [click] deux', ['<ol><li value="1">un</li></ol>', '<ol><li value="2">deux</li></ol>']],
    [
      'nested bullets',
      '- un\n  - [click] deux',
      ['<ul><li>un</li></ul>', '<ul><li class="continued"><ul><li>deux</li></ul></li></ul>'],
    ],
    ['an emphasis', '**un [click] deux**', ['<p><strong>un</strong></p>', '<p><strong>deux</strong></p>']],
  ])('splits %s into well-formed HTML', (_, note, expected) => {
    expect(htmlOf(note)).toEqual(expected)
  })

  it('shows a placeholder as typed, and closes or drops unpaired tags', () => {
    expect(htmlOf('remove <ID> <b>vite</div></table>')).toEqual(['<p>remove &lt;ID&gt;<b>vite</b></p>'])
  })
})

describe('scriptOf', () => {
  it('gives each click its words, whatever the number of click marks', () => {
    expect(wordsByClick({ clicks: 1 })).toEqual([[], []])
    expect(wordsByClick({ clicks: 2, note: 'un [click] deux' })).toEqual([['un'], ['deux'], []])
    expect(wordsByClick({ clicks: 1, note: 'un [click] deux [click] trois' })).toEqual([['un'], ['deux', 'trois']])
  })

  it('leaves a private cue where it was written', () => {
    const slide = { clicks: 2, note: 'un [click] [privé] attendre [/privé] [click] [privé] si on demande' }
    expect(wordsByClick(slide)).toEqual([['un'], ['attendre'], ['si on demande']])
    expect(wordsByClick({ clicks: 1, note: '[privé] saluer [/privé] un [privé] boire' })).toEqual([
      ['saluer', 'un', 'boire'],
      [],
    ])
  })

  it('marks the slides that may be skipped', () => {
    const frontmatters = [
      { minutes: 1 },
      { routeAlias: 'kraft', minutes: 1, cut: 30 },
      { minutes: 1, needs: ['kraft'] },
    ]
    const { slides } = scriptFor(frontmatters.map(frontmatter => ({ frontmatter })))
    expect(slides.map(({ isSkippable }) => isSkippable)).toEqual([false, true, true])
  })

  it('counts down the minutes and reserves, and sets the appendix apart', () => {
    const frontmatters = [{ minutes: 1.5, reserve: 20 }, {}, { minutes: 0.25 }, { minutes: 3, appendix: true }]
    const { slides, appendix } = scriptFor(frontmatters.map(frontmatter => ({ frontmatter })))
    expect(slides.map(({ secondsLeft }) => secondsLeft)).toEqual([125, 15, 15])
    expect(appendix.map(({ no }) => no)).toEqual([4])
  })

  it('pictures a slide at its key click, or else at its last', () => {
    const { slides } = scriptFor([{ clicks: 2 }, { clicks: 2, frontmatter: { keyClick: 1 } }])
    expect(slides.map(({ picture }) => picture)).toEqual([2, 4])
  })

  it.each([
    ['Ada Lovelace et Grace Hopper', ['Ada', 'Grace']],
    [
      ['Ada Lovelace', 'Grace Hopper'],
      ['Ada', 'Grace'],
    ],
    ['Ada Lovelace', []],
    [undefined, ['Voix 1', 'Voix 2']],
  ])('labels the voices of %j', (speakers, voices) => {
    expect(scriptFor([{}], speakers).voices).toEqual(voices)
  })
})

it.each([
  ['Camille Martin', 'Je parie.'],
  ['Camille et Dominique', 'Tu paries.'],
  ['', 'Tu paries.'],
])('prints only the speech of “%s”', (speakers, speech) => {
  const { slides } = scriptFor([{ note: '[si solo]Je parie.[/si][sans solo]Tu paries.[/sans]' }], speakers)
  expect(slides[0].clicks[0].map(textOf)).toEqual([speech])
})

describe('a speech that depends on skipped slides', () => {
  const EARLIER_SLIDES = [
    { routeAlias: 'etcd', minutes: 1 },
    { routeAlias: 'kraft', minutes: 1, cut: 30 },
    { routeAlias: 'kafka', minutes: 1, cut: 30 },
    { routeAlias: 'isr', minutes: 1, needs: ['kafka'] },
  ].map(frontmatter => ({ frontmatter }))

  /** The printed lines of the slide's planned speech, and of the closing section. */
  function linesOf(slide: Slide) {
    const script = scriptFor([...EARLIER_SLIDES, slide], 'Ada et Grace')
    const html = scriptHtml({ ...script, slides: script.slides.slice(-1) }, 16 / 9)
    const [planned, variants = []] = html.split('<section class="variants">').map(part =>
      [...part.matchAll(/<div class="(?:margin|passage).*?>(.*?)<\/div>/gs)]
        .map(([, line]) => textOf({ html: line.replaceAll(/<\/(?:b|span)>/g, ' | ') }))
        .map(line => line.replaceAll(/\s+/g, ' ').replace(/ \|$/, ''))
        .filter(Boolean),
    )
    return { planned, variants }
  }

  it('is printed as planned, and each click that varies is printed whole at the end', () => {
    const note = `[A] Un.\n\n[click] Deux.\n[si kraft] Comme promis. [/si]\n[sans kraft] [B] Passons. [/sans]
      [privé] Boire. [/privé]\n\n[click] [A] Trois.`
    expect(linesOf({ note, clicks: 2 })).toEqual({
      planned: [
        'Ada | Un.',
        'clic 1 | variante',
        'Ada | Deux. Comme promis.',
        'Privé | Boire.',
        'clic 2',
        'Ada | Trois.',
      ],
      variants: [
        'clic 1',
        'Ada | Deux.',
        'si vous gardez la 2 | Ada | Comme promis.',
        'si vous sautez la 2 | Grace | Passons.',
      ],
    })
  })

  it('keeps the place of a condition on part of a sentence', () => {
    const { planned, variants } = linesOf({ note: 'Il faut **[si kraft]donc [/si]des** pods.' })
    expect(planned).toEqual(['variante', 'Il faut donc des pods.'])
    expect(variants).toEqual(['Il faut', 'si vous gardez la 2 | donc', 'des pods.'])
  })

  it.each([
    ['slides that cannot be skipped', '[si etcd] A. [/si][si absente] B. [/si][si etcd, kraft] C. [/si]', []],
    ['one of two slides', '[si kraft, kafka] A. [/si]', ['si vous gardez la 2 ou la 3 | A.']],
    ['neither of two slides', '[sans kraft, kafka] A. [/sans]', ['si vous sautez la 2 et la 3 | A.']],
    ['a slide that needs another', '[si isr] A. [/si]', ['si vous gardez la 4 | A.']],
    [
      'a condition in another',
      '[sans kraft][si kafka] A. [/si][/sans]',
      ['si vous sautez la 2, si vous gardez la 3 | A.'],
    ],
    ['a condition that always fails', '[sans etcd][si kafka] A. [/si][/sans]', []],
    ['a cue', '[sans kraft][privé] Vite. [/privé][/sans]', ['si vous sautez la 2 | Privé | Vite.']],
  ])('names only the cases that can occur: %s', (_, note, variants) => {
    expect(linesOf({ note }).variants).toEqual(variants)
  })

  it('has no case in which its own slide is skipped too', () => {
    const frontmatter = { minutes: 1, needs: ['kraft'] }
    expect(linesOf({ note: 'Un[si kraft] a[/si].', frontmatter })).toEqual({ planned: ['Un a.'], variants: [] })
  })
})
