/** Checks that the talk fits its planned duration, and that each animation fits the time needed to say its notes. */
import { it } from 'vitest'
import { noteForSlides } from '../../../core/notes/conditions.ts'
import { slidesCutFrom, slidesToDrop, timingOf } from '../../../core/speaker/cut.ts'
import { secondsOf } from '../../../core/speaker/pacing.ts'
import { measureClickTimings } from '../../../scripts/editorial/click-timings.ts'
import { formatProblem, readDeck } from '../../../scripts/deck/deck.ts'
import { deckOutline } from '../../support/deck-outline.ts'
import { MAX_NOTE_WORDS, roundedTimerText } from '../../../scripts/editorial/running-order.ts'
import { findSlowClicks } from '../../support/slow-clicks.ts'
import { failOnProblems } from '../report.ts'

const MAX_SPEECH_SECONDS = 45 * 60
const SECOND_HALF_START = 'survivant'
const MAX_SECOND_HALF_CLICKS = 48
const PROMISE_TO_THE_ROOM = /vous (?:allez pouvoir|pourrez|(?:qui )?choisirez)/i

const { slides } = await readDeck()
const { rows, problems } = await deckOutline()
const onStage = rows.filter(({ appendix }) => !appendix)
const plan = slides.map(({ frontmatter }) => ({ alias: String(frontmatter.routeAlias), ...timingOf(frontmatter) }))

/** With `MINOR`, the slides that make a point of the speakers' own outline. The others were added to it. */
const REQUESTED = `
  contexte disponible actif-passif actif-actif cluster-etire mono-control-plane trois-hyperviseurs trois-zero
  faites-vos-jeux majorite etcd battements snapshot-vm leader-perdu non-commise
  deux-un-refuse election-sans-fin split-brain reprise survivant bascule-vm trois-zones topologie kraft kafka
  elasticsearch deux-clusters on-etire ouverture
`.match(/\S+/g)!
/** They complete a point that another slide makes. */
const SEQUELS = ['snapshot-etcd', 'kafka-trois-sites', 'meta-cluster']
/** The cut link and its cure are what operators do not already know, so they outlast the speakers' own points. */
const CUT_LINK = ['a-vous', 'conditions']
/** The end of the speaker's own story, and the talk's only recap. */
const STORY_AND_RECAP = ['operateur-gagne', 'deux-solutions']
/** Points of the outline that no other slide builds on. They give their time to `STORY_AND_RECAP`. */
const MINOR = ['membres', 'reparer-ou-effacer']
const isRequested = ({ alias }: { alias: string }) =>
  [...REQUESTED, ...MINOR, ...SEQUELS, ...CUT_LINK, ...STORY_AND_RECAP].includes(alias)
/** One slide for each topic: availability, mono-CP, multi-CP, etcd, failures, recovery, Kafka and multi-cluster. */
const TOPICS = 'cluster-etire mono-control-plane majorite etcd deux-un-refuse reprise kafka deux-clusters'.split(' ')

it('has a valid outline', () => {
  failOnProblems(problems.map(formatProblem), 'Adjust these slides; “npm run outline” shows the timing of each.')
})

it('gives every slide an address, without which the outline requires nothing of it', () => {
  failOnProblems(
    rows.filter(({ address }) => address === '').map(({ no, title }) => `${no}. ${title}`),
    'Give these slides a “routeAlias:”.',
  )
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

it.each([
  ['each of the eight topics', 20, TOPICS],
  ['the cut link and its cure', 21, CUT_LINK],
  ['the end of the speaker’s story and the recap', 39, STORY_AND_RECAP],
  ['the main points of the speakers’ outline', 40, REQUESTED],
  ['their sequels', 42, SEQUELS],
  ['the minor points of the outline', 43, MINOR],
])('keeps %s in %i minutes or more', (_, shortest, aliases) => {
  const missing: string[] = []
  for (let minutes = shortest; minutes <= 51; minutes++) {
    const cutSlides = slidesCutFrom(plan, minutes)
    const shown = plan.filter(slide => slide.seconds > 0 && !cutSlides.includes(slide)).map(({ alias }) => alias)
    missing.push(...aliases.filter(alias => !shown.includes(alias)).map(alias => `--cut ${minutes}: ${alias}`))
  }
  failOnProblems(missing, `Give these slides a “cut:” under ${shortest}, or shorten the others.`)
})

it.each([0.5, 1, 3, 10, 30])(
  'keeps each topic and the cut link beside %d minutes of a speaker’s own slides',
  minutes => {
    const withOwn = [...plan, { alias: 'own', ...timingOf({ minutes }) }]
    const missing = [20, 21, 25, 30, 40, 51].flatMap(cut =>
      slidesCutFrom(withOwn, cut)
        .filter(({ alias }) => [...TOPICS, 'a-vous'].includes(alias))
        .map(({ alias }) => `--cut ${cut}: ${alias}`),
    )
    failOnProblems(missing, 'Remove their “cut:” and “optional:”: the guide says that they always stay.')
  },
)

it('drops none of the speakers’ outline on stage while added slides can save the time', () => {
  const dropped = plan.flatMap((_, begunCount) => {
    const added = slidesToDrop(plan, Infinity, begunCount).filter(slide => !isRequested(slide))
    return slidesToDrop(plan, secondsOf(added), begunCount).filter(isRequested)
  })
  failOnProblems(
    [...new Set(dropped)].map(({ alias }) => alias),
    'Remove their “optional:”, and give them a lower “cut:” than any added slide.',
  )
})

it('promises the room no vote once that slide is cut, even in a private cue', () => {
  const shown = new Set(plan.map(({ alias }) => alias).filter(alias => alias !== 'a-vous'))
  const promises = slides.flatMap(({ file, line, uncutNote = '' }) => {
    const promise = PROMISE_TO_THE_ROOM.exec(noteForSlides(uncutNote, shown))
    return promise ? `${file}:${line}: ${promise[0]}` : []
  })
  failOnProblems(promises, 'Put these passages in [si a-vous] … [/si].')
})

it('has no more notes than can be spoken', () => {
  const wordCount = onStage.reduce((sum, { noteWords }) => sum + noteWords, 0)
  failOnProblems(
    wordCount > MAX_NOTE_WORDS ? [`${wordCount} words`] : [],
    `Shorten the notes to ${MAX_NOTE_WORDS} words on stage.`,
  )
})

it('keeps the speech short, reserves apart', () => {
  const seconds = plan.reduce((sum, { seconds, reserveSeconds = 0 }) => sum + seconds - reserveSeconds, 0)
  failOnProblems(
    seconds > MAX_SPEECH_SECONDS ? [roundedTimerText(seconds)] : [],
    `Keep the “minutes:” to ${roundedTimerText(MAX_SPEECH_SECONDS)} in all, or move a slide to the appendix.`,
  )
})

it('has few enough simulated clicks in its second half to be followed by ear', () => {
  const start = onStage.findIndex(({ address }) => address === SECOND_HALF_START)
  const simulations = onStage.slice(start).filter(({ scenario }) => scenario !== null)
  const clickCount = simulations.reduce((sum, { clicks }) => sum + clicks, 0)
  failOnProblems(
    start < 0 ? [`no slide ${SECOND_HALF_START}`] : clickCount > MAX_SECOND_HALF_CLICKS ? [`${clickCount} clicks`] : [],
    `Keep ${MAX_SECOND_HALF_CLICKS} simulated clicks from “${SECOND_HALF_START}” to the end: merge cues, or move a slide to the appendix.`,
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
