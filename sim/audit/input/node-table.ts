/** Turns the table of `kubectl get nodes`, with `-L` or `--show-labels`, into Node objects. */
import { sortBy } from 'es-toolkit/array'
import { REGION_LABEL, ZONE_LABEL } from '../../worlds/platform/kubernetes/node-spec.ts'
import { InputError, TABLE_COMMAND } from '../model/limits.ts'

export const NODE_TABLE_HEADER = /^[ \t]*NAME\s+STATUS\s+ROLES\b/m
/** NAME, STATUS, ROLES, AGE and VERSION. */
const DEFAULT_COLUMN_COUNT = 5
/** The columns that kubectl prints by itself. Any other one comes from `-L`, which shows the end of the label's key. */
const BUILT_IN_COLUMN_PATTERN =
  /^(?:NAME|STATUS|ROLES|AGE|VERSION|LABELS|(?:IN|EX)TERNAL-IP|OS-IMAGE|KERNEL-VERSION|CONTAINER-RUNTIME)$/
const LABEL_BY_COLUMN: Readonly<Record<string, string>> = { ZONE: ZONE_LABEL, REGION: REGION_LABEL }

/** A text may repeat its table with other columns. The richest comes last, and so replaces the others. */
export function readNodeTables(text: string) {
  const lines = text.split('\n')
  const tables = [...lines.keys()].filter(i => NODE_TABLE_HEADER.test(lines[i])).map(i => readNodeTable(lines, i))
  return sortBy(tables, [nodes => Object.keys(nodes.at(0)?.metadata.labels ?? {}).length]).map(nodes => [
    // `read-dump.ts` refuses two uids for one name, and so two tables whose nodes or zones differ.
    toIdentity('nodes', String(nodes.map(({ metadata }) => metadata.name).sort())),
    ...nodes.map(({ metadata }) => toIdentity(`zone of ${metadata.name}`, metadata.labels[ZONE_LABEL])),
    ...nodes,
  ])
}

const toIdentity = (name: string, uid?: string) => ({ kind: 'cluster', metadata: { name, uid } })

function readNodeTable(lines: readonly string[], headerIndex: number) {
  const columns = [...lines[headerIndex].matchAll(/\S+/g)]
  const columnStarts = columns.map(({ index }) => index)
  const nodes: ReturnType<typeof toNode>[] = []
  for (let i = headerIndex + 1; i < lines.length && !/^\s*NAME(?:SPACE)?\s/.test(lines[i]); i++) {
    const words = lines[i].trim().split(/\s+/)
    if (words[0] === '') continue
    if (words.length < DEFAULT_COLUMN_COUNT || !/^(?:Ready|NotReady|Unknown)\b/.test(words[1]))
      throw new InputError(
        `Lecture impossible ligne ${i + 1} : cette ligne du tableau des nœuds est incomplète. Recopiez la sortie de ${TABLE_COMMAND}`,
      )
    const cells = splitRow(lines[i], columnStarts)
    const namedCells = columns.map(([name], column) => [name, cells[column] ?? ''] as const)
    nodes.push(toNode(new Map(namedCells.filter(([, cell]) => cell !== '' && cell !== '<none>'))))
  }
  return nodes
}

/** Tabs and positions handle empty cells and cells with spaces; words handle a table whose alignment was lost. */
function splitRow(line: string, columnStarts: readonly number[]): string[] {
  const tabbedCells = line
    .trimStart()
    .split('\t')
    .map(cell => cell.trim())
  if (tabbedCells.length === columnStarts.length) return tabbedCells
  if (columnStarts.every(start => (line[start - 1] ?? ' ') === ' '))
    return columnStarts.map((start, column) => line.slice(start, columnStarts[column + 1]).trim())
  const words = line.trim().split(/\s+/)
  return words.length === columnStarts.length ? words : words.slice(0, DEFAULT_COLUMN_COUNT)
}

function toNode(cells: ReadonlyMap<string, string>) {
  const cell = (column: string) => cells.get(column) ?? ''
  const listIn = (column: string) => cell(column).split(',').filter(Boolean)
  const labels = [
    ...listIn('LABELS').map(label => label.split('=')),
    ...listIn('ROLES').map(role => [`node-role.kubernetes.io/${role}`, '']),
    ...[...cells]
      .filter(([column]) => !BUILT_IN_COLUMN_PATTERN.test(column))
      .map(([column, value]) => [LABEL_BY_COLUMN[column] ?? column.toLowerCase(), value]),
  ]
  return {
    kind: 'Node',
    metadata: {
      name: cell('NAME').replace(/^node\//, ''),
      labels: Object.fromEntries(labels) as Record<string, string>,
    },
    status: {
      conditions: [{ type: 'Ready', status: cell('STATUS').startsWith('Ready') ? 'True' : 'False' }],
      nodeInfo: { kubeletVersion: cell('VERSION') },
    },
  }
}
