/** What a user or a script can do to the simulated etcd cluster: faults, repairs, requests and console commands. */
import { applyTopologyAction, type Topology, type TopologyAction } from '../../topology/actions.ts'
import { isCut, siteNameOf } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { refuse } from '../../kernel/refusals.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import type { Call } from './clients/calls.ts'
import { sendRequest } from './clients/client.ts'
import { startClient, stopClient, interrupt } from './clients/client-process.ts'
import { runLine } from './console/console.ts'
import { restore, rollBackDataDir, startMember, wipeDataDir } from './member/datadir.ts'
import { setElectionTimers, type Nudge } from './election-steering.ts'
import { Code } from './events/index.ts'
import { pauseMember, resumeMember, terminate } from './member/lifecycle.ts'
import { injectMessageFault } from './member/message-faults.ts'
import { ExitCause, machineIdOf, type Client, type EtcdState, type Member } from './state.ts'
import { crash } from './member/exit.ts'
import type { RestoreFlags, StartFlags } from './operator/operation.ts'
import type { MessageAction } from './member/types.ts'

export type EtcdAction =
  | TopologyAction<'member'>
  /** SIGTERM: a leader transfers leadership before it exits. */
  | { readonly type: 'terminate'; readonly member: string }
  /** Sets the duration of a member's disk syncs, µs. */
  | { readonly type: 'slow-disk'; readonly member: string; readonly fsync: number; readonly jitter?: number }
  /** Starts a member with the given flags. */
  | ({ readonly type: 'start'; readonly member: string } & StartFlags)
  /** Changes to the data directory of a stopped member. */
  | { readonly type: 'wipe-disk'; readonly member: string }
  | { readonly type: 'roll-back-disk'; readonly member: string; readonly entries: number }
  | ({ readonly type: 'restore'; readonly member: string } & RestoreFlags)
  /** Sends a request from a client, to `member` or to the first reachable endpoint. */
  | { readonly type: 'ask'; readonly client: string; readonly call: Call; readonly member?: string }
  /** Shorthand for an `ask` with a put. */
  | {
      readonly type: 'write'
      readonly client: string
      readonly key?: string
      readonly value?: string
      readonly member?: string
    }
  /** Stops a client process (such as an API server), or starts it again with empty caches. */
  | { readonly type: 'stop-client' | 'start-client'; readonly client: string }
  /** Runs a command line at a client's console, or presses Ctrl-C there. */
  | { readonly type: 'etcdctl'; readonly client: string; readonly line: string }
  | { readonly type: 'interrupt'; readonly client: string }
  | MessageAction
  | Nudge

export const REQUEST_LIMIT = 100_000
export const TEXT_LIMIT = 40

export function act(state: EtcdState, kernel: Kernel, action: EtcdAction): Refusal | null {
  const hasStoppedJoin = stopPendingJoins(state, action)
  const refusal = dispatch(state, kernel, action)
  // `dispatch` refuses to stop a member that counts as down, but stopping its join was a success.
  return hasStoppedJoin ? null : refusal
}

/** A process that waits to join counts as down, but can still be stopped. Returns whether the action stopped one. */
function stopPendingJoins({ members, network }: EtcdState, action: EtcdAction): boolean {
  const isTarget = ({ id, name }: Member) =>
    action.type === 'lose-site'
      ? siteNameOf(network, id - 1) === action.site
      : (action.type === 'crash' || action.type === 'terminate') && action.member === name
  const stoppedMembers = members.filter(member => member.pendingJoin !== null && isTarget(member))
  for (const member of stoppedMembers) member.pendingJoin = null
  return stoppedMembers.length > 0
}

function dispatch(state: EtcdState, kernel: Kernel, action: EtcdAction): Refusal | null {
  switch (action.type) {
    case 'terminate':
      return withMember(state, action.member, member => terminate(state, kernel, member))
    case 'slow-disk':
      return withMember(state, action.member, member =>
        setDiskLatency(kernel, member, action.fsync, action.jitter ?? 0),
      )
    case 'start':
      return withMember(state, action.member, member => startMember(state, kernel, member, action))
    case 'wipe-disk':
      return withMember(state, action.member, member => wipeDataDir(kernel, member))
    case 'roll-back-disk':
      return withMember(state, action.member, member => rollBackDataDir(state, kernel, member, action.entries))
    case 'restore':
      return withMember(state, action.member, member => restore(state, kernel, member, action))
    case 'ask':
      return sendCall(state, kernel, action.client, action.call, action.member)
    case 'write':
      return sendWrite(state, kernel, action)
    case 'stop-client':
      return withClient(state, action.client, client => stopClient(state, kernel, client))
    case 'start-client':
      return withClient(state, action.client, client => startClient(state, kernel, client))
    case 'etcdctl':
      return withClient(
        state,
        action.client,
        client => checkCanSend(state, client) ?? runLine(state, kernel, client, action.line),
      )
    case 'lose-message':
    case 'double-message':
    case 'delay-message':
      return injectMessageFault(state, kernel, action)
    case 'nudge':
      return setElectionTimers(state, kernel, action)
    case 'interrupt':
      return withClient(state, action.client, client => interrupt(state, kernel, client))
    default:
      return applyTopologyAction(topologyOf(state, kernel), action)
  }
}

/** Connects etcd to the crash, pause and link actions that all simulated systems share. `i` indexes `members`. */
function topologyOf(state: EtcdState, kernel: Kernel): Topology<'member'> {
  const { members, network } = state
  return {
    kernel,
    network,
    machine: 'member',
    codes: Code,
    firstId: 1,
    stop: (i, siteLost) => crash(state, kernel, members[i], siteLost ? ExitCause.SiteLost : ExitCause.Stopped),
    start: i => startMember(state, kernel, members[i]),
    freeze: i => pauseMember(kernel, members[i]),
    thaw: i => resumeMember(state, kernel, members[i]),
    delaysMachines: true,
    recordDelay: ([[from, to]], latency, jitter) =>
      recordEvent(kernel, Code.LinkSet, from + 1, to + 1, latency, jitter),
  }
}

function withMember(state: EtcdState, name: string, apply: (member: Member) => Refusal | null): Refusal | null {
  const member = state.members.find(m => m.name === name)
  return member ? apply(member) : refuse('unknown-member', name)
}

function withClient(state: EtcdState, name: string, apply: (client: Client) => Refusal | null): Refusal | null {
  const client = state.clients.find(c => c.description.name === name)
  return client ? apply(client) : refuse('unknown-client', name)
}

/** Checks the type too, because actions also come from shared URLs and other browser windows. */
function isShortText(value: unknown): boolean {
  return typeof value === 'string' && value.length <= TEXT_LIMIT
}

function sendWrite(state: EtcdState, kernel: Kernel, action: Extract<EtcdAction, { type: 'write' }>): Refusal | null {
  const key = action.key ?? 'x'
  const value = action.value ?? String(state.requests.length + 1)
  if (!isShortText(key) || !isShortText(value) || key.length === 0)
    return refuse('bad-key', typeof key === 'string' ? key : '')
  return sendCall(state, kernel, action.client, { kind: 'put', key, value }, action.member)
}

function checkCanSend({ requests }: EtcdState, client: Client): Refusal | null {
  if (client.stopped) return refuse('client-stopped', client.description.name)
  return requests.length >= REQUEST_LIMIT ? refuse('too-many-requests', client.description.name) : null
}

function sendCall(
  state: EtcdState,
  kernel: Kernel,
  clientName: string,
  call: Call,
  memberName?: string,
): Refusal | null {
  return withClient(state, clientName, client => {
    const refusal = checkCanSend(state, client)
    if (refusal) return refusal
    // A machine id is the member's index plus 1; 0 lets the client pick its first reachable endpoint.
    let machineId = 0
    if (memberName !== undefined) {
      machineId = machineIdOf(state, memberName)
      if (machineId === 0) return refuse('unknown-member', memberName)
      if (kernel.processes[machineId - 1].status === ProcessStatus.Down) return refuse('member-down', memberName)
      if (isCut(state.network, client.endpoint, machineId - 1)) return refuse('out-of-reach', memberName)
    }
    sendRequest(state, kernel, client, call, machineId)
    return null
  })
}

function setDiskLatency(kernel: Kernel, member: Member, fsync: number, jitter: number): Refusal | null {
  member.disk.settings = { fsync, jitter }
  recordEvent(kernel, Code.DiskSet, member.id, fsync, jitter)
  return null
}
