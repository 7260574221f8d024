/** Words the deck's problems for a terminal: errors, changed results, other mistakes, then advice. */
import { formatProblem, type Problem } from './deck.ts'

/** Advice that is given more often than this is written once, with this many of its other places. */
const MAX_REPEATS = 3

/** One line per problem: `erreur` stops a build, a line without a prefix fails `outline`, and `attention` is advice. */
export function listProblems(problems: readonly Problem[]): string[] {
  return problems.toSorted((a, b) => rankOf(a) - rankOf(b)).map(formatLine)
}

/** Like `listProblems`, with repeated advice in two lines, last. */
export function summarizeProblems(problems: readonly Problem[]): string[] {
  const advice = problems.filter(({ advisory, aboutResult }) => advisory && !aboutResult)
  const repeated = [...Map.groupBy(advice, kindOf).values()].filter(group => group.length > MAX_REPEATS)
  const grouped = new Set(repeated.flat())
  return [...listProblems(problems.filter(problem => !grouped.has(problem))), ...repeated.flatMap(formatGroup)]
}

function rankOf({ fatal, aboutResult, advisory }: Problem): number {
  return [fatal, aboutResult && !advisory, aboutResult, !advisory, true].findIndex(Boolean)
}

function formatLine(problem: Problem): string {
  const prefix = problem.fatal ? 'erreur : ' : problem.advisory ? 'attention : ' : ''
  return prefix + formatProblem(problem)
}

/** Messages of one kind differ only by their numbers and by what they quote. */
const kindOf = ({ message }: Problem): string => message.replaceAll(/«.*»|\d+(?:[.,:]\d+)?/g, '')

function formatGroup([first, ...others]: readonly Problem[]): string[] {
  const places = others.slice(0, MAX_REPEATS).map(({ file, line }) => `${file}:${line}`)
  const ellipsis = others.length > places.length ? '…' : ''
  return [
    formatLine(first),
    `  et ${others.length} fois encore : ${places.join(', ')}${ellipsis} (tout voir : npm run outline -- --details)`,
  ]
}
