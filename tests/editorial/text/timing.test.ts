/** Checks that the talk fits its planned duration, and that each animation fits the time needed to say its notes. */
import { it } from 'vitest'
import { slidesCutFrom, timingOf } from '../../../core/speaker/cut.ts'
import { secondsOf } from '../../../core/speaker/pacing.ts'
import { measureClickTimings } from '../../../scripts/editorial/click-timings.ts'
import { formatProblem, readDeck } from '../../../scripts/build/deck.ts'
import { deckOutline } from '../../../scripts/editorial/outline.ts'
import { MAX_NOTE_WORDS } from '../../../scripts/editorial/running-order.ts'
import { findSlowClicks } from '../../support/slow-clicks.ts'
import { failOnProblems } from '../report.ts'

const { slides } = await readDeck()
const { rows, problems } = await deckOutline()
const plan = slides.map(({ frontmatter }) => ({ alias: String(frontmatter.routeAlias), ...timingOf(frontmatter) }))

it('has a valid outline', () => {
  failOnProblems(problems.map(formatProblem), 'Adjust these slides; “npm run outline” shows the timing of each.')
})

it('fits every slot from 20 minutes to its full length', () => {
  const fullMinutes = Math.floor(secondsOf(plan) / 60)
  const misfits: string[] = []
  for (let minutes = 20; minutes < fullMinutes; minutes++) {
    const cutSlides = new Set(slidesCutFrom(plan, minutes))
    const share = secondsOf(plan.filter(slide => !cutSlides.has(slide))) / (minutes * 60)
    if (share > 1 || share < 0.9) misfits.push(`--cut ${minutes} lasts ${Math.round(100 * share)} % of its slot`)
  }
  failOnProblems(misfits, 'Change the “cut:” of the slides that go around these lengths.')
})

it('has no more notes than can be spoken', () => {
  const wordCount = rows.reduce((sum, { noteWords }) => sum + noteWords, 0)
  failOnProblems(
    wordCount > MAX_NOTE_WORDS ? [`${wordCount} words`] : [],
    `Shorten the notes to ${MAX_NOTE_WORDS} words in all.`,
  )
})

it('has no animation that outlasts the notes of its click', async () => {
  failOnProblems(
    (await measureClickTimings(slides)).problems.map(formatProblem),
    'Say more during these clicks, or raise “watch:”.',
  )
})

it('shows the main event of each click within a second', async () => {
  failOnProblems(
    await findSlowClicks(slides),
    'Move the previous cue closer to the event, so that the audience does not wait.',
  )
})
