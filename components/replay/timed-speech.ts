/**
 * The part of a click's speech that may be shown before its animation ends. Any sentence may give the result, even the
 * first. Only a step's `afterClick` says that the picture keeps up with the speaker, and only until that step.
 */
import { countWords, WORDS_PER_MINUTE } from '../../core/notes/click-durations.ts'
import { balanceFragments } from '../../core/notes/html-fragments.ts'
import { SECOND } from '../../sim/ui/numbers.ts'
import type { Scenario } from '../../sim/ui/run.ts'

/** The end of a block, or a full stop with the tags and the quotation mark that it closes, outside any tag. */
const SENTENCE_END = /<\/(?:p|li)>|[.!?…](?:<\/\w+>|\s»)*(?=\s[^»])(?![^<]*>)/g

export const secondsToSay = (html: string): number => (60 * countWords(html)) / WORDS_PER_MINUTE

/** The latest `afterClick` among the steps of a click; 0 if none has one. */
export function timedSecondsOf({ story }: Pick<Scenario, 'story'>, click: number): number {
  const cueIndexes = story.flatMap((step, index) => ('cue' in step ? index : []))
  const steps = story.slice(cueIndexes[click - 1] + 1, cueIndexes[click] + 1)
  return Math.max(0, ...steps.map(step => step.afterClick ?? 0)) / SECOND
}

/** The sentences that a speaker has finished after `seconds`, as well-formed HTML. It never includes the last one. */
export function sentencesSaidWithin(html: string, seconds: number): string {
  const said = [...html.matchAll(SENTENCE_END)]
    .map(end => html.slice(0, end.index + end[0].length))
    .findLast(start => secondsToSay(start) <= seconds && countWords(start) < countWords(html))
  return balanceFragments([said ?? ''])[0]
}
