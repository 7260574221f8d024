/** What the UI shows of each client's etcdctl console: its latest commands, with the tail of their output. */
import type { Micros } from '../../../kernel/time.ts'
import { parseShellLine } from './console-shell.ts'
import type { EtcdState, OperatorCommand } from '../state.ts'

interface ConsoleLine {
  readonly text: string
  readonly error: boolean
}

export interface ConsoleCommandView {
  readonly id: number
  readonly at: Micros
  readonly line: string
  /** The last `MAX_VISIBLE_LINES` lines of standard output followed by standard error. */
  readonly output: readonly ConsoleLine[]
  readonly hidden: number
  /** The output is that of `help`: comments, and commands to paste. */
  readonly isHelp?: true
  /** A forced start named a `--data-dir` that did not exist, and the simulator filled it with the member's data. */
  readonly filledFolder?: true
  readonly running: boolean
  /** Exit code; -1 while it runs. */
  readonly exit: number
  /** µs; -1 while it runs. */
  readonly endedAt: Micros
}

export interface ConsoleView {
  readonly name: string
  readonly commands: readonly ConsoleCommandView[]
}

/** The output of `help` stays in view while its commands are typed one by one. */
const MAX_VISIBLE_COMMANDS = 20
const MAX_VISIBLE_LINES = 40

/** Commands are immutable (replaced on change), so their views can be cached by identity. */
const viewCache = new WeakMap<OperatorCommand, ConsoleCommandView>()

export function consoleViews({ clients, commands }: EtcdState): readonly ConsoleView[] {
  return clients.flatMap(({ index, description }) => {
    const latest = commands.filter(({ client }) => client === index).slice(-MAX_VISIBLE_COMMANDS)
    return latest.length > 0 ? [{ name: description.name, commands: latest.map(commandViewOf) }] : []
  })
}

function commandViewOf(command: OperatorCommand): ConsoleCommandView {
  const cached = viewCache.get(command)
  if (cached) return cached
  const { id, at, line, out, err, exit, endedAt, filledFolder } = command
  const lines = [...out.map(text => ({ text, error: false })), ...err.map(text => ({ text, error: true }))]
  const view: ConsoleCommandView = {
    id,
    at,
    line,
    output: lines.slice(-MAX_VISIBLE_LINES),
    hidden: Math.max(0, lines.length - MAX_VISIBLE_LINES),
    ...(exit === 0 && parseShellLine(line).kind === 'help' && { isHelp: true as const }),
    ...(filledFolder && { filledFolder }),
    running: endedAt < 0,
    exit,
    endedAt,
  }
  viewCache.set(command, view)
  return view
}
