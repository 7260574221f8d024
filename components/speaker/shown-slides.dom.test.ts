import { expect, it } from 'vitest'
import { shownAliases, useSpokenNote } from './shown-slides.ts'

it.each([
  ['before the timer starts', '', '', 'abcde'],
  ['after a jump ahead', 'ad', '', 'ade'],
  ['after coming back from that jump', 'ada', '', 'abcde'],
  ['when the timer started late', 'cd', '', 'abcde'],
  ['after shortening', 'ab', 'cd', 'abe'],
  ['when a skipped slide is opened anyway', 'abc', 'cd', 'abce'],
])('knows what the room sees %s', (_, visited, skipped, shown) => {
  const visitLog = { visits: [...visited].map(slide => ({ slide, at: 0 })), rehearsal: null, skipped: [...skipped] }
  expect([...shownAliases([...'abcde'], visitLog)].join('')).toBe(shown)
})

it('shows a choice’s title as text', () => {
  const note = useSpokenNote(() => '<p>[choix <x-typed>] Dit. [/choix]</p>')
  expect(note.value).toContain('&lt;x-typed&gt;')
  expect(note.value).not.toContain('<x-typed')
})

it.each([
  ['<p>Dit. [privé] Chut. [/privé] Dit aussi.</p>', ['[privé] Chut. [/privé]']],
  ['<p>Dit. [privé] Un <em>mot</em></p>\n<p>de plus[/privé] dit.</p>', ['[privé] Un ', 'mot', 'de plus[/privé]']],
  ['<p>Dit. [privé] Sans fin.</p><ul><li>Toujours.</li></ul>', ['[privé] Sans fin.', 'Toujours.']],
  ['<p>Dit. [/privé] Dit aussi.</p>', []],
])('marks only the private words of %s', (html, cues) => {
  const note = document.createElement('div')
  note.innerHTML = useSpokenNote(() => html).value
  expect([...note.querySelectorAll('.private-cue')].map(cue => cue.textContent)).toEqual(cues)
  expect(note.textContent).toBe(html.replaceAll(/<.*?>/g, ''))
})
