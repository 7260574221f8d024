/** Tests the text and timing of the self-guided talk. `cut: N` drops a slide from versions of N minutes or less. */
import { expect, it } from 'vitest'
import type { SlideRoute } from '../../composables/slidev.ts'
import { SILENT_STEP } from '../../core/notes/steps.ts'
import { buildPlaylist, neighbourOf, secondsFrom } from './playlist.ts'

const playlistOf = (...slides: [frontmatter: object, noteHTML?: string][]) =>
  buildPlaylist(
    slides.map(
      ([frontmatter, noteHTML], i) => ({ no: i + 1, meta: { slide: { frontmatter, noteHTML } } }) as SlideRoute,
    ),
  )

it('gives each click its speech, without private notes, and more time for more words', () => {
  const click = '<span class="slidev-note-click-mark" data-clicks="1"></span>'
  const [{ steps }] = playlistOf([{}, `<p>${'one '.repeat(50)}</p><p>${click}two[privé]secret[/privé]</p>`])
  expect(steps[1].html).toBe('<p>two</p>')
  expect(steps[0].seconds).toBeGreaterThan(steps[1].seconds)
})

it('times every click of a build without notes', () => {
  const slides = playlistOf([{}], [{ clicks: 2 }], [{}])
  expect(secondsFrom(slides)).toBe(5 * SILENT_STEP.seconds)
  // From click 1 of slide 2.
  expect(secondsFrom(slides, 2, 1)).toBe(3 * SILENT_STEP.seconds)
})

it('skips in both directions the slides that the short version leaves out', () => {
  const short = playlistOf([{}], [{ cut: 45 }], [{ cut: 20 }], [{ cut: 10 }]).filter(each => each.isInShortVersion)
  expect([neighbourOf(short, 1, 1)?.no, neighbourOf(short, 4, -1)?.no, neighbourOf(short, 4, 1)]).toEqual([
    4,
    1,
    undefined,
  ])
})
