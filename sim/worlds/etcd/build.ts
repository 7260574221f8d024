/** Builds the initial state of an etcd cluster and its clients, and schedules their first events. */
import { createNetwork } from '../../kernel/network.ts'
import { createProcess } from '../../kernel/process.ts'
import { NOBODY } from '../../kernel/queue.ts'
import { streamOf } from '../../kernel/random.ts'
import type { Kernel } from '../../kernel/world.ts'
import { linkSettingsBetween } from '../../topology/description.ts'
import { createAvailability } from './clients/availability.ts'
import { createMember } from './member/create.ts'
import { DEFAULT_CLUSTER_TOKEN, emptySnapshotData, initialSnapshot } from './member/cluster-identity.ts'
import { settingsOf, type EtcdDescription } from './description.ts'
import { machineIdOf, type EtcdState } from './state.ts'
import { rulesOf } from './versions.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

export function build(description: EtcdDescription, kernel: Kernel): EtcdState {
  const settings = settingsOf(description)
  const rules = rulesOf(settings.version)
  const sites = description.sites.map(s => s.name)
  // The network's addresses, clients included. A client's own `endpoints` are the members that it may call.
  const endpoints = [...description.members, ...description.clients].map(e => ({
    name: e.name,
    site: sites.indexOf(e.site),
  }))
  const { random } = kernel
  // Ids start at 1, so the tables indexed by id have an unused first item. A machine's first raft id is its machine id.
  const tokens = ['', ...description.members.map(member => member.token ?? DEFAULT_CLUSTER_TOKEN)]
  const initialMembers = description.members.flatMap((member, i) =>
    member.spare ? [] : [{ raftId: i + 1, machineId: i + 1, started: true, learner: false }],
  )
  const origin = initialSnapshot(initialMembers, emptySnapshotData())
  // One cluster per distinct token, so that a member with a wrong token is rejected by the others.
  const clusters = [...new Set(tokens.slice(1))].map((token, i) => ({
    token,
    // `key` stands for etcd's cluster id. `dataSource` would name a restored backup.
    key: token,
    dataSource: '',
    // Each bootstrap or restore starts a new history of the log, a lineage, from the snapshot `origin`.
    lineage: i + 1,
    origin,
  }))
  const state: EtcdState = {
    settings,
    drawLogs: description.drawLogs === true,
    rules,
    clusters,
    tokens,
    members: [],
    clients: [],
    requests: [],
    watchers: [],
    backups: [],
    fencedSites: [],
    commands: [],
    runningCommandIds: [],
    files: new Map(),
    network: createNetwork(random, sites, endpoints, (siteA, siteB) =>
      linkSettingsBetween(description.links, sites[siteA], sites[siteB]),
    ),
    machineIds: [0, ...description.members.map((_, i) => i + 1)],
    usedRaftIds: [true, ...description.members.map(member => !member.spare)],
    publishedAt: new Map(),
    waitingFaults: { actions: [], nextSeqToSearch: 0 },
    deliveredMessageCount: 0,
    lineageCount: clusters.length,
    availability: createAvailability(),
    hasChanged: true,
  }
  for (const [i, member] of description.members.entries()) {
    kernel.processes.push(createProcess())
    if (!member.spare && member.startAt !== null) schedule(kernel, member.startAt ?? 0, ScheduledKind.Start, NOBODY, i)
    state.members.push(createMember(state, kernel, member, i + 1))
  }
  for (const [i, c] of description.clients.entries()) {
    if (c.every !== undefined) schedule(kernel, c.from ?? 0, ScheduledKind.BackgroundWrite, NOBODY, i)
    state.clients.push({
      index: i,
      endpoint: state.members.length + i,
      description: c,
      retryRandom: streamOf(random, `${c.name}/retry`),
      machineIds: c.endpoints.map(name => machineIdOf(state, name)),
      pendingRequestIds: [],
      timeoutScheduled: false,
      backgroundWriteCount: 0,
      stopped: false,
      stoppedAt: -1,
      restarted: false,
      cachedRanges: [],
    })
  }
  return state
}
