/**
 * The `console` command: runs shell lines against a simulated etcd cluster, one after the other, in virtual time.
 * `sleep` advances the clock, and a line that holds a JSON object is applied as an action, such as a crash.
 */
import type { EtcdState } from '../worlds/etcd/state.ts'
import { isContinued, linesOf } from '../worlds/etcd/console/console-line.ts'
import { sleepOf } from '../worlds/etcd/console/console-shell.ts'
import { validateAction } from '../worlds/etcd/actions.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { runUntil, type Engine } from '../kernel/world.ts'
import { validateJsonLimits } from '../formats/json.ts'
import type { CommandOutput } from '../worlds/etcd/operator/result.ts'

/** A command that does not end (watch, lease keep-alive) is interrupted after this long, µs. */
export const COMMAND_TIMEOUT = 60_000_000
/** Polling interval while a command runs, µs. */
const POLL_INTERVAL = 1_000

export async function* readCommands(lines: AsyncIterable<string>): AsyncIterable<string> {
  let pending = ''
  for await (const line of lines) {
    pending += line
    if (isContinued(line)) {
      pending += '\n'
      continue
    }
    if (linesOf(pending).length > 0) yield pending
    pending = ''
  }
  if (pending !== '') yield pending
}

/** Runs the input until it ends or `timeout` µs have passed. */
export function runConsoleLine(
  engine: Engine<EtcdState>,
  client: string,
  input: string,
  timeout = COMMAND_TIMEOUT,
): CommandOutput {
  const line = input.trim()
  const sleepMicros = sleepOf(line)
  if (sleepMicros !== null) {
    runUntil(engine, engine.kernel.now + sleepMicros)
    return { out: [], err: [], exit: 0 }
  }
  return line.startsWith('{') ? runJsonAction(engine, line) : runCommand(engine, client, line, timeout)
}

function runJsonAction(engine: Engine<EtcdState>, line: string): CommandOutput {
  const limitError = validateJsonLimits(line)
  if (limitError) return errorResult(`${limitError}.`)
  let action: unknown
  try {
    action = JSON.parse(line)
  } catch (error) {
    return errorResult((error as Error).message)
  }
  return applyAction(engine, action)
}

const errorResult = (text: string): CommandOutput => ({ out: [], err: [text], exit: 1 })

function applyAction(engine: Engine<EtcdState>, action: unknown): CommandOutput {
  const issue = validateAction(action)
  if (issue !== null) return errorResult(`${issue}.`)
  const refusal = etcd.act(engine.state, engine.kernel, action as never)
  return refusal ? errorResult(etcd.explainRefusal(refusal)) : { out: [], err: [], exit: 0 }
}

function runCommand(engine: Engine<EtcdState>, client: string, line: string, timeout: number): CommandOutput {
  const { state, kernel } = engine

  const firstCommandIndex = state.commands.length
  const startResult = applyAction(engine, { type: 'etcdctl', client, line })
  if (startResult.exit !== 0) return startResult
  const deadline = kernel.now + timeout
  const isRunning = () => state.commands.slice(firstCommandIndex).some(c => c.endedAt < 0)
  while (isRunning() && kernel.now < deadline) runUntil(engine, kernel.now + POLL_INTERVAL)
  if (isRunning()) applyAction(engine, { type: 'interrupt', client })
  const commands = state.commands.slice(firstCommandIndex)
  return { out: commands.flatMap(c => c.out), err: commands.flatMap(c => c.err), exit: commands.at(-1)?.exit ?? 0 }
}
