/**
 * Passages of the notes that are only said in some versions of the talk. A mark without its pair stays.
 *
 * `[si kraft] … [/si]` is said if that slide is shown, and `[sans kraft] … [/sans]` if it is cut, hidden, deleted or
 * skipped. With several aliases, `si` needs one of them and `sans` needs none. These marks stay in the built deck,
 * because a slide can be skipped during the talk.
 *
 * `[max 30] … [/max]` and `[min 31] … [/min]` depend on `--cut` alone, and the build resolves them before Slidev counts
 * the clicks. It also resolves `[si solo]` and `[sans solo]`, which depend on the number of speakers.
 */
import { withoutEmptyBlocks } from './html-fragments.ts'
import { clickMarkOf, parseNote, sourceOf, startsWithPaired, type Condition, type Passage } from './parse.ts'

/** In place of an alias: it holds when `speakers` has one name. */
export const SOLO = 'solo'

type ShownAliases = Pick<ReadonlySet<string>, 'has'>

/**
 * The notes as they are said when these slides are shown.
 *
 * @param note Markdown, or the HTML rendered from it
 */
export function noteForSlides(note: string, shownAliases: ShownAliases): string {
  return withoutEmptyBlocks(resolveConditions(note, shownAliases, () => true))
}

/** Whether the `[si]` and `[sans]` conditions of a passage hold when these slides are shown. */
export function isSaidWith({ conditions }: Pick<Passage, 'conditions'>, shownAliases: ShownAliases): boolean {
  const fails = (condition: Condition) =>
    'aliases' in condition && condition.aliases.some(alias => shownAliases.has(alias)) !== (condition.keyword === 'si')
  return !conditions.some(fails)
}

/** The notes as the version of `talkMinutes` says them. */
export function noteForCut(note: string, talkMinutes = Infinity): string {
  const fails = (condition: Condition) =>
    'minutes' in condition &&
    (condition.keyword === 'min' ? talkMinutes < condition.minutes : talkMinutes > condition.minutes)
  const said = parseNote(note).map(passage => {
    if (passage.conditions.some(fails)) return ''
    return startsWithPaired(passage, 'min', 'max') ? passage.text : sourceOf([passage])
  })
  return joinSaid(said)
}

/** The notes as one speaker, or a pair, says them. A condition that still depends on a slide keeps its marks. */
export function noteForSpeakers(note: string, isSolo: boolean): string {
  const isDecided = (aliases: readonly string[]) => aliases.includes(SOLO) && (isSolo || aliases.length === 1)
  return resolveConditions(note, { has: alias => isSolo && alias === SOLO }, isDecided)
}

/** The notes of a build that has only these slides. The marks that remain name no other. */
export function noteWithoutAbsentSlides(note: string, builtAliases: ReadonlySet<string>): string {
  const isBuilt = (alias: string) => builtAliases.has(alias)
  return parseNote(resolveConditions(note, builtAliases, aliases => !aliases.some(isBuilt)))
    .map(({ mark, text }) =>
      mark?.kind === 'open' && 'aliases' in mark.scope
        ? `[${mark.keyword} ${mark.scope.aliases.filter(isBuilt).join(', ')}]${text}`
        : (mark?.source ?? '') + text,
    )
    .join('')
}

/** @param isDecided whether to resolve the condition that names these slides; the others keep their marks */
function resolveConditions(note: string, shown: ShownAliases, isDecided: (names: readonly string[]) => boolean) {
  let previousCount = 0
  const said = parseNote(note).map(passage => {
    const decided = passage.conditions.filter(condition => 'aliases' in condition && isDecided(condition.aliases))
    const startsWithDecidedMark = decided.length !== previousCount
    previousCount = decided.length
    if (!isSaidWith({ conditions: decided }, shown)) return clickMarkOf(passage)
    return startsWithDecidedMark ? passage.text : sourceOf([passage])
  })
  return joinSaid(said)
}

/**
 * A passage that had its line to itself takes that line with it, since an empty line would end the paragraph.
 *
 * @param texts one for each passage, empty if it is not said
 */
function joinSaid(texts: readonly string[]): string {
  return texts.reduce((said, text, i) => {
    const followsEmptiedLine = texts[i - 1] === '' && (said === '' || said.endsWith('\n'))
    return said + (followsEmptiedLine ? text.replace(/^[ \t]*\r?\n/, '') : text)
  }, '')
}

/** The slides that these notes speak of aloud, in a `[si]` passage. */
export function mentionedAliases(note: string): string[] {
  return parseNote(note)
    .filter(({ isPrivate, text }) => !isPrivate && text.trim() !== '')
    .flatMap(({ conditions }) => conditions.flatMap(each => (each.keyword === 'si' ? each.aliases : [])))
}
