/** Line editing for the console: history, Tab completion and multi-line paste. */
import type { Completion } from '../../../../sim/ui/run.ts'

/** Moves back (-1) or forward (1) in the history. Moving past the end restores `draft`, the unsent input. */
export function recallFromHistory(
  history: readonly string[],
  historyIndex: number,
  step: -1 | 1,
  draft: string,
): { historyIndex: number; line: string } {
  const next = Math.min(history.length, Math.max(0, historyIndex + step))
  return { historyIndex: next, line: next === history.length ? draft : history[next] }
}

export function applyCompletion(
  line: string,
  { from, words }: Completion,
): { line: string; choices: readonly string[] } {
  if (words.length === 0) return { line, choices: [] }
  if (words.length === 1)
    return { line: line.slice(0, from) + words[0] + (words[0].endsWith('=') ? '' : ' '), choices: [] }
  const commonPrefix = words.reduce((a, b) => {
    let n = 0
    while (n < a.length && a[n] === b[n]) n++
    return a.slice(0, n)
  })
  return { line: line.slice(0, from) + commonPrefix, choices: words }
}

/** Stands for a line break in the single-line input. */
const LINE_BREAK_SYMBOL = '⏎'

export const encodeLineBreaks = (pasted: string) => pasted.trim().replace(/\s*(?:\r\n?|\n)/g, ` ${LINE_BREAK_SYMBOL} `)
export const decodeLineBreaks = (line: string) => line.replaceAll(new RegExp(` ?${LINE_BREAK_SYMBOL} ?`, 'g'), '\n')
export const lineCount = (line: string) => line.split(LINE_BREAK_SYMBOL).length
