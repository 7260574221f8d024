import { expect, it } from 'vitest'
import { mentionedAliases, noteForCut, noteForSlides, noteForSpeakers, noteWithoutAbsentSlides } from './conditions.ts'

const said = (note: string, ...shown: string[]) => noteForSlides(note, new Set(shown))

it('says « si » when any of its slides is shown, and « sans » when none is', () => {
  const note = '[si a, b-2]seen[/si][sans a,b-2]missed[/sans]'
  expect([said(note), said(note, 'b-2'), said(note, 'a', 'b-2')]).toEqual(['missed', 'seen', 'seen'])
})

it('combines nested passages', () => {
  const note = '[si a]1[si b]2[/si][sans b]3[/sans]4[/si]5'
  expect([said(note, 'b'), said(note, 'a'), said(note, 'a', 'b')]).toEqual(['5', '1345', '1245'])
})

it('leaves no empty paragraph or bullet in rendered notes', () => {
  const html = '<p>[si a]one</p><p>two[/si]</p><ul><li>[si a]three[/si]</li><li>four</li></ul>'
  expect(said(html)).toBe('<ul><li>four</li></ul>')
})

it.each(['[si on demande] why', '[si a]no end', 'no start[/sans]'])('leaves « %s » as it is', note => {
  expect(said(note)).toBe(note)
})

it.each([
  ['[si solo]I[/si][sans solo][B] we[/sans].', 'I.', '[B] we.'],
  ['[si a]1[si solo]2[/si]3[/si]', '[si a]123[/si]', '[si a]13[/si]'],
  ['[sans solo]1[sans a]2[/sans]3[/sans]4', '4', '1[sans a]2[/sans]34'],
  ['[si solo, a]1[/si]', '1', '[si solo, a]1[/si]'],
  ['[si solo]1[click]2[/si]3', '1[click]23', '[click]3'],
  ['[privé]1[sans solo]2[/sans][/privé]', '[privé]1[/privé]', '[privé]12[/privé]'],
])('words “%s” for one speaker and for two', (note, solo, pair) => {
  expect([noteForSpeakers(note, true), noteForSpeakers(note, false)]).toEqual([solo, pair])
})

it.each([
  ['a slide', 'si a', 'si', (note: string) => said(note)],
  ['a slide that is not built', 'si a', 'si', (note: string) => noteWithoutAbsentSlides(note, new Set())],
  ['the speakers', 'si solo', 'si', (note: string) => noteForSpeakers(note, false)],
  ['the length', 'min 30', 'min', (note: string) => noteForCut(note, 20)],
])('removes the whole line of a passage that depends on %s, and keeps the paragraphs', (_, open, close, resolve) => {
  const line = `[${open}] [B] Dropped. [/${close}]`
  expect(resolve(`One.\n${line}\n${line} \r\nTwo.\n${line}\n\nThree.`)).toBe('One.\nTwo.\n\nThree.')
  expect(resolve(`One. ${line}\nTwo.`)).toBe('One. \nTwo.')
})

it('finds the slides that are mentioned aloud', () => {
  expect(mentionedAliases('[si a]soon[/si][sans b]no[/sans][si c][privé]hush[/privé][/si]')).toEqual(['a'])
})

it.each([
  ['a [si absente]b [click] c[/si] d', 'a [click] d'],
  ['[sans absente]a [si kraft]b[/si][/sans]', 'a [si kraft]b[/si]'],
  ['[si absente, kraft]a[/si][sans kraft]b[/sans]', '[si kraft]a[/si][sans kraft]b[/sans]'],
])('keeps no word about an absent slide in %j', (note, expected) => {
  expect(noteWithoutAbsentSlides(note, new Set(['kraft']))).toBe(expected)
})
