/**
 * A console session as text: the initial cluster, then each command and its output. The same
 * file is the script that `npm run check:etcd` plays and the data that the tests compare with:
 *
 *     # A full database takes writes again once it is defragmented.
 *     # etcd 3.4.23; members 3, machines 5, quota 65536
 *
 *     $ etcdctl put x 1
 *     OK
 *
 * Besides the tools there are `sleep 2`, actions as JSON objects, and two kinds of
 * placeholders: `{m2}` is that member's id, `{lease1}` that of the first lease granted.
 */

/** The initial cluster of a session; other settings are etcd's defaults. */
export interface ClusterSetup {
  readonly version: string
  /** Number of initial members; the remaining machines are spares. */
  readonly members: number
  readonly machines: number
  /** --quota-backend-bytes; 0: none given. */
  readonly quota: number
}

export interface Exchange {
  readonly command: string
  readonly output: readonly string[]
}

export interface Transcript {
  readonly title: string
  readonly setup: ClusterSetup
  readonly exchanges: readonly Exchange[]
}

const numberIn = (text: string, name: string, fallback: number) =>
  Number(new RegExp(`\\b${name} (\\d+)`).exec(text)?.[1] ?? fallback)

export function readTranscript(text: string): Transcript {
  const [head, ...blocks] = text.replaceAll('\r', '').split(/^(?=\$ )/m)
  const [title = '', setupText = ''] = head.split('\n').flatMap(line => (line.startsWith('# ') ? [line.slice(2)] : []))
  const members = numberIn(setupText, 'members', 3)
  const setup = {
    version: /\betcd (\d+\.\d+\.\d+)/.exec(setupText)?.[1] ?? '3.4.23',
    members,
    machines: numberIn(setupText, 'machines', members),
    quota: numberIn(setupText, 'quota', 0),
  }
  const exchanges = blocks.map(block => {
    const [command, ...output] = block.trimEnd().split('\n')
    return { command: command.slice(2), output }
  })
  return { title, setup, exchanges }
}

export function writeTranscript({ title, setup, exchanges }: Transcript): string {
  const { version, members, machines, quota } = setup
  const setupText = `etcd ${version}; members ${members}, machines ${machines}${quota > 0 ? `, quota ${quota}` : ''}`
  const blocks = exchanges.map(({ command, output }) => [`$ ${command}`, ...output].join('\n'))
  return `${[`# ${title}\n# ${setupText}`, ...blocks].join('\n\n')}\n`
}

export interface Difference {
  /** Command number, from 1. */
  readonly line: number
  readonly left: Exchange
  readonly right: Exchange
}

export function differences(left: readonly Exchange[], right: readonly Exchange[]): Difference[] {
  return left.flatMap((exchange, i) =>
    exchange.output.join('\n') === right[i].output.join('\n') ? [] : [{ line: i + 1, left: exchange, right: right[i] }],
  )
}

export const firstDifference = (left: readonly Exchange[], right: readonly Exchange[]): Difference | null =>
  differences(left, right)[0] ?? null
