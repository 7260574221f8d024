/** The notes of our own talk read as a speech in the file. A speaker's notes may put their marks anywhere. */
import { expect, it } from 'vitest'
import { parseNote } from '../../../core/notes/parse.ts'
import { readDeck } from '../../../scripts/deck/deck.ts'
import { failOnProblems } from '../report.ts'

const MAX_PASSAGES = 90
const CONDITION_MARK = /\[\/?(?:si|sans|min|max)\b[^\]]*\]/
/** One passage of whole sentences, which may start a turn. It holds no other mark, so its line can be deleted. */
const VARIANT_LINE = /^\[(si|sans) [^\]]+\] (?:\[[AB]\] )?[*«\s]*\p{Lu}[^[\]]*[.?!…][*»\s.]* \[\/\1\]$/u

const { slides } = await readDeck()

const isHardToRead = (line: string) => CONDITION_MARK.test(line) && !VARIANT_LINE.test(line)

it.each([
  '[si kafka] Perdre, ou refuser, encore. [/si]',
  '[sans a, b] [B] **Qui vote** ? On crie : « Moi ! » [/sans]',
  '[click] [A] Sans variante.',
])('accepts the line: %s', line => {
  expect(isHardToRead(line)).toBe(false)
})

it.each([
  'Son journal[sans ecriture], la liste de ses écritures[/sans].',
  '[sans ecriture] la liste de ses écritures. [/sans]',
  '[sans solo] Et tu ne vends [/sans]',
  '[B] [si kafka] Encore. [/si]',
  '[si solo] Moi. [/si] [sans solo] Nous. [/sans]',
  '[si kafka] Encore. [si solo] Moi. [/si] [/si]',
  '[si kafka] Une ligne sans fin.',
  '[min 21] Le tableau donne la suite. [/min]',
])('refuses the line: %s', line => {
  expect(isHardToRead(line)).toBe(true)
})

it('gives each conditional passage whole sentences and a line of its own', () => {
  const problems = slides.flatMap(({ file, line, uncutNote = '' }) =>
    uncutNote
      .split('\n')
      .filter(isHardToRead)
      .map(text => `${file}:${line}: ${text}`),
  )
  failOnProblems(problems, 'Find a sentence that suits every version, or write each as “[si …] Sentence. [/si]”.')
})

it('has few conditional passages', () => {
  const marks = slides.flatMap(({ uncutNote = '' }) => parseNote(uncutNote).map(({ mark }) => mark))
  const count = marks.filter(mark => mark?.kind === 'open' && mark.keyword !== 'choix').length
  failOnProblems(
    count > MAX_PASSAGES ? [`${count} passages`] : [],
    `Keep to ${MAX_PASSAGES} passages: look for sentences that suit every version.`,
  )
})
