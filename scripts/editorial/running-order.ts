/**
 * Lists the talk's slides with their timings (the running order) and validates their frontmatter and notes.
 *
 * The slides' minutes must add up to the talk's duration, and notes must fit their speaking time. On a slide that plays
 * a simulation scenario, each click leads to the next cue, so `clicks` must match the cues: Slidev needs the number
 * before the simulation loads, or a reload loses the current click.
 */
import { countWords, WORDS_PER_MINUTE } from '../../components/speaker/click-durations.ts'
import { parseTimeString } from '@slidev/parser/utils'
import { assignChapters } from '../../components/frame/chapters.ts'
import { parseCut, VERSION_MARK } from '../../components/speaker/cut.ts'
import type { Problem, SourceSlide } from '../build/deck.ts'
import { SCENARIO_FILE } from '../../sim/formats/scenario-file.ts'

/** Share of the full talk that late speakers must be able to skip: 6 minutes out of 51. */
const OPTIONAL_SHARE = 6 / 51

/**
 * `--cut` shortens the talk by whole slides, so the result may be short by this share of its length, but never long.
 */
const CUT_TOLERANCE = 0.1

/** For all slides together. */
export const MAX_NOTE_WORDS = 5800

interface TalkLength {
  /** The headmatter's `duration:`. */
  duration?: unknown
  /** Minutes given to `--cut`; overrides `duration`. */
  cut?: number
}

interface ScenarioCues {
  id: string
  cues: readonly unknown[]
}

/** One slide of the running order. `npm run outline -- --json` prints these fields, so their names must not change. */
export interface OutlineSlide {
  no: number
  /** The slide's `routeAlias`. */
  address: string
  chapter: number
  title: string
  minutes: number
  /** The part of `minutes` in which nobody speaks. */
  watch: number
  /** Seconds set aside for a poll, on top of `minutes`. */
  reserve: number
  clicks: number
  noteWords: number
  scenario: string | null
  /** Its scenario does not play: each click is a computed frame. */
  still: boolean
  optional: boolean
  draft: boolean
  /** Comes after the end of the talk; its `minutes` are 0. */
  appendix: boolean
}

export interface RunningOrder {
  rows: OutlineSlide[]
  /** Sum of the minutes and reserves, in seconds. */
  seconds: number
  /** The intended length; undefined without a valid `duration:`. */
  targetSeconds?: number
  problems: Problem[]
}

const NUMERIC_KEYS: Record<string, { integer: boolean; min: number }> = {
  minutes: { integer: false, min: 0 },
  watch: { integer: false, min: 0 },
  reserve: { integer: true, min: 0 },
  clicks: { integer: true, min: 0 },
  handoutClick: { integer: true, min: 0 },
}
const BOOLEAN_KEYS = ['optional', 'draft', 'still', 'appendix']

/** An alias is one URL segment that is easy to type on any keyboard. */
const ALIAS_PATTERN = /^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/

/** URL segments used by the deck's other pages and files. */
const RESERVED_ALIASES = [
  'assets',
  'chez-vous',
  'entry',
  'export',
  'handout',
  'fiche',
  'minutage',
  'lab',
  'labo',
  'lire',
  'notes',
  'notes-edit',
  'overview',
  'presenter',
  'print',
  'repetition',
]

/** Markdown whose clicks Slidev counts only once it is mounted. */
const CLICK_MARKUP = /\bv-(?:click|clicks|after|hide|switch|mark|motion)\b|<v-?(?:click|clicks|after|switch)\b/i

/**
 * Puts the slides in order and checks them.
 *
 * @param slides the slides in the order in which they are shown
 * @param scenarios the catalogue
 */
export function runningOrder(
  slides: readonly SourceSlide[],
  scenarios: readonly ScenarioCues[],
  length: TalkLength,
): RunningOrder {
  const problems: Problem[] = []
  const cueCountById = new Map(scenarios.map(({ id, cues }) => [id, cues.length]))
  const chapters = assignChapters(slides)
  // A chapter whose first slide is a draft is a draft throughout.
  const draftChapters = new Set(
    chapters.filter((chapter, i) => chapter !== chapters[i - 1] && slides[i].frontmatter.draft === true),
  )
  const titleByAlias = new Map<string, string>()

  const rows = slides.map((slide, index): OutlineSlide => {
    const report: Report = (message, key, severity) => {
      problems.push({ file: slide.file, line: lineOf(slide, key), message, ...severity })
    }
    const { frontmatter } = slide
    const appendix = frontmatter.appendix === true
    checkTypes(frontmatter, report)
    checkClicks(slide, cueCountById, report)
    checkAliases(slide, titleByAlias, report)

    const row: OutlineSlide = {
      no: index + 1,
      address: typeof frontmatter.routeAlias === 'string' ? frontmatter.routeAlias : '',
      chapter: chapters[index].no,
      title: slide.title ?? '',
      minutes: appendix ? 0 : numberOrZero(frontmatter.minutes),
      watch: appendix ? 0 : numberOrZero(frontmatter.watch),
      reserve: appendix ? 0 : numberOrZero(frontmatter.reserve),
      clicks: numberOrZero(frontmatter.clicks),
      noteWords: countWords(slide.note ?? ''),
      scenario: typeof frontmatter.scenario === 'string' ? frontmatter.scenario : null,
      still: frontmatter.still === true,
      optional: !appendix && frontmatter.optional === true,
      draft: frontmatter.draft === true || draftChapters.has(chapters[index]),
      appendix,
    }
    // Only the appendix slides that end the deck are in the appendix chapter.
    if (appendix && !chapters[index].appendix)
      report('move this appendix slide after the last slide of the talk', 'appendix')
    if (frontmatter.minutes === undefined && !appendix) report('minutes are missing')
    if (row.watch > row.minutes) report(`watch (${row.watch}) is more than minutes (${row.minutes})`, 'watch')
    if (row.noteWords === 0 && !row.draft && !appendix)
      report('the slide has no notes: write them, or mark it “draft: true”')
    else if (row.minutes > 0 && hasWrongWordCount(row) && !row.draft)
      report(
        `${row.noteWords} words of notes for ${formatDuration((row.minutes - row.watch) * 60)} of speech: about ${expectedWords(row)}, within a third`,
        'minutes',
      )
    const [unpairedMark] = slide.note?.match(VERSION_MARK) ?? []
    if (unpairedMark) report(`${unpairedMark} has no pair in the notes: write [max 20] … [/max] or [min 21] … [/min]`)
    if (row.title === '') report('the slide has no title')
    if (frontmatter.question !== undefined && (typeof frontmatter.question !== 'string' || row.clicks === 0))
      report(
        row.clicks === 0
          ? 'a question that no click answers'
          : `question is no text: ${JSON.stringify(frontmatter.question)}`,
        'question',
      )
    return row
  })

  const targetSeconds = length.cut === undefined ? parseDuration(length.duration) : length.cut * 60
  const line = slides[0]?.file === 'slides.md' ? lineOf(slides[0], 'duration') : 1
  checkLength(rows, targetSeconds, length.cut, message => problems.push({ file: 'slides.md', line, message }))
  return { rows, seconds: secondsOf(rows), targetSeconds, problems }
}

export function formatDuration(seconds: number): string {
  const wholeSeconds = Math.round(seconds)
  return `${Math.floor(wholeSeconds / 60)}:${String(wholeSeconds % 60).padStart(2, '0')}`
}

export function expectedWords({ minutes, watch }: Pick<OutlineSlide, 'minutes' | 'watch'>): number {
  return Math.round(WORDS_PER_MINUTE * Math.max(0, minutes - watch))
}

/** Whether the word count differs from the expected one by more than a third. */
export function hasWrongWordCount(row: Pick<OutlineSlide, 'minutes' | 'watch' | 'noteWords'>): boolean {
  const expected = WORDS_PER_MINUTE * Math.max(0, row.minutes - row.watch)
  return Math.abs(row.noteWords - expected) > expected / 3
}

type Report = (message: string, key?: string, severity?: Pick<Problem, 'fatal'>) => void

/** Seconds of a Slidev duration such as `51min` or `51:00`; undefined when it is missing or invalid. */
function parseDuration(duration: unknown): number | undefined {
  try {
    return Math.round(parseTimeString(String(duration ?? '')).seconds) || undefined
  } catch {
    return undefined
  }
}

/**
 * @param target the intended length, in seconds
 * @param cut minutes given to `--cut`; undefined for the full talk
 */
function checkLength(
  rows: readonly OutlineSlide[],
  target: number | undefined,
  cut: number | undefined,
  report: Report,
): void {
  if (target === undefined) return report('give the length of the talk in the headmatter, such as “duration: 45min”')
  const seconds = secondsOf(rows)
  const excessSeconds = seconds - target
  const totalText = `the minutes add up to ${formatDuration(seconds)}, ${formatDuration(Math.abs(excessSeconds))} ${excessSeconds > 0 ? 'over' : 'under'} ${formatDuration(target)}`
  if (cut !== undefined) {
    if (excessSeconds > 0) report(`${totalText}: mark more slides “cut: ${cut}”`)
    else if (-excessSeconds > target * CUT_TOLERANCE) report(totalText)
    return
  }
  if (excessSeconds !== 0) report(`${totalText}: change “duration:” or the slides’ “minutes:”`)
  const optionalSeconds = secondsOf(rows.filter(row => row.optional))
  const requiredSeconds = Math.round(target * OPTIONAL_SHARE)
  if (optionalSeconds < requiredSeconds)
    report(
      `the optional slides add up to ${formatDuration(optionalSeconds)}: at least ${formatDuration(requiredSeconds)} must be possible to leave out`,
    )
}

function checkTypes(frontmatter: Record<string, unknown>, report: Report): void {
  for (const [key, { integer, min }] of Object.entries(NUMERIC_KEYS)) {
    const value = frontmatter[key]
    if (value === undefined) continue
    if (typeof value !== 'number' || !Number.isFinite(value))
      report(`${key} is not a number: ${JSON.stringify(value)}`, key)
    else if (integer && !Number.isInteger(value)) report(`${key} is not a whole number: ${value}`, key)
    else if (value < min) report(`${key} is below ${min}: ${value}`, key)
    else if ((key === 'minutes' || key === 'watch') && !isWholeSeconds(value))
      report(`${key} is not a whole number of seconds: ${value}`, key)
  }
  const { cut, chapter } = frontmatter
  if (cut !== undefined && parseCut(cut) === undefined)
    report(`cut is not a number of minutes: ${JSON.stringify(cut)}`, 'cut')
  if (chapter !== undefined && typeof chapter !== 'string' && typeof chapter !== 'number')
    report(`chapter is neither a name nor a number: ${JSON.stringify(chapter)}`, 'chapter')
  for (const key of BOOLEAN_KEYS) {
    const value = frontmatter[key]
    if (value !== undefined && typeof value !== 'boolean')
      report(`${key} is neither true nor false: ${JSON.stringify(value)}`, key)
  }
}

/**
 * Checks `clicks` against the cues of `scenario:` and `beside:` (a second scenario, shown next to it). `handoutCues`
 * and `handoutClick` choose the clicks that the handout pictures, so they must be in range.
 */
function checkClicks(slide: SourceSlide, builtInCueCounts: Map<string, number>, report: Report): void {
  const cueCountById = new Map(builtInCueCounts)
  for (const key of ['scenario', 'beside'] as const) {
    const reference = String(slide.frontmatter[key])
    // `readDeck` has reported why.
    if (slide.scenarios?.errors.some(error => error.key === key)) return
    const loaded = slide.scenarios?.[key]
    if (loaded && SCENARIO_FILE.test(reference))
      cueCountById.set(reference, loaded.story.filter(step => 'cue' in step).length)
  }
  const { scenario, clicks, handoutClick, handoutCues } = slide.frontmatter
  if (scenario !== undefined) {
    const cueCount = typeof scenario === 'string' ? cueCountById.get(scenario) : undefined
    if (cueCount === undefined)
      report(
        `unknown scenario ${JSON.stringify(scenario)}: the catalogue has ${[...cueCountById.keys()].join(', ') || 'none'}`,
        'scenario',
        { fatal: true },
      )
    else if (clicks !== cueCount - 1)
      report(
        `clicks: ${clicks ?? 'missing'}, but scenario “${scenario}” has ${cueCount} cues: clicks must be ${cueCount - 1}`,
        clicks === undefined ? 'scenario' : 'clicks',
      )
  } else if (clicks === undefined && CLICK_MARKUP.test(slide.content)) {
    report('the slide has clicks in its text but no “clicks:” in its frontmatter')
  }
  checkBeside(slide, cueCountById, report)
  if (slide.frontmatter.still === true && scenario === undefined)
    report('still says how a scenario is shown, and there is none', 'still')
  const isCue = (cue: unknown) => Number.isInteger(cue) && Number(cue) >= 0 && Number(cue) <= numberOrZero(clicks)
  if (handoutCues !== undefined && !(Array.isArray(handoutCues) && handoutCues.every(isCue)))
    report(`handoutCues must be a list of clicks from 0 to ${numberOrZero(clicks)}`, 'handoutCues')
  if (typeof handoutClick === 'number' && handoutClick > numberOrZero(clicks))
    report(`handoutClick (${handoutClick}) is beyond clicks (${numberOrZero(clicks)})`, 'handoutClick')
}

/** Side-by-side runs must have the same number of cues. */
function checkBeside(
  { frontmatter: { beside, scenario } }: SourceSlide,
  cueCountById: Map<string, number>,
  report: Report,
): void {
  if (beside === undefined) return
  const [besideCueCount, mainCueCount] = [beside, scenario].map(id => cueCountById.get(String(id)))
  if (besideCueCount === undefined)
    report(`unknown scenario ${JSON.stringify(beside)} beside it`, 'beside', { fatal: true })
  else if (besideCueCount !== mainCueCount)
    report(
      `scenario “${String(beside)}” has ${besideCueCount} cues, the one beside it ${mainCueCount ?? 'none'}: they must be as many`,
      'beside',
    )
}

/** Printed and shared links use the alias, because it survives reordering. */
function checkAliases({ title = '', frontmatter }: SourceSlide, titleByAlias: Map<string, string>, report: Report) {
  if (frontmatter.routeAlias === undefined)
    report('the slide has no address: give it a “routeAlias:”, a word or two that stay its own')
  for (const key of ['routeAlias', 'aliases'])
    for (const alias of [frontmatter[key] ?? []].flat()) {
      if (typeof alias !== 'string' || !ALIAS_PATTERN.test(alias))
        report(
          `${key} is not an address: ${JSON.stringify(alias)}; small letters without accents, digits and hyphens, a letter first`,
          key,
        )
      else if (RESERVED_ALIASES.includes(alias)) report(`${key} “${alias}” is a page of the deck`, key)
      else if (titleByAlias.has(alias))
        report(`${key} “${alias}” is the address of “${titleByAlias.get(alias)}” already`, key)
      else titleByAlias.set(alias, title)
    }
}

function lineOf({ line, raw }: SourceSlide, key: string | undefined): number {
  if (key === undefined) return line
  const offset = raw.split(/\r?\n/).findIndex(text => new RegExp(`^${key}\\s*:`).test(text))
  return line + Math.max(0, offset)
}

function numberOrZero(value: unknown): number {
  return typeof value === 'number' && Number.isFinite(value) ? value : 0
}

export function secondsOf(rows: readonly OutlineSlide[]): number {
  return rows.reduce((sum, { minutes, reserve }) => sum + toSeconds(minutes) + reserve, 0)
}

function toSeconds(minutes: number): number {
  return Math.round(minutes * 60)
}

/** Tolerates floating-point error in fractions such as 0.1. */
function isWholeSeconds(minutes: number): boolean {
  return Math.abs(minutes * 60 - toSeconds(minutes)) < 1e-6
}
