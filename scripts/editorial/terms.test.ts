import { describe, expect, it } from 'vitest'
import { createDeck } from '../../tests/support/deck-files.ts'
import { deckOutline } from '../../tests/support/deck-outline.ts'
import { findUnexplainedTerms } from './terms.ts'

describe('a term whose slide is cut', () => {
  const unexplainedIn = (...notes: string[]) =>
    findUnexplainedTerms([
      { alias: 'base', introduces: ['réplica'], isShown: false, note: 'Un réplica est une copie.' },
      ...notes.map((note, i) => ({ alias: `n${i}`, introduces: [], isShown: true, note })),
    ]).map(({ saidBy }) => saidBy.alias)

  it.each([
    'On promeut le **réplica**.',
    'Réplicas partout !',
    '[sans base]Reprenons. [/sans]Voici le réplica.',
    'Voici le réplica.[sans base] Le réplica est une copie.[/sans]',
    'Voici le réplica[sans autre], une copie[/sans].',
    '[privé] [sans base]Le réplica est une copie.[/sans] [/privé] Voici le réplica.',
    '[choix a] Le réplica[sans base], une copie[/sans]. [/choix] Voici le réplica.',
  ])('is unexplained in: %s', note => {
    expect(unexplainedIn(note)).toEqual(['n0'])
  })

  it.each(['La réplication.', '[si base]Voici le réplica.[/si]', '[privé] Le réplica. [/privé]'])(
    'is not heard in: %s',
    note => {
      expect(unexplainedIn(note)).toEqual([])
    },
  )

  it.each([
    'Regardez.\n[sans base] Le réplica est une copie. [/sans]\nLe réplica attend.',
    'Le réplica[sans base], une copie,[/sans] attend.',
  ])('is explained for the rest of the talk by: %s', note => {
    expect(unexplainedIn(note, 'Revoici le réplica.')).toEqual([])
  })
})

it('finds a term before its slide, and not from that slide on', () => {
  const slides = ['avant', 'base', 'apres'].map(alias => ({
    alias,
    introduces: alias === 'base' ? ['réplica'] : [],
    isShown: true,
    note: 'Le réplica.',
  }))
  expect(findUnexplainedTerms(slides)).toEqual([{ term: 'réplica', saidBy: slides[0], introducedBy: slides[1] }])
})

describe('outline', () => {
  const slide = (alias: string, keys = '') =>
    `---\nrouteAlias: ${alias}\nminutes: 1\n${keys}\n---\n\n# Titre\n\n<!--\nLe réplica.\n-->\n\n`
  const explanation = slide('base', 'cut: 30\nintroduces: réplica')

  async function problemsOf(slides: string[], cut?: number) {
    const { problems } = await deckOutline(createDeck({ 'slides.md': slides.join('') }), cut)
    return problems.filter(({ message }) => message.includes('réplica'))
  }

  it('gives one piece of advice, at the first slide that the cut leaves without the explanation', async () => {
    expect(await problemsOf([explanation, slide('un'), slide('deux')], 30)).toEqual([
      { file: 'slides.md', line: 14, advisory: true, message: expect.stringContaining('[sans base]') },
    ])
  })

  it('says nothing of a length that was not asked for', async () => {
    expect(await problemsOf([explanation, slide('un')])).toEqual([])
    expect(await problemsOf([explanation, slide('un')], 31)).toEqual([])
  })

  it('lets an added slide use a term before its explanation, or in the appendix', async () => {
    expect(await problemsOf([slide('ajout'), explanation, slide('annexe', 'appendix: true')], 30)).toEqual([])
  })
})
