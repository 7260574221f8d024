import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { htmlByClick, notesByClick } from './by-click.ts'
import { clickDurationsOf } from './click-durations.ts'
import { parseNote, sourceOf } from './parse.ts'
import { withoutPrivateNotes } from './private-cues.ts'
import { readSlidevClickRule } from '../../tests/support/slidev-clicks.ts'

const MARKS = '[click] [Click] [click:2] [click:0] [A] [B] [privé] [/privé] [PRIVE] [si a] [/si] [choix x] [/choix] [b]'
/** Marks in any order, each followed by a word that appears once. */
const notes = fc
  .array(fc.constantFrom(...MARKS.split(/(?<=\]) /)), { maxLength: 12 })
  .map(marks => marks.map((mark, index) => `${mark} w${index}x `).join(''))
const check = (property: (note: string) => void) => fc.assert(fc.property(notes, property), { seed: 1, numRuns: 200 })
const wordsIn = (text: string): string[] => text.match(/w\d+x/g) ?? []

it('gives each passage its click, speaker, privacy, conditions and choice', () => {
  const note =
    '[A] un [click:2] [si a, b] deux [max 20] trois [/max][/si] [privé] [B] quatre [/privé] cinq [B] [choix c] six [/choix]'
  const shown = parseNote(note)
    .filter(({ text }) => text.trim() !== '')
    .map(({ text, click, speaker, isPrivate, conditions, choice }) => [
      text.trim(),
      click,
      speaker,
      isPrivate,
      conditions,
      choice?.name,
    ])
  const ifShown = { keyword: 'si', aliases: ['a', 'b'] }
  expect(shown).toEqual([
    ['un', 0, 'A', false, [], undefined],
    ['deux', 2, 'A', false, [ifShown], undefined],
    ['trois', 2, 'A', false, [ifShown, { keyword: 'max', minutes: 20 }], undefined],
    ['quatre', 2, 'B', true, [], undefined],
    ['cinq', 2, 'A', false, [], undefined],
    ['six', 2, 'B', false, [], 'c'],
  ])
})

it('loses nothing of a note', () => {
  check(note => void expect(sourceOf(parseNote(note))).toBe(note))
})

it('gives every public word the click that Slidev gives it, in Markdown, HTML and the timings', () => {
  const withSlidevMarks = readSlidevClickRule()
  check(note => {
    const html = withSlidevMarks(note)
    const expected: string[][] = []
    for (const word of wordsIn(withoutPrivateNotes(note))) {
      const marksBefore = html.slice(0, html.indexOf(word)).matchAll(/data-clicks="(\d+)"/g)
      const click = Number([...marksBefore].at(-1)?.[1] ?? 0)
      expected[click] = [...(expected[click] ?? []), word]
    }
    const LAST_CLICK = 24
    const byClick = (parts: string[][]) => Array.from({ length: LAST_CLICK + 1 }, (_, click) => parts[click] ?? [])
    expect(byClick(notesByClick(note).map(wordsIn))).toEqual(byClick(expected))
    expect(byClick(htmlByClick(html).map(wordsIn))).toEqual(byClick(expected))
    if (!note.includes('choix'))
      expect(clickDurationsOf(note, LAST_CLICK, 0).map(Boolean)).toEqual(
        byClick(expected).map(words => words.length > 0),
      )
  })
})

it.each([
  ['Dit.\n\n[privé]\nSi la démo échoue.\n[/privé]', 'Dit.'],
  ['Un [privé]chut[/privé] deux [privé]chut[/privé] trois', 'Un  deux  trois'],
  ['Dit. [privé] Jamais refermé.', 'Dit.'],
  ['Dit. [Prive]chut[/PRIVÉ] [prive\u0301]chut', 'Dit.'],
  ['Un [privé] [si a] chut [click] [/si] [/privé] deux', 'Un [click] deux'],
  ['Rien de privé.', 'Rien de privé.'],
])('keeps only the public text of %j', (note, expected) => {
  expect(withoutPrivateNotes(note)).toBe(expected)
})
