/**
 * Runs command lines at a client's console, one at a time; pasted lines run in sequence and Ctrl-C interrupts.
 * `console-shell.ts` handles shell syntax, `../operator/` parses commands and formats their output,
 * `command-requests.ts` sends their requests, and `machine-commands.ts` runs those that act on a machine.
 */
import { NOBODY } from '../../../kernel/queue.ts'
import { recordEvent, type Kernel, type Refusal } from '../../../kernel/world.ts'
import { linesOf, type InputLine } from './console-line.ts'
import { parseShellLine, withEnvironmentFlags, type Environment } from './console-shell.ts'
import { Code } from '../events/index.ts'
import { explainRefusal } from '../french.ts'
import { ExitCode, type ToolOperation, type ClusterOperation, type UsageMessage } from '../operator/operation.ts'
import { isOnLostSite } from '../member/site-power.ts'
import { NO_RECOVERY_SCRIPT, helpLines, lostConsoleMessage } from './help.ts'
import { addNamedMachines, runOnMachine, validateMachines, waitForExit } from './machine-commands.ts'
import { parseCommand } from '../operator/parse.ts'
import { renderBackupStatus } from '../operator/render-machine.ts'
import type { CommandOutput } from '../operator/result.ts'
import type { Client, EtcdState, OperatorCommand, Request, Watcher } from '../state.ts'
import { resolveTarget, advanceCommand, recordResult, printWatch, renewLease } from './command-requests.ts'
import { MAX_OUTPUT_LINES, NO_OUTPUT, beginCommand, runningCommandOf, commandOfRequest } from './running-commands.ts'
import type { Responder } from '../clients/messages.ts'
import type { WatchEvent } from '../clients/request.ts'
import { refuse } from '../../../kernel/refusals.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** Maximum characters and lines in one input. */
export const LINE_LIMIT = 4_000
export const MAX_INPUT_LINES = 100
export const SIGINT_EXIT_CODE = 130
/** The operations that leave from the client. The others are typed on the machine that they name. */
const SENT_KINDS: readonly ToolOperation['kind'][] = ['ask', 'stop', 'copy']

/**
 * Starts running the input. Errors of the tool itself become console output; a refusal is returned only for what the
 * simulation cannot do.
 */
export function runLine(state: EtcdState, kernel: Kernel, client: Client, input: string): Refusal | null {
  if (typeof input !== 'string' || input.length > LINE_LIMIT) return refuse('bad-line', client.description.name)
  if (runningCommandOf(state, client)) return refuse('console-busy', client.description.name)
  const lines = linesOf(input)
  if (lines.length > MAX_INPUT_LINES) return refuse('bad-line', client.description.name)
  if (lines.length > 1) runNextLine(state, kernel, client, lines)
  else return executeLine(state, kernel, client, lines[0]?.text ?? commentOf(input), [])
  return null
}

/** A comment typed alone stays in the history, as in a shell. */
const commentOf = (input: string) => /^#[^\p{C}\u2028\u2029]*$/u.exec(input.trim())?.[0] ?? ''

/** Runs the next pasted line. As in a terminal, later lines still run after an error. */
function runNextLine(
  state: EtcdState,
  kernel: Kernel,
  client: Client,
  [{ no: lineNumber, text }, ...queuedLines]: readonly InputLine[],
): void {
  const refusal = executeLine(state, kernel, client, text, queuedLines, lineNumber)
  if (!refusal) return
  const command = beginCommand(state, kernel, client, text, null, queuedLines)
  finishCommand(
    state,
    kernel,
    command,
    usageOutput({ usage: explainRefusal(refusal), exit: ExitCode.Error }, lineNumber),
  )
}

/** @param lineNumber line number within a multi-line input, otherwise 0 */
function executeLine(
  state: EtcdState,
  kernel: Kernel,
  client: Client,
  line: string,
  queuedLines: readonly InputLine[],
  lineNumber = 0,
): Refusal | null {
  const begin = (operation: ToolOperation | null, targetRaftId?: number) =>
    beginCommand(state, kernel, client, line, operation, queuedLines, targetRaftId)
  const finish = (command: OperatorCommand, output: CommandOutput | null) => {
    finishIfDone(state, kernel, command, output)
    return null
  }

  const { version } = state.settings
  const shellLine = parseShellLine(line)
  if (shellLine.kind === 'refused') return finish(begin(null), usageOutput(shellLine.usage, lineNumber))
  if (shellLine.kind === 'export') return finish(begin(null), NO_OUTPUT)
  const offOutput = isOnLostSite(state, client.endpoint) ? usageOutput(lostConsoleMessage(state, client)) : null
  if (shellLine.kind === 'help')
    return finish(begin(null), offOutput ?? { ...NO_OUTPUT, out: helpLines(state, client) })
  if (shellLine.kind === 'recovery-script') {
    const command = beginCommand(state, kernel, client, line, null, [{ no: lineNumber, text: 'help' }, ...queuedLines])
    return finish(command, usageOutput(NO_RECOVERY_SCRIPT))
  }
  if (shellLine.kind === 'sleep') {
    // The keep-alive timer also ends a `sleep`.
    schedule(kernel, shellLine.duration, ScheduledKind.KeepAlive, NOBODY, begin(null).id)
    return null
  }

  const env = new Map([...exportedVariablesOf(state, client), ...shellLine.env])
  const words = withEnvironmentFlags(shellLine.words, env, version)
  const parsed = 'usage' in words ? words : parseCommand(words, version)
  if ('usage' in parsed) return finish(begin(null), usageOutput(parsed))
  const { tool } = parsed
  // The kind 'ask' sends requests to the cluster; the other kinds act on one machine.
  const operation = parsed.operation.kind === 'ask' ? resolveLocalhost(client, parsed.operation) : parsed.operation
  if (offOutput && SENT_KINDS.includes(operation.kind)) return finish(begin(null), offOutput)
  const refusal = validateMachines(state, client, operation)
  if (refusal) return refusal
  addNamedMachines(state, kernel, client, operation)

  if (operation.kind === 'ask') {
    const target = resolveTarget(state, client, operation)
    if ('usage' in target) return finish(begin(operation), usageOutput(target))
    const command = begin(target.operation, target.targetRaftId)
    return finish(command, advanceCommand(state, kernel, command))
  }
  const command = begin(operation)
  if (operation.kind !== 'backup-status') return finish(command, runOnMachine(state, kernel, command, operation, tool))
  const backup = state.backups[state.files.get(operation.file) ?? -1] ?? null
  return finish(command, renderBackupStatus(operation, backup, tool, version))
}

/** The output of a usage or error message, prefixed with the line number if there is one. */
function usageOutput({ usage, exit }: UsageMessage, lineNumber = 0): CommandOutput {
  const lines = (lineNumber > 0 ? `Ligne ${lineNumber} : ${usage}` : usage).split('\n')
  return exit === ExitCode.Success ? { out: lines, err: [], exit } : { out: [], err: lines, exit }
}

function exportedVariablesOf({ commands }: EtcdState, client: Client): Environment {
  const shellLines = commands
    .filter(command => command.client === client.index && /export|unset/.test(command.line))
    .map(command => parseShellLine(command.line))
  return new Map(shellLines.flatMap(shellLine => (shellLine.kind === 'export' ? [...shellLine.env] : [])))
}

/** Runbooks assume a member's machine, so localhost is mapped to the client's first endpoint. */
function resolveLocalhost(client: Client, operation: ClusterOperation): ClusterOperation {
  const [member] = client.description.endpoints
  return {
    ...operation,
    endpoints: operation.endpoints.map(e => (LOOPBACK_HOSTS.includes(e.member) ? { ...e, member } : e)),
  }
}

const LOOPBACK_HOSTS: readonly string[] = ['localhost', '127.0.0.1']

export function finishCommand(
  state: EtcdState,
  kernel: Kernel,
  { id }: OperatorCommand,
  { out, err, exit, filledFolder }: CommandOutput,
): void {
  const command = state.commands[id]
  const { operation, results, next: queuedLines } = command
  const reply = results.at(-1)?.reply
  if (reply?.kind === 'snapshot-save' && operation?.kind === 'ask')
    state.files.set(operation.outputOptions.file ?? '', reply.backup)
  const outputTail = [...command.out, ...out].slice(-MAX_OUTPUT_LINES)
  state.runningCommandIds = state.runningCommandIds.filter(other => other !== id)
  state.commands[id] = {
    ...command,
    next: [],
    results: [],
    inFlight: [],
    out: outputTail,
    err: err.slice(-MAX_OUTPUT_LINES),
    exit,
    endedAt: kernel.now,
    ...(filledFolder && { filledFolder }),
  }
  recordEvent(kernel, Code.CommandEnded, command.client, id, exit)
  // Ctrl-C also discards queued input (termios: NOFLSH is off).
  if (queuedLines.length > 0 && exit !== SIGINT_EXIT_CODE)
    runNextLine(state, kernel, state.clients[command.client], queuedLines)
}

function finishIfDone(state: EtcdState, kernel: Kernel, command: OperatorCommand, output: CommandOutput | null): void {
  if (output) finishCommand(state, kernel, command, output)
}

export function handleRequestEnded(
  state: EtcdState,
  kernel: Kernel,
  request: Request,
  responder: Responder | null,
): void {
  const command = commandOfRequest(state, request.id)
  if (command) finishIfDone(state, kernel, command, recordResult(state, kernel, command, request, responder))
}

export function printWatchEvents(
  state: EtcdState,
  kernel: Kernel,
  watcher: Watcher,
  events: readonly WatchEvent[],
): void {
  const command = commandOfRequest(state, watcher.request)
  if (command) finishIfDone(state, kernel, command, printWatch(state, command, events, watcher.cancelReason))
}

/** Timer callback: sends the next keep-alive, ends a `sleep`, or checks on a member that is stopping. */
export function handleKeepAlive(state: EtcdState, kernel: Kernel, commandId: number): void {
  const command = state.commands[commandId]
  if (command.endedAt >= 0) return
  if (command.operation === null) finishCommand(state, kernel, command, NO_OUTPUT)
  else if (command.operation.kind === 'stop')
    finishIfDone(state, kernel, command, waitForExit(state, kernel, command, command.operation))
  else renewLease(state, kernel, command)
}
