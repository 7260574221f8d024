/** Tests the validation of the talk's slides: durations, frontmatter, click counts and speaker notes. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { stating } from '../../tests/support/stating.ts'
import { formatProblem, readDeck, type SourceSlide } from '../deck/deck.ts'
import { formatTable } from './outline.ts'
import { countWords } from '../../core/notes/click-durations.ts'
import { roundedTimerText, expectedWords, hasWrongWordCount, runningOrder } from './running-order.ts'

const storyOf = (cueCount: number) => Array.from({ length: cueCount }, () => ({ cue: 'Une légende.' }))

const catalogue = [{ id: 'election', story: storyOf(4) }]

const FULL_LENGTH = { duration: '51min' }

let aliasCount = 0

/**
 * A slide that is a valid talk on its own: 51 minutes, optional, with notes of the right length. It starts at line 10,
 * so `minutes` is on line 11 and the first other key on line 12.
 */
function slide(frontmatter: Record<string, unknown> = {}, overrides: Partial<SourceSlide> = {}): SourceSlide {
  const merged: Record<string, unknown> = { minutes: 51, ...frontmatter }
  merged.optional ??= true
  // Added last, so the other keys keep their line numbers.
  merged.routeAlias ??= `adresse-${++aliasCount}`
  const yaml = Object.entries(merged)
    .map(([key, value]) => `${key}: ${String(value)}`)
    .join('\n')
  return {
    file: 'pages/x.md',
    line: 10,
    raw: `---\n${yaml}\n---\n\n# Titre\n`,
    content: '# Titre',
    title: 'Titre',
    note: 'mot '.repeat(
      Math.max(1, expectedWords({ minutes: Number(merged.minutes) || 0, watch: Number(merged.watch) || 0 })),
    ),
    frontmatter: merged,
    ...overrides,
  }
}

function problemsOf(...slides: SourceSlide[]): string[] {
  return runningOrder(slides, catalogue, FULL_LENGTH).problems.map(formatProblem)
}

describe('the minutes', () => {
  it('count a reserve, which needs no words', () => {
    const slides = [slide({ minutes: 50 }), slide({ minutes: 0.25, reserve: 45 })]
    expect(problemsOf(...slides)).toEqual([])
    expect(formatTable(runningOrder(slides, catalogue, FULL_LENGTH))).toContain('0:45 de réserve')
  })

  it('may leave a margin of a fifth of the talk, but not overrun it', () => {
    expect(problemsOf(slide({ minutes: 50.5 }), slide({ minutes: 0.5 }))).toEqual([])
    expect(problemsOf(slide({ minutes: 50.75 }), slide({ minutes: 0.5 }))).toEqual([
      stating('slides.md:1', '51:15', '0:15', 'plus', '51:00', '…'),
    ])
    expect(problemsOf(slide({ minutes: 41 }))).toEqual([])
    expect(formatTable(runningOrder([slide({ minutes: 47 })], catalogue, FULL_LENGTH))).toContain('4:00 de marge')
    expect(problemsOf(slide({ minutes: 40 }))[0]).toEqual(
      stating('slides.md:1', '40:00', '11:00', 'moins', '51:00', '…'),
    )
  })

  it('need fewer optional slides when there is a margin', () => {
    expect(problemsOf(slide({ minutes: 45, optional: false }), slide({ minutes: 2 }))).toEqual([])
    expect(problemsOf(slide({ minutes: 46, optional: false }), slide({ minutes: 1 }))).toEqual([
      expect.stringMatching(/optional.*1:00.*2:00/),
    ])
  })

  it.each([
    [{ duration: '40min' }, undefined],
    [{ duration: '40:00' }, undefined],
    [{ duration: '1h' }, ['40:00', '20:00', 'moins', '60:00']],
    [{ duration: 'longue' }, ['donnez', 'durée']],
    [{}, ['donnez', 'durée']],
    [{ ...FULL_LENGTH, cut: 42 }, undefined],
    [{ ...FULL_LENGTH, cut: 39 }, ['40:00', '1:00', 'plus', '39:00']],
    [{ ...FULL_LENGTH, cut: 45 }, ['40:00', '5:00', 'moins', '45:00']],
  ])('of a 40-minute deck are checked against %j', (length, facts) => {
    const { problems } = runningOrder([slide({ minutes: 40 })], catalogue, length)
    expect(problems.map(formatProblem)).toEqual(facts ? [stating('…', ...facts, '…')] : [])
    expect(problems.filter(({ fatal }) => fatal)).toEqual([])
  })

  it('exclude appendix slides, which must come last', () => {
    const appendix = slide({ appendix: true, minutes: 2 }, { note: undefined })
    expect(problemsOf(slide(), appendix)).toEqual([])
    expect(problemsOf(appendix, slide())).toEqual([expect.stringContaining('pages/x.md:12: placez cette annexe')])
  })

  it('include optional slides, which must reach a minimum total', () => {
    expect(problemsOf(slide({ minutes: 45, optional: false }), slide({ minutes: 6 }))).toEqual([])
    expect(problemsOf(slide({ minutes: 45.5, optional: false }), slide({ minutes: 5.5 }))).toEqual([
      expect.stringMatching(/^slides.md:1: .*optional.*5:30.*6:00/),
    ])
  })

  it('must be present, and a whole number of seconds', () => {
    const withoutMinutes = slide()
    delete withoutMinutes.frontmatter.minutes
    expect(problemsOf(withoutMinutes, slide())).toEqual(['pages/x.md:10: il manque « minutes »'])
    expect(problemsOf(slide({ minutes: 0.123 }), slide({ minutes: 50.877 }))[0]).toContain('nombre entier de secondes')
  })
})

describe('the frontmatter', () => {
  it.each([
    [{ clicks: 2, handoutCues: [1, 3] }, 'handoutCues'],
    [{ clicks: 2, keyClick: 3 }, 'keyClick'],
    [{ still: true }, 'still'],
    [{ watch: 52 }, 'watch'],
  ])('%j is reported at the line of %s', (frontmatter, key) => {
    const [problem] = runningOrder([slide(frontmatter)], catalogue, FULL_LENGTH).problems
    expect(problem.message).toContain(key)
    expect(slide(frontmatter).raw.split('\n')[problem.line - 10]).toMatch(new RegExp(`^${key}:`))
  })
})

describe('routeAlias', () => {
  it('cannot be among the aliases of another slide', () => {
    expect(
      problemsOf(slide({ minutes: 1, routeAlias: 'quorum' }), slide({ minutes: 50, aliases: ['voix', 'quorum'] })),
    ).toEqual([stating('pages/x.md:12', 'quorum', '…')])
  })

  it.each(['27', 'Élection', 'deux/sites', 'labo'])('rejects %j', routeAlias => {
    expect(problemsOf(slide({ routeAlias }))).toEqual([expect.stringMatching(`^pages/x.md:12: ..${routeAlias}`)])
  })

  it('is required of a simulation, and unique', () => {
    const withoutAlias = slide({ scenario: 'election', clicks: 3 })
    delete withoutAlias.frontmatter.routeAlias
    expect(problemsOf(withoutAlias)).toEqual([expect.stringContaining('pages/x.md:10: il manque « routeAlias »')])
    expect(
      problemsOf(
        slide({ minutes: 1, routeAlias: 'quorum' }, { title: 'Un' }),
        slide({ minutes: 50, routeAlias: 'quorum' }),
      ),
    ).toEqual([stating('pages/x.md:12', 'quorum', 'déjà', 'Un')])
    expect(runningOrder([slide({ routeAlias: 'quorum' })], catalogue, FULL_LENGTH).rows[0].address).toBe('quorum')
  })
})

describe('a slide that plays a scenario', () => {
  it('has one click fewer than its scenario has cues', () => {
    expect(problemsOf(slide({ scenario: 'election', clicks: 3 }))).toEqual([])
    expect(problemsOf(slide({ scenario: 'election', clicks: 2 }))).toEqual([
      expect.stringMatching(/^pages.x.md:13: .*election.*clicks: 3/),
    ])
    expect(problemsOf(slide({ scenario: 'election' }))[0]).toContain('clicks: 3')
  })

  it('names a scenario of the catalogue', () => {
    expect(problemsOf(slide({ scenario: 'élection' }))).toEqual([
      expect.stringMatching(/^pages.x.md:12: .*élection.*inconnu.*election/),
    ])
  })

  it('needs its clicks even with still: true, which the table shows', () => {
    const still = slide({ scenario: 'election', clicks: 3, still: true, optional: false })
    const order = runningOrder([still], catalogue, FULL_LENGTH)
    expect(order.rows[0].still).toBe(true)
    expect(formatTable(order)).toContain('election, still')
    expect(problemsOf(slide({ scenario: 'election', clicks: 2, still: true }))[0]).toContain('clicks: 3')
  })

  it('can show a second scenario beside it only if both have the same number of cues', () => {
    const pair = { scenario: 'election', clicks: 3, still: true }
    const extendedCatalogue = [...catalogue, { id: 'short', story: storyOf(2) }]
    const messages = (frontmatter: Record<string, unknown>) =>
      runningOrder([slide(frontmatter)], extendedCatalogue, FULL_LENGTH).problems.map(p => p.message)
    expect(messages({ ...pair, beside: 'election' })).toEqual([])
    expect(messages({ ...pair, beside: 'short' })).toEqual([expect.stringMatching(/short.* 2 .* 4/)])
    expect(messages({ ...pair, beside: 'élection' })).toEqual([expect.stringMatching(/élection.*beside/)])
    expect(messages({ ...pair, beside: 'election', still: false })).toEqual([])
  })

  it('is told how many clicks to declare for a list', () => {
    const content = '<v-clicks>\n\n- a\n- b\n- c\n\n</v-clicks>'
    expect(problemsOf(slide({}, { content }))[0]).toContain('clicks: 3')
  })

  it('declares its clicks, as must a slide that only uses v-click', () => {
    const content = '<div v-click>plus tard</div>'
    expect(problemsOf(slide({}, { content }))[0]).toContain('il manque « clicks »')
    expect(problemsOf(slide({ clicks: 1 }, { content }))).toEqual([])
  })
})

describe('the notes', () => {
  it('are required of a slide that is not a draft', () => {
    expect(problemsOf(slide({}, { note: undefined }))[0]).toContain('manque les notes')
    expect(problemsOf(slide({}, { note: '[click] <br>' }))[0]).toContain('manque les notes')
    expect(problemsOf(slide({ draft: true }, { note: undefined }))).toEqual([])
  })

  it('are not required in a chapter whose first slide is a draft, and are in the next', () => {
    const slides = [
      slide({ chapter: 2, draft: true, minutes: 1 }, { note: undefined }),
      slide({ minutes: 1 }, { note: undefined }),
      slide({ chapter: 3, minutes: 49 }),
    ]
    expect(problemsOf(...slides)).toEqual([])
    expect(runningOrder(slides, catalogue, FULL_LENGTH).rows.map(({ chapter, draft }) => [chapter, draft])).toEqual([
      [1, true],
      [1, true],
      [2, false],
    ])
    expect(problemsOf(...slides.slice(0, 2), slide({ chapter: 3, minutes: 49 }, { note: '' }))[0]).toContain(
      'manque les notes',
    )
  })

  it('are counted in spoken words', () => {
    expect(countWords('[A] L’API répond : « oui ».\n[click:2] <b>Deux</b> sites, 3 voix !')).toBe(7)
    expect(countWords('Un, deux.\n\n[privé]\nTout bas.\n[/privé]\n\nTrois.')).toBe(3)
  })

  it('must fit the speaking time, within a third', () => {
    // Speech is 145 words a minute, during `minutes` minus the silent `watch` minutes.
    const isWrongCount = (minutes: number, watch: number, noteWords: number) =>
      hasWrongWordCount({ minutes, watch, noteWords })
    expect([isWrongCount(1, 0, 97), isWrongCount(1, 0, 96), isWrongCount(1, 0, 193), isWrongCount(1, 0, 194)]).toEqual([
      false,
      true,
      false,
      true,
    ])
    expect([isWrongCount(1.5, 0.5, 145), isWrongCount(0.5, 0.5, 0), isWrongCount(0.5, 0.5, 1)]).toEqual([
      false,
      false,
      true,
    ])
    const short = { note: 'mot '.repeat(20) }
    expect(problemsOf(slide({ minutes: 50 }), slide({ minutes: 1, watch: 0.5 }, short))).toEqual([
      expect.stringMatching(/^pages.x.md:11: 20 .*0:30.* 73/),
    ])
    expect(problemsOf(slide({ minutes: 50 }), slide({ minutes: 1, draft: true }, short))).toEqual([])
  })

  it('get advice about their length, unless they are bullets', () => {
    const problemsWith = (note: string) => runningOrder([slide({}, { note })], catalogue, FULL_LENGTH).problems
    expect(problemsWith('Trop court.')).toMatchObject([{ advisory: true }])
    expect(problemsWith('- trop\n- court')).toEqual([])
  })
})

it('formats durations as m:ss', () => {
  expect([0, 30, 90, 3060].map(roundedTimerText)).toEqual(['0:00', '0:30', '1:30', '51:00'])
})

describe('a deck on disk', () => {
  const root = mkdtempSync(join(tmpdir(), 'deck-'))
  afterEach(() => rmSync(root, { recursive: true, force: true }))

  it('is read with its imports, and problems give their file and line', async () => {
    mkdirSync(join(root, 'pages'), { recursive: true })
    writeFileSync(
      join(root, 'slides.md'),
      '---\ntitle: Essai\nchapter: 1\nminutes: 1\n---\n\n# Essai\n\n<!-- Bonjour. -->\n\n---\nsrc: ./pages/a.md\n---\n\n---\nsrc: ./pages/absent.md\n---\n',
    )
    writeFileSync(
      join(root, 'pages', 'a.md'),
      '---\nchapter: 2\nminutes: 50\n---\n\n# Un\n\n<!-- Oui. -->\n\n---\nminutes: : x\n---\n\n# Deux\n\n<!-- Non. -->\n',
    )
    const { slides, problems } = await readDeck(root)
    expect(slides.map(({ file, line, title }) => [file, line, title])).toEqual([
      ['slides.md', 1, 'Essai'],
      ['pages/a.md', 1, 'Un'],
      ['pages/a.md', 10, 'Deux'],
    ])
    expect(problems.map(formatProblem)).toEqual([
      expect.stringMatching(/^slides\.md:15: .*introuvable/),
      expect.stringMatching(/^pages\/a\.md:11: .*YAML/),
    ])
    const order = runningOrder(slides.slice(0, 2), catalogue, FULL_LENGTH)
    const table = formatTable(order).split('\n')
    expect(table[2]).toMatch(/Un +50:00 +0 +1 +7250 ✗$/)
    expect(table.slice(-2).join(' ')).toMatch(/^2 mots.* 2 diapositives.*51:00 sur 51:00/)
  })
})
