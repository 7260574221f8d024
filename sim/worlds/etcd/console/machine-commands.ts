/** Runs the console commands that act on one machine rather than send a request. */
import { isOpenBothWays, siteNameOf } from '../../../kernel/network.ts'
import { NOBODY } from '../../../kernel/queue.ts'
import { refuse } from '../../../kernel/refusals.ts'
import type { Kernel, Refusal } from '../../../kernel/world.ts'
import { ENUM_NAMES } from '../events/enums.ts'
import { restore, startProcess, withDefaultFlags } from '../member/datadir.ts'
import { crash } from '../member/exit.ts'
import { isFenced } from '../member/fencing.ts'
import { changeFolder, copyFolder, folderOf } from '../member/folders.ts'
import { terminate } from '../member/lifecycle.ts'
import { addMachine, newMachineNames } from '../member/new-machine.ts'
import { resolveHosts } from '../member/peer-urls.ts'
import { isOnLostSite } from '../member/site-power.ts'
import { hexId } from '../operator/ids.ts'
import { DEFAULT_MEMBER_NAME } from '../operator/machine.ts'
import {
  ExitCode,
  hostOf,
  type CopyOperation,
  type MachineOperation,
  type StopOperation,
  type RestoreOperation,
  type StartOperation,
  type Tool,
  type ToolOperation,
} from '../operator/operation.ts'
import { renderRestore, renderStart } from '../operator/render-machine.ts'
import type { CommandOutput } from '../operator/result.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'
import { machineIdOf, type Client, type EtcdState, type Member, type OperatorCommand } from '../state.ts'
import { NO_OUTPUT } from './running-commands.ts'

/** How often `systemctl stop` checks on a leader that is handing over, µs. */
const EXIT_POLL_INTERVAL = 100_000
const SSH_ERROR = 255

export function validateMachines(state: EtcdState, client: Client, operation: ToolOperation): Refusal | null {
  if (!('member' in operation)) return null
  const newNames = newMachineNames(state)
  const unknownName = machinesNamedBy(state, operation).find(
    name => machineIdOf(state, name) === 0 && !(operation.kind === 'restore' && newNames.includes(name)),
  )
  if (unknownName === DEFAULT_MEMBER_NAME) return refuse('no-name', client.description.endpoints[0])
  if (unknownName !== undefined)
    return refuse(
      operation.kind === 'start' && newNames.includes(unknownName) ? 'not-added' : 'unknown-machine',
      unknownName,
    )
  const isRunning = operation.kind === 'start' && machineOf(state, operation.member).node !== null
  return isRunning ? refuse('runs-already', operation.member) : null
}

/** `member add` and a restore may name machines that do not exist yet. */
export function addNamedMachines(state: EtcdState, kernel: Kernel, client: Client, operation: ToolOperation): void {
  const names: string[] = []
  if (operation.kind === 'restore') names.push(...operation.flags.initialCluster)
  if (operation.kind === 'ask' && operation.call.kind === 'member-add') names.push(operation.call.name)
  for (const name of newMachineNames(state)) if (names.includes(name)) addMachine(state, kernel, name, client)
}

/** Returns the output, or null while the command still runs. */
export function runOnMachine(
  state: EtcdState,
  kernel: Kernel,
  command: OperatorCommand,
  operation: MachineOperation,
  tool: Tool,
): CommandOutput | null {
  const machine = machineOf(state, operation.member)
  if (isOnLostSite(state, machine.id - 1) && !isInHand(state, machine, state.clients[command.client])) {
    const site = siteNameOf(state.network, machine.id - 1)
    return failure(`${machine.name} est éteint, comme tout le site ${site}. Tapez help pour repartir sans lui.`)
  }
  if (operation.kind === 'start') return runStart(state, kernel, operation)
  if (operation.kind === 'restore') return runRestore(state, kernel, operation, tool)
  if (!isOpenBothWays(state.network, state.clients[command.client].endpoint, machine.id - 1))
    return failure(`ssh: connect to host ${machine.name} port 22: Connection timed out`, SSH_ERROR)
  if (operation.kind === 'copy') return runCopy(machine, operation)
  machine.pendingJoin = null
  // systemd would wake a paused process first. Here it just ends.
  if (machine.pausedAt >= 0 && machine.node !== null) crash(state, kernel, machine)
  // As with systemd, stopping a stopped service succeeds.
  if (machine.node !== null) terminate(state, kernel, machine)
  return waitForExit(state, kernel, command, operation)
}

/** `systemctl stop` returns once the process has ended. */
export function waitForExit(
  state: EtcdState,
  kernel: Kernel,
  command: OperatorCommand,
  { member }: StopOperation,
): CommandOutput | null {
  const { node, startedAt } = machineOf(state, member)
  if (node === null || startedAt > command.at) return NO_OUTPUT
  schedule(kernel, EXIT_POLL_INTERVAL, ScheduledKind.KeepAlive, NOBODY, command.id)
  return null
}

/** A machine of a lost site can be started by someone who is there, or who has reinstalled it without its data. */
function isInHand(state: EtcdState, machine: Member, operator: Client): boolean {
  if (isFenced(state, machine)) return false
  const isOnSite = siteNameOf(state.network, machine.id - 1) === operator.description.site
  return isOnSite || machine.diskChange?.kind === 'wiped' || machine.diskChange?.kind === 'restored'
}

const failure = (text: string, exit: number = ExitCode.Error): CommandOutput => ({ out: [], err: [text], exit })

function machinesNamedBy(state: EtcdState, operation: MachineOperation): readonly string[] {
  if (operation.kind === 'start') return [operation.member, ...foundersOf(state, operation)]
  return operation.kind === 'restore' ? [operation.member, ...operation.flags.initialCluster] : [operation.member]
}

function runCopy(machine: Member, { from, to }: CopyOperation): CommandOutput {
  const { name, folder, data, node } = machine
  if (node !== null)
    return failure(`${name} écrit dans ses données. Arrêtez-le d’abord : ssh ${name} systemctl stop etcd`)
  if (data === null) return failure(`${name} n’a pas de données.`)
  if (folderOf(machine, from) !== folder)
    return failure(`Cette console ne copie que le dossier de ${name} : ${folder}.`)
  // cp puts the copy inside a folder that exists, where etcd ignores it.
  if (!findsData(machine, to)) copyFolder(machine, folderOf(machine, to))
  return NO_OUTPUT
}

/** The hosts of a cluster that this command would create. Any other start accepts an address that leads nowhere. */
function foundersOf(state: EtcdState, { member, dataDir, flags }: StartOperation): string[] {
  const hasData = state.members.some(m => m.name === member && findsData(m, dataDir, flags.forceNewCluster))
  return hasData || flags.state === 'existing' ? [] : (resolveHosts(state, flags) ?? []).map(hostOf)
}

function findsData(machine: Member, dataDir = machine.folder, isForced = false): boolean {
  const folder = folderOf(machine, dataDir)
  return machine.otherFolders.has(folder) || (machine.data !== null && (isForced || folder === machine.folder))
}

const machineOf = (state: EtcdState, name: string) => state.members.find(m => m.name === name) as Member

function runStart(state: EtcdState, kernel: Kernel, { member, dataDir, flags }: StartOperation): CommandOutput {
  const machine = machineOf(state, member)
  const formerFolder = machine.folder
  // A folder that does not exist stands for the copy that one forces.
  const fillsFolder = flags.forceNewCluster && machine.data !== null && !findsData(machine, dataDir)
  if (dataDir) changeFolder(kernel, machine, folderOf(machine, dataDir), flags.forceNewCluster)
  // A number is a `StartFailure` code, which `ENUM_NAMES` turns into its name.
  const outcome = startProcess(state, kernel, machine, withDefaultFlags(state, machine, flags))
  if (outcome !== null && machine.data === null) changeFolder(kernel, machine, formerFolder)
  const output = renderStart(
    typeof outcome === 'number' ? ENUM_NAMES['refused-start'][outcome] : null,
    hexId(machine.id, state.tokens[machine.id]),
  )
  return fillsFolder ? { ...output, filledFolder: true } : output
}

function runRestore(state: EtcdState, kernel: Kernel, operation: RestoreOperation, tool: Tool): CommandOutput {
  const machine = machineOf(state, operation.member)
  const flags = { ...operation.flags, backup: state.files.get(operation.file) ?? -1 }
  const refusal = restore(state, kernel, machine, flags, folderOf(machine, operation.dataDir))
  const output = renderRestore(operation, refusal?.refused ?? null, tool, state.settings.version)
  if (output === null) throw new Error(`invariant etcd/restore-output: no message for ${refusal?.refused}`)
  return output
}
