/** Turns the table of `kubectl get nodes`, with `-L` or `--show-labels`, into Node objects. */
import { ZONE_LABEL } from '../../worlds/platform/kubernetes/node-spec.ts'
import { InputError } from './limits.ts'

export const NODE_TABLE_HEADER = /^[ \t]*NAME\s+STATUS\s+ROLES\b/m

/** NAME, STATUS, ROLES, AGE and VERSION. */
const DEFAULT_COLUMN_COUNT = 5

export function readNodeTable(text: string): unknown[] {
  const lines = text.split('\n')
  const headerIndex = lines.findIndex(line => NODE_TABLE_HEADER.test(line))
  const columns = [...(lines[headerIndex] ?? '').matchAll(/\S+/g)]
  const nodes: unknown[] = []
  for (let i = headerIndex + 1; i < lines.length && !/^\s*NAME(?:SPACE)?\s/.test(lines[i]); i++) {
    const words = lines[i].trim().split(/\s+/)
    if (words[0] === '') continue
    if (words.length < DEFAULT_COLUMN_COUNT || !/^(?:Ready|NotReady|Unknown)\b/.test(words[1]))
      throw new InputError(`Lecture impossible ligne ${i + 1} : cette ligne du tableau des nœuds est incomplète.`)
    // Positions handle empty cells and cells with spaces; words handle a table whose alignment was lost.
    const isAligned = columns.every(({ index }) => (lines[i][index - 1] ?? ' ') === ' ')
    const cells = isAligned
      ? columns.map(({ index }, column) => lines[i].slice(index, columns[column + 1]?.index).trim())
      : words.slice(0, words.length === columns.length ? undefined : DEFAULT_COLUMN_COUNT)
    nodes.push(
      toNode(
        name =>
          cells.find((cell, columnIndex) => columns[columnIndex]?.[0] === name && cell && cell !== '<none>') ?? '',
      ),
    )
  }
  return nodes
}

function toNode(cell: (column: string) => string) {
  const listIn = (column: string) => cell(column).split(',').filter(Boolean)
  const labels = [
    ...listIn('LABELS').map(label => label.split('=')),
    ...listIn('ROLES').map(role => [`node-role.kubernetes.io/${role}`, '']),
    ...listIn('ZONE').map(zone => [ZONE_LABEL, zone]),
  ]
  return {
    kind: 'Node',
    metadata: { name: cell('NAME').replace(/^node\//, ''), labels: Object.fromEntries(labels) as unknown },
    status: {
      conditions: [{ type: 'Ready', status: cell('STATUS').startsWith('Ready') ? 'True' : 'False' }],
      nodeInfo: { kubeletVersion: cell('VERSION') },
    },
  }
}
