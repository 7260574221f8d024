/**
 * `npm run outline`: checks the talk, and prints what needs action, then advice, then its length. `--details` adds each
 * slide's duration, clicks and word count, which `--json` prints as data. Advice does not make it fail. `--speech`
 * prints the speech instead, and checks only that the deck can be read.
 */
import process from 'node:process'
import { parseArgs } from 'node:util'
import { timingOf } from '../../core/speaker/cut.ts'
import { loadCatalogue } from '../../sim/catalogue/files.ts'
import { checkChoices } from './choices.ts'
import { measureClickTimings, type ClickTiming } from './click-timings.ts'
import { selectCut, selectedCut } from '../deck/cut.ts'
import { commandArguments, hasFlag } from '../deck/options.ts'
import { formatProblem, readDeck, ROOT, type Problem, type SourceDeck } from '../deck/deck.ts'
import { checkFrontmatterKeys } from './frontmatter-keys.ts'
import { checkImages } from './images.ts'
import { checkPrivateMarks } from './private-marks.ts'
import { OUTLINE_OPTIONS } from '../deck/command-help.ts'
import { runCommand } from '../main.ts'
import {
  roundedTimerText,
  expectedWords,
  hasWrongWordCount,
  runningOrder,
  MAX_NOTE_WORDS,
  type OutlineSlide,
  type RunningOrder,
} from './running-order.ts'
import { readAllSlides } from '../deck/all-slides.ts'
import { checkDisplacedNotes } from './displaced-notes.ts'
import { checkFocusNames } from './focus-names.ts'
import { checkFont } from './font.ts'
import { checkDiagrams, checkIcons } from './icons.ts'
import { checkDrawnLabels } from './labels/check.ts'
import { checkArticlePlan, checkLinks } from './links.ts'
import { checkDeadClicks, checkWrittenMarkup } from './leftovers.ts'
import { checkNoteClicks } from './note-clicks.ts'
import { checkNoteMarks } from './note-marks.ts'
import { checkPageSyntax } from './page-syntax.ts'
import { listProblems, summarizeProblems } from '../deck/report.ts'
import { checkSlideMarkup } from './slide-markup.ts'
import { formatSpeech } from './speech.ts'
import {
  checkChapterOrder,
  checkCutChapters,
  checkPublishedNotes,
  checkRemovedProducts,
  checkRewrittenSlides,
} from './stale-text.ts'
import { checkStatedResults } from './stated-results.ts'
import { checkCutTerms } from './terms.ts'
import { checkTransitions } from './transitions.ts'
import { checkRecoveries } from './unfenced-recovery.ts'
import { checkUnimportedPages } from './unimported-pages.ts'

export const CUT_HEADING = 'Retirées de cette version :'

/** Lists the slides with their timings, and all problems found. `cut` selects a shortened talk, by its minutes. */
export async function outlineOf(deck: SourceDeck, root: string, cut: number | undefined): Promise<RunningOrder> {
  const { slides, headmatter, problems } = deck
  const { scenarios, errors } = await loadCatalogue()
  const order = runningOrder(slides, scenarios, { duration: headmatter.duration, cut })
  const keyProblems = checkFrontmatterKeys(slides, root)
  const allSlides = await readAllSlides(root)
  const syntaxProblems = checkPageSyntax(allSlides, root)
  if (syntaxProblems.some(({ fatal }) => fatal)) return { ...order, problems: syntaxProblems }
  const all = [
    ...syntaxProblems,
    ...checkUnimportedPages(allSlides, root),
    ...checkSlideMarkup(allSlides, root),
    ...checkPrivateMarks(allSlides, root),
    ...errors.map(error => ({ ...error, fatal: true })),
    ...(await checkStatedResults(slides, root)),
    ...problems,
    ...checkImages(slides, root),
    ...keyProblems,
    ...checkDisplacedNotes(allSlides, root),
    ...checkNoteMarks(allSlides, root),
    ...checkNoteClicks(slides),
    ...checkTransitions(deck),
    ...(cut === undefined ? [] : [...checkCutChapters(deck), ...checkCutTerms(deck, allSlides, root, cut)]),
    ...checkChoices(deck.slides),
    ...(await checkFocusNames(slides, root)),
    ...(await checkRecoveries(slides, root)),
    ...checkIcons(slides),
    ...(await checkDiagrams(slides)),
    ...(await checkFont(headmatter, root)),
    ...checkLinks(slides, allSlides, root),
    ...checkArticlePlan(headmatter, allSlides, root),
    ...order.problems,
    ...checkDeadClicks(slides),
    ...checkWrittenMarkup(slides),
    ...checkChapterOrder(root),
    ...checkRemovedProducts(slides, allSlides, root),
    ...checkRewrittenSlides(allSlides, root),
    // This option of `slidev build` leaves the notes out of every page.
    ...(hasFlag('without-notes') ? [] : checkPublishedNotes(slides)),
  ]
  // A mistake in a shared file is found once for each scenario and each slide that uses it.
  return { ...order, problems: [...new Map(all.map(problem => [formatProblem(problem), problem])).values()] }
}

export function formatTable(order: RunningOrder): string {
  const { rows } = order
  const header = ['no', 'ch', 'titre', 'minutes', 'watch', 'reserve', 'clics', 'mots', 'sur', '']
  const lines = rows.map(row => [
    String(row.no),
    String(row.chapter),
    row.title,
    roundedTimerText(row.minutes * 60),
    row.watch === 0 ? '' : roundedTimerText(row.watch * 60),
    row.reserve === 0 ? '' : roundedTimerText(row.reserve),
    String(row.clicks),
    String(row.noteWords),
    row.bullets || row.appendix ? '' : `${expectedWords(row)} ${hasWrongWordCount(row) ? '✗' : ' '}`,
    [row.scenario, ...(['still', 'bullets', 'optional', 'draft', 'appendix'] as const).filter(flag => row[flag])]
      .filter(Boolean)
      .join(', '),
  ])
  const widths = header.map((name, column) => Math.max(name.length, ...lines.map(line => line[column].length)))
  const isText = (column: number): boolean => header[column] === 'titre' || column === header.length - 1
  const format = (line: string[]): string =>
    line
      .map((cell, column) => (isText(column) ? cell.padEnd(widths[column]) : cell.padStart(widths[column])))
      .join('  ')
      .trimEnd()
  const wordCount = rows.filter(row => !row.appendix).reduce((sum, { noteWords }) => sum + noteWords, 0)
  return [
    format(header),
    ...lines.map(format),
    '',
    `${wordCount} mots de notes hors annexes, pour ${MAX_NOTE_WORDS} conseillés au plus`,
    formatLength(order),
  ].join('\n')
}

function formatLength(order: RunningOrder): string {
  const { rows, seconds, marginSeconds, droppableSeconds, targetSeconds = seconds } = order
  const reserveSeconds = rows.reduce((sum, { reserve }) => sum + reserve, 0)
  const draftCount = rows.filter(({ draft }) => draft).length
  const drafts = draftCount > 0 ? `, dont ${draftCount} en brouillon` : ''
  const margin = marginSeconds > 0 ? ` ; ${roundedTimerText(marginSeconds)} de marge` : ''
  const untimedCount = rows.filter(({ minutes, appendix }) => minutes === 0 && !appendix).length
  const untimed = untimedCount > 0 ? `, dont ${untimedCount} sans « minutes »` : ''
  return `${rows.length} diapositives${drafts}${untimed} ; ${roundedTimerText(seconds)} sur ${roundedTimerText(targetSeconds)}, dont ${roundedTimerText(droppableSeconds)} qui peuvent sauter et ${roundedTimerText(reserveSeconds)} de réserve${margin}`
}

export function listSlides(heading: string, slides: SourceDeck['cutSlides']): string[] {
  if (slides.length === 0) return []
  const lines = slides.map(({ title = 'sans titre', frontmatter }) => {
    const address = frontmatter.routeAlias ? ` (${frontmatter.routeAlias})` : ''
    return `  ${roundedTimerText(timingOf(frontmatter).seconds)}  ${title}${address}`
  })
  return [heading, ...lines, '']
}

function formatVerdict(problems: readonly Problem[]): string {
  const count = problems.filter(({ advisory }) => !advisory).length
  return count === 0
    ? 'Rien à corriger.'
    : `${count} ${count === 1 ? 'point' : 'points'} à corriger, en tête de cette liste.`
}

function formatClickTimings(rows: readonly OutlineSlide[], clickTimings: readonly ClickTiming[][]): string {
  const cellOf = ({ said, shown }: ClickTiming) => `${shown.toFixed(1)}/${said.toFixed(1)}`.padStart(9)
  const lines = rows.flatMap(({ no, scenario }, i) => {
    if (!clickTimings[i].some(({ shown }) => shown > 0)) return []
    return [String(no).padStart(2), scenario!.padEnd(18), ...clickTimings[i].slice(1).map(cellOf)].join('  ')
  })
  return ['Secondes d’animation / de parole, par clic :', ...lines].join('\n')
}

/** @throws Error listing the mistakes that would drop words from the speech, or print a private cue */
async function printSpeech(deck: SourceDeck): Promise<void> {
  const allSlides = await readAllSlides(ROOT)
  const unreadable = [...checkPageSyntax(allSlides, ROOT), ...deck.problems].filter(({ fatal }) => fatal)
  const errors = [...unreadable, ...checkPrivateMarks(allSlides, ROOT)]
  if (errors.length > 0) throw new Error(listProblems(errors).join('\n'))
  console.log(formatSpeech(deck, selectedCut()))
}

async function main(): Promise<void> {
  const { values } = parseArgs({ args: commandArguments(), options: OUTLINE_OPTIONS })
  selectCut(values.cut)
  const deck = await readDeck()
  if (values.speech) return printSpeech(deck)
  const [labelProblems, order] = await Promise.all([checkDrawnLabels(deck, ROOT), outlineOf(deck, ROOT, selectedCut())])
  const { clickTimings, problems: timingProblems } = await measureClickTimings(deck.slides)
  const problems = [...order.problems, ...labelProblems, ...timingProblems]
  for (const line of values.json || values.details ? listProblems(problems) : summarizeProblems(problems))
    console.error(line)
  if (values.json) {
    const rows = order.rows.map((row, i) => ({ ...row, beats: clickTimings[i] }))
    console.log(JSON.stringify(rows, null, 2))
  } else {
    if (problems.length > 0) console.log()
    const kept = selectedCut() ? deck.slides.filter(({ frontmatter }) => !frontmatter.appendix) : []
    for (const line of listSlides('Gardées dans cette version :', kept)) console.log(line)
    for (const line of listSlides(CUT_HEADING, deck.cutSlides)) console.log(line)
    if (values.details) console.log(`${formatClickTimings(order.rows, clickTimings)}\n\n${formatTable(order)}`)
    else console.log(`${formatLength(order)}\nLe minutage de chacune : npm run outline -- --details`)
    console.log(formatVerdict(problems))
  }
  if (problems.some(({ advisory }) => !advisory)) process.exitCode = 1
}

if (import.meta.main) await runCommand('outline', main)
