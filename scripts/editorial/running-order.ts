/**
 * Lists the talk's slides with their timings (the running order) and validates their frontmatter and notes.
 *
 * The slides' minutes must fill the talk's duration but for a margin, and notes must fit their speaking time. On a
 * slide with a scenario, each click leads to the next cue, so `clicks` must match the cues: Slidev needs the
 * number before the simulation loads, or a reload loses the current click.
 */
import { countWords, WORDS_PER_MINUTE } from '../../core/notes/click-durations.ts'
import { parseTimeString } from '@slidev/parser/utils'
import { attempt } from 'es-toolkit'
import { assignChapters } from '../../core/chapters.ts'
import { slidesToDrop, timingOf } from '../../core/speaker/cut.ts'
import { marginOf } from '../../core/speaker/margin.ts'
import { isBulletNote } from '../../core/notes/markdown.ts'
import { timerTextOfSeconds } from '../../sim/kernel/durations.ts'
import type { Seconds } from '../../sim/kernel/time.ts'
import { RESERVED_ALIASES } from '../deck/reading/links.ts'
import { splitAtFrames } from '../deck/reading/written.ts'
import { lineOf, type Problem, type SourceSlide } from '../deck/deck.ts'
import { SCENARIO_FILE } from '../../sim/formats/scenario-file.ts'
import { cuesOf, type Scenario } from '../../sim/run/scenario.ts'
import { suggestFewNames } from '../../sim/kernel/nearest-name.ts'
import { CLICK_MARKUP, clickCountOf } from './click-count.ts'

/** Share of the full talk that late speakers must be able to make up, by the margin or by skipping slides. */
const OPTIONAL_SHARE = 6 / 51

/**
 * `--cut` shortens the talk by whole slides, so the result may be short by this share of its length, but never long.
 */
const CUT_TOLERANCE = 0.1

/** For all slides together, but the appendix. */
export const MAX_NOTE_WORDS = 5800

interface TalkLength {
  /** The headmatter's `duration:`. */
  duration?: unknown
  /** Minutes given to `--cut`; overrides `duration`. */
  cut?: number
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
  /** Its notes are a list of reminders, so `noteWords` is not compared with `minutes`. */
  bullets: boolean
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
  /** What the timer has on top of `seconds`. */
  marginSeconds: number
  /** The most that shortening the talk can save. */
  droppableSeconds: number
  /** The intended length; undefined without a valid `duration:`. */
  targetSeconds?: number
  problems: Problem[]
}

/** For what the deck handles by itself. */
const ADVICE = { advisory: true }

/** An alias is one URL segment that is easy to type on any keyboard. */
const ALIAS_PATTERN = /^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/

/**
 * Puts the slides in order and checks them.
 *
 * @param slides the slides in the order in which they are shown
 * @param scenarios the catalogue
 */
export function runningOrder(
  slides: readonly SourceSlide[],
  scenarios: readonly Pick<Scenario, 'id' | 'story'>[],
  length: TalkLength,
): RunningOrder {
  const problems: Problem[] = []
  const cueCountById = new Map(scenarios.map(scenario => [scenario.id, cuesOf(scenario).length]))
  const chapters = assignChapters(slides)
  const titleByAlias = new Map<string, string>()

  const rows = slides.map((slide, index): OutlineSlide => {
    const report: Report = (message, key, severity) => {
      problems.push({ file: slide.file, line: lineOf(slide, key), message, ...severity })
    }
    const { frontmatter } = slide
    const appendix = frontmatter.appendix === true
    for (const key of ['minutes', 'watch'] as const)
      if (!isWholeSeconds(frontmatter[key] ?? 0))
        report(`« ${key} » ne fait pas un nombre entier de secondes : ${frontmatter[key]}`, key, ADVICE)
    checkClicks(slide, cueCountById, report)
    checkAliases(slide, titleByAlias, report)

    // A chapter whose first slide is a draft is a draft throughout.
    const firstOfChapter = slides[chapters.indexOf(chapters[index])]
    const row: OutlineSlide = {
      no: index + 1,
      address: frontmatter.routeAlias ?? '',
      chapter: chapters[index].no,
      title: slide.title ?? '',
      minutes: appendix ? 0 : (frontmatter.minutes ?? 0),
      watch: appendix ? 0 : (frontmatter.watch ?? 0),
      reserve: appendix ? 0 : (frontmatter.reserve ?? 0),
      clicks: frontmatter.clicks ?? 0,
      noteWords: countWords(slide.note ?? ''),
      bullets: isBulletNote(slide.note ?? ''),
      scenario: frontmatter.scenario ?? null,
      still: frontmatter.still === true,
      optional: !appendix && frontmatter.optional === true,
      draft: frontmatter.draft === true || firstOfChapter.frontmatter.draft === true,
      appendix,
    }
    // Only the appendix slides that end the deck are in the appendix chapter.
    if (appendix && !chapters[index].appendix) report('placez cette annexe après la dernière diapositive', 'appendix')
    const isPlanned = !appendix && !isOrdinary(slide)
    if (frontmatter.minutes === undefined && isPlanned) report('il manque « minutes »', undefined, ADVICE)
    if (frontmatter.minutes !== undefined && row.watch > row.minutes)
      report(`« watch » (${row.watch}) dépasse « minutes » (${row.minutes})`, 'watch')
    if (row.noteWords === 0 && !row.draft && isPlanned) report('il manque les notes', undefined, ADVICE)
    else if (row.minutes > 0 && row.noteWords > 0 && hasWrongWordCount(row) && !row.draft && !row.bullets)
      report(
        `${row.noteWords} mots pour ${roundedTimerText((row.minutes - row.watch) * 60)} de parole : visez ${expectedWords(row)}, à un tiers près`,
        'minutes',
        ADVICE,
      )
    if (row.title === '' && !isOrdinary(slide)) report('il manque un titre', undefined, ADVICE)
    if (frontmatter.question !== undefined && row.clicks === 0)
      report('aucun clic ne répond à « question »', 'question')
    return row
  })

  const targetSeconds = length.cut === undefined ? parseDuration(length.duration) : length.cut * 60
  const line = slides[0]?.file === 'slides.md' ? lineOf(slides[0], 'duration') : 1
  checkLength(rows, targetSeconds, length.cut, (message, _, severity) =>
    problems.push({ file: 'slides.md', line, message, ...severity }),
  )
  const plan = slides.map(({ frontmatter }, i) => ({ alias: rows[i].address, row: rows[i], ...timingOf(frontmatter) }))
  const droppableSeconds = secondsOf(slidesToDrop(plan, Infinity).map(({ row }) => row))
  const seconds = secondsOf(rows)
  return { rows, seconds, marginSeconds: marginOf(seconds, targetSeconds), droppableSeconds, targetSeconds, problems }
}

/** A slide written as in any Slidev deck. Nothing is required of it until it has an address or a simulation. */
export const isOrdinary = ({ frontmatter }: SourceSlide): boolean =>
  frontmatter.routeAlias === undefined && frontmatter.scenario === undefined

export const roundedTimerText = (seconds: Seconds): string => timerTextOfSeconds(Math.round(seconds))

export function expectedWords({ minutes, watch }: Pick<OutlineSlide, 'minutes' | 'watch'>): number {
  return Math.round(WORDS_PER_MINUTE * Math.max(0, minutes - watch))
}

/** Whether the word count differs from the expected one by more than a third. */
export function hasWrongWordCount(row: Pick<OutlineSlide, 'minutes' | 'watch' | 'noteWords'>): boolean {
  const expected = WORDS_PER_MINUTE * Math.max(0, row.minutes - row.watch)
  return Math.abs(row.noteWords - expected) > expected / 3
}

type Report = (message: string, key?: string, severity?: Pick<Problem, 'fatal' | 'advisory'>) => void

/** Seconds of a Slidev duration such as `51min` or `51:00`; undefined when it is missing or invalid. */
function parseDuration(duration: unknown): number | undefined {
  const [, parsed] = attempt(() => parseTimeString(String(duration ?? '')))
  return Math.round(parsed?.seconds ?? 0) || undefined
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
  if (target === undefined) return report('donnez la durée en tête du fichier, comme « duration: 45min »')
  const seconds = secondsOf(rows)
  const excessSeconds = seconds - target
  const totalText = `le total fait ${roundedTimerText(seconds)}, soit ${roundedTimerText(Math.abs(excessSeconds))} de ${excessSeconds > 0 ? 'plus' : 'moins'} que ${roundedTimerText(target)}`
  if (cut !== undefined) {
    if (excessSeconds > 0)
      report(
        `${totalText}, et il ne reste que des diapositives sans « cut » ni « optional » : écrivez « cut: ${cut} » dans l’en-tête de celles que vous retirez, ou demandez --cut ${Math.ceil(seconds / 60)}`,
      )
    else if (-excessSeconds > target * CUT_TOLERANCE) report(totalText, undefined, ADVICE)
    return
  }
  const marginSeconds = marginOf(seconds, target)
  if (excessSeconds + marginSeconds !== 0)
    report(`${totalText} : changez « duration » ou les « minutes »`, undefined, excessSeconds < 0 ? ADVICE : undefined)
  const optionalSeconds = secondsOf(rows.filter(row => row.optional))
  const requiredSeconds = Math.round(target * OPTIONAL_SHARE) - marginSeconds
  if (optionalSeconds < requiredSeconds)
    report(
      `les diapositives « optional » font ${roundedTimerText(optionalSeconds)} : il faut pouvoir sauter ${roundedTimerText(requiredSeconds)}`,
      undefined,
      ADVICE,
    )
}

/**
 * Checks `clicks` against the cues of `scenario:` and `beside:` (a second scenario, shown next to it). The clicks
 * that are chosen for a frame must be in range.
 */
function checkClicks(slide: SourceSlide, builtInCueCounts: Map<string, number>, report: Report): void {
  const cueCountById = new Map(builtInCueCounts)
  for (const key of ['scenario', 'beside'] as const) {
    const reference = slide.frontmatter[key] ?? ''
    // `readDeck` has reported why.
    if (slide.scenarios?.errors.some(error => error.key === key)) return
    const loaded = slide.scenarios?.[key]
    if (loaded && SCENARIO_FILE.test(reference)) cueCountById.set(reference, cuesOf(loaded).length)
  }
  const { scenario, clicks, handoutCues } = slide.frontmatter
  if (scenario !== undefined) {
    const cueCount = cueCountById.get(scenario)
    if (cueCount === undefined)
      report(
        `le scénario « ${scenario} » est inconnu${suggestFewNames(scenario, [...cueCountById.keys()])}`,
        'scenario',
        { fatal: true },
      )
    else if (clicks !== cueCount - 1)
      report(
        `le scénario « ${scenario} » a ${cueCount} légendes : écrivez « clicks: ${cueCount - 1} »`,
        clicks === undefined ? 'scenario' : 'clicks',
      )
  } else if (clicks === undefined && !isOrdinary(slide) && CLICK_MARKUP.test(slide.content)) {
    const count = clickCountOf(slide)
    const remedy = count === undefined ? 'écrivez-y leur nombre' : `écrivez « clicks: ${count} »`
    report(`le texte a des clics, mais il manque « clicks » dans l’en-tête : ${remedy}`)
  }
  checkBeside(slide, cueCountById, report)
  if (slide.frontmatter.still === true && scenario === undefined)
    report('« still » est sans effet sans « scenario »', 'still')
  // Slidev counts the clicks of such a slide once it is shown.
  if (clicks === undefined && CLICK_MARKUP.test(slide.content)) return
  const lastClick = clicks ?? 0
  const isCue = (cue: number) => cue <= lastClick
  if (handoutCues && !handoutCues.every(isCue))
    report(`« handoutCues » doit être une liste de clics, de 0 à ${lastClick}`, 'handoutCues')
  if ((slide.frontmatter.keyClick ?? 0) > lastClick)
    report(`« keyClick » (${slide.frontmatter.keyClick}) dépasse « clicks » (${lastClick})`, 'keyClick')
  for (const part of splitAtFrames(slide.written ?? ''))
    if (typeof part !== 'string' && !isCue(Math.max(part.click ?? 0, part.before ?? 0)))
      report(`[image ${Math.max(part.click ?? 0, part.before ?? 0)}] dépasse « clicks » (${lastClick})`, 'clicks')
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
    report(`le scénario « ${beside} », sous « beside », est inconnu`, 'beside', { fatal: true })
  else if (besideCueCount !== mainCueCount)
    report(
      `« ${beside} » a ${besideCueCount} légendes, et son voisin ${mainCueCount ?? 0} : il en faut autant`,
      'beside',
    )
}

/** Printed and shared links use the alias, because it survives reordering. */
function checkAliases(slide: SourceSlide, titleByAlias: Map<string, string>, report: Report) {
  const { title = '', frontmatter } = slide
  if (frontmatter.routeAlias === undefined && !isOrdinary(slide))
    report('il manque « routeAlias » : un mot ou deux, qui resteront l’adresse de la diapositive')
  for (const key of ['routeAlias', 'aliases'] as const)
    for (const alias of [frontmatter[key] ?? []].flat()) {
      if (!ALIAS_PATTERN.test(alias))
        report(
          `« ${alias} » n’est pas une adresse : une lettre, puis des minuscules sans accent, des chiffres ou des tirets`,
          key,
        )
      else if (RESERVED_ALIASES.includes(alias)) report(`« ${alias} » est une page du site`, key)
      else if (titleByAlias.has(alias)) report(`« ${alias} » est déjà l’adresse de « ${titleByAlias.get(alias)} »`, key)
      else titleByAlias.set(alias, title)
    }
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
