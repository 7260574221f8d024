/** Records the console commands that are running, and finds the one behind a client or a request. */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import type { InputLine } from './console-line.ts'
import { Code } from '../events/index.ts'
import type { ToolOperation } from '../operator/operation.ts'
import type { CommandOutput } from '../operator/result.ts'
import type { Client, EtcdState, OperatorCommand, CommandRequest } from '../state.ts'

/** Only this many final lines of a command's output are kept. */
export const MAX_OUTPUT_LINES = 1_000

/** Timeout of the first keep-alive: --dial-timeout (2 s) plus one second, µs. */
const FIRST_KEEP_ALIVE_TIMEOUT_US = 3_000_000

export const NO_OUTPUT: CommandOutput = { out: [], err: [], exit: 0 }

/**
 * Records a command as running. `operation` is null for a line that runs no tool (`sleep`, `export`, a usage error).
 * `targetRaftId` is the member that the command names, or 0.
 */
export function beginCommand(
  state: EtcdState,
  kernel: Kernel,
  client: Client,
  line: string,

  operation: ToolOperation | null,
  queuedLines: readonly InputLine[],
  targetRaftId = 0,
): OperatorCommand {
  const command: OperatorCommand = {
    id: state.commands.length,
    client: client.index,
    at: kernel.now,
    line,
    next: queuedLines,
    operation,
    target: targetRaftId,
    results: [],
    inFlight: [],
    out: [],
    err: [],
    exit: -1,
    endedAt: -1,
    leaseUntil: kernel.now + FIRST_KEEP_ALIVE_TIMEOUT_US,
  }
  state.commands.push(command)
  state.runningCommandIds = [...state.runningCommandIds, command.id]
  recordEvent(kernel, Code.CommandBegan, client.index, command.id)
  return command
}

export function runningCommandOf(state: EtcdState, client: Client): OperatorCommand | undefined {
  return state.runningCommandIds.map(id => state.commands[id]).find(command => command.client === client.index)
}

export function commandOfRequest(state: EtcdState, requestId: number): OperatorCommand | undefined {
  for (const commandId of state.runningCommandIds) {
    const command = state.commands[commandId]
    if (command.inFlight.some(sent => sent.request === requestId)) return command
  }
  return undefined
}

export function commandRequestOf(state: EtcdState, requestId: number): CommandRequest | undefined {
  return commandOfRequest(state, requestId)?.inFlight.find(sent => sent.request === requestId)
}
