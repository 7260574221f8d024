/** What a user or a script can do to the simulated etcd cluster: faults, repairs, requests and console commands. */
import * as v from 'valibot'
import { topologyActions, type Topology } from '../../topology/actions.ts'
import { nameSchema } from '../../topology/description.ts'
import { createActionMethods, defineActions, type ActionOf } from '../../kernel/action-table.ts'
import { isCut, siteNameOf } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { refuse } from '../../kernel/refusals.ts'
import { fields, integer, list, micros, optionalBoolean, text } from '../../kernel/schema.ts'
import { BLOCK, FAILURE, REPAIR, RESTART, slowDownWords, STOP } from '../../kernel/search-words.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { callSchema, nonNegativeInteger, TEXT_LIMIT } from './clients/call-schema.ts'
import { isAdministration, type Call } from './clients/calls.ts'
import { REQUEST_LIMIT, sendRequest } from './clients/client.ts'
import { startClient, stopClient, interrupt } from './clients/client-process.ts'
import { LINE_LIMIT, runLine } from './console/console.ts'
import { hasAdministration } from './console/administration.ts'
import { DEFAULT_DISK, LIMITS } from './description.ts'
import { restore, rollBackDataDir, startMember, wipeDataDir } from './member/datadir.ts'
import { setElectionTimers } from './election-steering.ts'
import { Code } from './events/index.ts'
import { pauseMember, resumeMember, terminate } from './member/lifecycle.ts'
import { isReplaced, mustStayOff, mustStayUnplugged } from './forbidden.ts'
import { unfence } from './member/fencing.ts'
import { injectMessageFault, MESSAGES } from './member/message-faults.ts'
import { ExitCause, machineIdOf, type Client, type EtcdState, type Member } from './state.ts'
import { crash } from './member/exit.ts'

const requestFields = { client: nameSchema, member: v.optional(nameSchema) }
const messageSelectorFields = {
  from: nameSchema,
  to: v.optional(nameSchema),
  message: v.optional(v.picklist(MESSAGES, 'doit être le type d’un message')),
  nth: v.optional(integer(1, 1_000)),
}

const sharedActions = topologyActions('member', topologyOf)

/** The shared actions, with what the talk forbids in etcd. */
const guardedActions = defineActions<EtcdState, keyof typeof sharedActions | 'terminate'>()({
  // A former cluster is switched off for good instead.
  'lose-site': { ...sharedActions['lose-site'], asRepair: undefined },
  'restore-site': {
    ...sharedActions['restore-site'],
    asRepair: ({ site }, state) => ({ undoes: ['lose-site'], isForbidden: mustStayOff(state, site) }),
  },
  'restart': {
    ...sharedActions.restart,
    asRepair: ({ member }, state) => ({ undoes: ['crash', 'terminate'], isForbidden: mustStayOff(state, member) }),
  },
  'resume': {
    ...sharedActions.resume,
    asRepair: ({ member }, state) => ({ undoes: ['pause'], isForbidden: mustStayOff(state, member) }),
  },
  'rejoin': {
    ...sharedActions.rejoin,
    asRepair: ({ member }, state) => ({ undoes: ['isolate'], isForbidden: mustStayUnplugged(state, member) }),
  },
  'heal': {
    ...sharedActions.heal,
    asRepair: ({ from, to }, state) => ({
      undoes: ['cut'],
      isForbidden: mustStayUnplugged(state, from) || mustStayUnplugged(state, to),
    }),
  },
})

const etcdActions = defineActions<EtcdState>()({
  'fence-site': {
    fields: { site: nameSchema },
    kind: 'intervention',
    asRepair: ({ site }, state) => ({ endsSplit: true, isForbidden: !isReplaced(state, site) }),
    description: 'Éteint un site pour de bon et coupe ses liens, pour repartir sans lui.',
    searchWords: [...STOP, 'fenc'],
    apply: (state, kernel, { site }) => fenceSite(state, kernel, site),
  },
  'terminate': {
    fields: { member: nameSchema },
    subject: ['member'],
    kind: 'fault',
    description: 'Envoie SIGTERM : un leader passe la main avant de s’arrêter.',
    searchWords: STOP,
    apply: (state, kernel, action) => withMember(state, action.member, member => terminate(state, kernel, member)),
  },
  'lose-message': {
    fields: messageSelectorFields,
    kind: 'fault',
    description: 'Perd un message.',
    searchWords: ['message', ...STOP, ...BLOCK],
    apply: injectMessageFault,
  },
  'double-message': {
    fields: messageSelectorFields,
    kind: 'fault',
    description: 'Livre un message deux fois.',
    searchWords: ['message', 'dupliqu', 'duplic', 'copi'],
    apply: injectMessageFault,
  },
  'delay-message': {
    fields: { ...messageSelectorFields, by: micros() },
    kind: 'fault',
    description: 'Retarde un message.',
    searchWords: ['message'],
    apply: injectMessageFault,
  },
  'slow-disk': {
    fields: { member: nameSchema, fsync: micros(), jitter: v.optional(micros()) },
    subject: ['member'],
    kind: ({ fsync, jitter = 0 }, state) => (fsync + jitter > longestNormalFsync(state) ? 'fault' : 'repair'),
    asRepair: { undoes: ['slow-disk'], isTuning: true },
    description: 'Change la durée des fsync d’un membre.',
    searchWords: slowDownWords,
    apply: (state, kernel, action) =>
      withMember(state, action.member, member => setDiskLatency(kernel, member, action.fsync, action.jitter ?? 0)),
  },
  'start': {
    fields: {
      member: nameSchema,
      state: v.optional(v.picklist(['new', 'existing'], 'doit être « new » ou « existing »')),
      forceNewCluster: optionalBoolean,
      initialCluster: v.optional(list(text(TEXT_LIMIT), 1, LIMITS.members)),
    },
    kind: ({ forceNewCluster }) => (forceNewCluster ? 'intervention' : 'repair'),
    // Forcing a new cluster needs precautions that one tap cannot take.
    asRepair: ({ member, forceNewCluster }, state) => ({ isForbidden: forceNewCluster || mustStayOff(state, member) }),
    description: 'Démarre un membre avec ces options.',
    searchWords: kind => (kind === 'repair' ? RESTART : []),
    apply: (state, kernel, action) =>
      withMember(state, action.member, member => startMember(state, kernel, member, action)),
  },
  'wipe-disk': {
    fields: { member: nameSchema },
    kind: 'fault',
    description: 'Efface les données d’un membre arrêté.',
    apply: (state, kernel, action) => withMember(state, action.member, member => wipeDataDir(kernel, member)),
  },
  'roll-back-disk': {
    fields: { member: nameSchema, entries: integer(0, LIMITS.entries) },
    kind: 'fault',
    description: 'Fait reculer le journal d’un membre arrêté.',
    apply: (state, kernel, action) =>
      withMember(state, action.member, member => rollBackDataDir(state, kernel, member, action.entries)),
  },
  'restore': {
    fields: {
      member: nameSchema,
      backup: integer(0, 1_000),
      initialCluster: list(nameSchema, 1, LIMITS.members),
      token: v.optional(text(40)),
      bumpRevision: v.optional(nonNegativeInteger),
      markCompacted: optionalBoolean,
    },
    kind: 'intervention',
    description: 'Restaure une sauvegarde sur un membre arrêté.',
    apply: (state, kernel, action) =>
      withMember(state, action.member, member => restore(state, kernel, member, action)),
  },
  // Shorthand for an `ask` with a put.
  'write': {
    fields: { ...requestFields, key: v.optional(text(TEXT_LIMIT)), value: v.optional(text(TEXT_LIMIT, 0)) },
    kind: 'client',
    description: 'Un client écrit une clé.',
    apply: sendWrite,
  },
  // Goes to `member`, or else to the client's first reachable endpoint.
  'ask': {
    fields: { ...requestFields, call: callSchema },
    kind: ({ call }) => (isAdministration(call) ? 'intervention' : 'client'),
    description: 'Un client envoie une requête de l’API ; `etcdctl` est plus court à écrire.',
    apply: (state, kernel, { client, call, member }) => sendCall(state, kernel, client, call, member),
  },
  // `line` is raw console input, possibly several lines.
  'etcdctl': {
    fields: { client: nameSchema, line: text(LINE_LIMIT, 1, /^[^\ud800-\udfff]*$/u) },
    kind: ({ line }, { settings }) => (hasAdministration(line, settings.version) ? 'intervention' : 'client'),
    description: 'Tape une commande dans la console d’un client.',
    apply: (state, kernel, action) =>
      withClient(
        state,
        action.client,
        client => checkCanSend(state, client) ?? runLine(state, kernel, client, action.line),
      ),
  },
  'interrupt': {
    fields: { client: nameSchema },
    kind: 'client',
    description: 'Y tape Ctrl-C.',
    apply: (state, kernel, action) => withClient(state, action.client, client => interrupt(state, kernel, client)),
  },
  'stop-client': {
    fields: { client: nameSchema },
    kind: 'client',
    description: 'Arrête un client, comme un API server.',
    searchWords: [...STOP, ...FAILURE],
    apply: (state, kernel, action) => withClient(state, action.client, client => stopClient(state, kernel, client)),
  },
  'start-client': {
    fields: { client: nameSchema },
    kind: 'client',
    description: 'Le relance, caches vides.',
    searchWords: [...RESTART, ...REPAIR],
    apply: (state, kernel, action) => withClient(state, action.client, client => startClient(state, kernel, client)),
  },
  'nudge': {
    fields: {
      timers: list(fields({ member: nameSchema, ticks: integer(1, 10_000), later: micros() }), 1, LIMITS.members),
    },
    kind: 'steering',
    description: 'Fixe des délais d’élection, pour choisir le prochain candidat.',
    apply: setElectionTimers,
  },
})

const ACTIONS = { ...sharedActions, ...guardedActions, ...etcdActions }

export type EtcdAction = ActionOf<typeof ACTIONS>
export const { actionSchemas, actionMethods } = createActionMethods(ACTIONS)
export const { validateAction } = actionMethods

export function act(state: EtcdState, kernel: Kernel, action: EtcdAction): Refusal | null {
  const hasStoppedJoin = stopPendingJoins(state, action)
  const refusal = actionMethods.act(state, kernel, action)
  if (refusal === null && action.type === 'heal') for (const end of [action.from, action.to]) unfence(state, end)
  // The table refuses to stop a member that counts as down, but stopping its join was a success.
  return hasStoppedJoin ? null : refusal
}

function fenceSite(state: EtcdState, kernel: Kernel, site: string): Refusal | null {
  const { sites } = state.network
  if (!sites.includes(site)) return refuse('unknown-site', site)
  if (state.fencedSites.includes(site)) return refuse('site-already-lost', site)
  // Each is refused, and changes nothing, if a failure has already done it.
  act(state, kernel, { type: 'lose-site', site })
  for (const to of sites) act(state, kernel, { type: 'cut', from: site, to })
  state.fencedSites = [...state.fencedSites, site]
  return null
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

/** Connects etcd to the crash, pause and link actions that all simulated systems share. `i` indexes `members`. */
function topologyOf(state: EtcdState, kernel: Kernel): Topology {
  const { members, network } = state
  return {
    kernel,
    network,
    codes: Code,
    firstId: 1,
    stop: (i, siteLost) => crash(state, kernel, members[i], siteLost ? ExitCause.SiteLost : ExitCause.Stopped),
    start(i) {
      // A machine without data may fail to join, and its site is back on all the same.
      if (members[i].data === null && members[i].exit === ExitCause.SiteLost) members[i].exit = ExitCause.None
      return startMember(state, kernel, members[i])
    },
    cutSitePower(site) {
      const siteMembers = members.filter(({ id }) => network.endpoints[id - 1].site === site)
      if (siteMembers.some(({ exit }) => exit === ExitCause.SiteLost)) return false
      const stopped = siteMembers.filter(({ exit }) => exit === ExitCause.Stopped)
      // Another cause of exit, such as a panic, is only replaced if nothing else would show that the site is off.
      for (const member of stopped.length > 0 ? stopped : siteMembers) member.exit = ExitCause.SiteLost
      return true
    },
    setClientsStopped(site, stopped) {
      const clients = state.clients.filter(c => network.endpoints[c.endpoint].site === site && c.stopped !== stopped)
      for (const client of clients) (stopped ? stopClient : startClient)(state, kernel, client)
      return clients.length > 0
    },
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

function sendWrite(
  state: EtcdState,
  kernel: Kernel,
  action: { client: string; key?: string; value?: string; member?: string },
): Refusal | null {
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

/** The scenario's disks and the default ones both count as normal, µs. */
const longestNormalFsync = ({ settings }: EtcdState) =>
  Math.max(...[settings, DEFAULT_DISK].map(({ fsync, fsyncJitter }) => fsync + fsyncJitter))

function setDiskLatency(kernel: Kernel, member: Member, fsync: number, jitter: number): Refusal | null {
  member.disk.settings = { fsync, jitter }
  recordEvent(kernel, Code.DiskSet, member.id, fsync, jitter)
  return null
}
