/**
 * Parses a `parcours` block: the diagram of a procedure that forks once. docs/orateurs/personnaliser.md gives the
 * syntax.
 */
import type { Flow, FlowPath } from 'virtual:deck-reading'

/** @throws Error unless the text has a first line, branches that start with a dash, and a last line */
export function parseFlow(source: string): Flow {
  const lines = source
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)
  if (!/^\+-+\+$/.test(lines.map(line => (line.startsWith('-') ? '-' : '+')).join('')))
    throw new Error(`A parcours block needs a first line, branches that start with "-", and a last line:\n${source}`)
  return {
    start: parsePath(lines[0]),
    branches: lines.slice(1, -1).map(line => ({ ...parsePath(line.slice(1)), joins: line.endsWith('>') })),
    end: parsePath(lines.at(-1)!),
  }
}

function parsePath(line: string): FlowPath {
  const colon = line.indexOf(':')
  const steps = line.slice(colon + 1).split('>')
  return { label: line.slice(0, Math.max(colon, 0)).trim(), steps: steps.map(step => step.trim()).filter(Boolean) }
}
