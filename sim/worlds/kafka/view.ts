/** Builds what the UI draws of the simulated Kafka clusters at one instant, with names instead of numeric ids. */
import type { Micros } from '../../kernel/time.ts'
import { linkViews, statusOf, type LinkView as TopologyLink } from '../../topology/view.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import type { Kernel } from '../../kernel/world.ts'
import { majorityOf, Role } from '../../raft/index.ts'
import { siteNameOf } from '../../kernel/network.ts'
import { isStopped } from './connection.ts'
import { isUnfenced, minIsrOf, type Image, type Partition } from './image.ts'
import { maximalIsr, partitionAt } from './isr.ts'
import { countOnLeaderSiteOnly, deliveryStatusOf, leaderOf, lossView, type DeliveryStatus } from './losses.ts'
import {
  ERROR_NAMES,
  ACKS_ALL,
  ErrorCode,
  isClient,
  replicaOf,
  type Broker,
  type Client,
  type Envelope,
  type KafkaState,
  type Machine,
  type Message,
  type Replica,
} from './state.ts'
import { isLostInTransfer, isInterrupted, isTraced, messageIdOf } from './transport.ts'
import { activeControllerOf, newestImage } from './metadata.ts'
import { ScheduledKind, pendingEntries } from './scheduled.ts'
import { countVotes, voteMessageViews, type VoteMessageView } from './vote-view.ts'

export type Status = 'up' | 'down' | 'paused' | 'destroyed'

interface MachineView {
  readonly name: string
  readonly site: string
  readonly cluster: string
  readonly status: Status
  /** Its whole site is off or destroyed. */
  readonly isPoweredOff: boolean
}

export interface ControllerView extends MachineView {
  readonly role: 'active' | 'candidate' | 'follower'
  readonly term: number
  /** The votes that it has received, from its candidacy until it is active. Otherwise 0. */
  readonly votes: number
}

interface LogRecordView {
  /** Number of the message, from 1. */
  readonly number: number
  readonly epoch: number
  /** Below this replica's high watermark. */
  readonly committed: boolean
}

export interface ReplicaView {
  readonly partition: string
  readonly role: 'leader' | 'follower' | 'idle'
  readonly epoch: number
  /** Log end offset. */
  readonly end: number
  readonly highWatermark: number
  /** In sync, out of sync but eligible as leader (KIP-966), or neither. */
  readonly standing: 'isr' | 'elr' | 'out'
  /** Time since the replica was last caught up, µs. 0 if it is caught up or there is no leader. */
  readonly lag: Micros
  /** The last `MAX_LOG_RECORDS` records of the log. */
  readonly cells: readonly LogRecordView[]
  /** The numbers of the last records that it held when its disk was destroyed. */
  readonly destroyedRecords: readonly number[]
}

export interface BrokerView extends MachineView {
  readonly rack: string
  readonly fenced: boolean
  /** It has restarted, and the controller still takes its previous process for alive. */
  readonly hasStaleRegistration: boolean
  /** When it last stopped, µs. */
  readonly stoppedAt: Micros
  readonly replicas: readonly ReplicaView[]
}

export interface PartitionView {
  readonly name: string
  readonly topic: string
  readonly cluster: string
  /** Leader according to the metadata, or ''. */
  readonly leader: string
  /** Without a `leader`, a running broker that has not learnt of its removal and may still confirm. Otherwise ''. */
  readonly fencedLeader: string
  /** False when the designated leader is not actually serving the partition. */
  readonly led: boolean
  readonly epoch: number
  readonly isr: readonly string[]
  /** The ISR that the leader waits for. It differs while the leader has not heard from the controllers. */
  readonly awaitedIsr: readonly string[]
  readonly elr: readonly string[]
  /** Replication factor. */
  readonly replicas: number
  readonly minInsync: number
  /** An operator has changed min.insync.replicas. */
  readonly isMinInsyncChanged: boolean
  /** unclean.leader.election.enable. */
  readonly unclean: boolean
  /** The leader comes from a manually forced unclean election. */
  readonly forced: boolean
  /** Number of acknowledged messages lost. */
  readonly lost: number
  /** The numbers of the last few acknowledged messages that are lost. */
  readonly lastLost: readonly number[]
  /** Of the `lost` messages, those that no disk holds any more. */
  readonly erased: number
  /** Acknowledged messages that no broker outside the leader's site has received. */
  readonly onLeaderSiteOnly: number
}

interface SentMessageView {
  readonly number: number
  readonly partition: string
  readonly fate: DeliveryStatus
  /** Kafka's name of the last error, or ''. */
  readonly error: string
  readonly sentAt: Micros
  readonly endedAt: Micros
  /** The broker whose answer is awaited, or ''. */
  readonly sentTo: string
}

export interface ClientView {
  readonly name: string
  readonly site: string
  readonly kind: Client['kind']
  /** Its site is lost. */
  readonly isStopped: boolean
  readonly acks: '0' | '1' | 'all'
  /** False with retries=0. */
  readonly canRetry: boolean
  /** The last `MAX_CLIENT_MESSAGES` messages produced. */
  readonly sent: readonly SentMessageView[]
  readonly counts: Readonly<Record<DeliveryStatus, number>>
  /** The last `MAX_CLIENT_MESSAGES` messages consumed. */
  readonly read: readonly number[]
  readonly readCount: number
  /** Current fetch error, or ''. */
  readonly error: string
}

export interface MessageView {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly kind: 'produce' | 'ack' | 'error' | 'copy' | 'read' | 'control'
  readonly label: string
  readonly sentAt: Micros
  readonly arrivesAt: Micros
  /** The message will be lost before delivery. */
  readonly doomed: boolean
}

export interface LinkView extends TopologyLink {
  /** Current and initial bandwidth, in bytes per second. */
  readonly bandwidth: number
  readonly normalBandwidth: number
}

interface QuorumView {
  readonly cluster: string
  /** Numbers of controllers: in all, for a majority, and running. */
  readonly voters: number
  readonly needed: number
  readonly up: number
  /** Name of the active controller, or ''. */
  readonly active: string
}

export interface KafkaView {
  readonly sites: readonly string[]
  readonly quorums: readonly QuorumView[]
  readonly controllers: readonly ControllerView[]
  readonly brokers: readonly BrokerView[]
  readonly partitions: readonly PartitionView[]
  readonly clients: readonly ClientView[]
  readonly messages: readonly MessageView[]
  readonly voteMessages: readonly VoteMessageView[]
  readonly links: readonly LinkView[]
}

const MAX_LOG_RECORDS = 10
const MAX_CLIENT_MESSAGES = 20

export function view(state: KafkaState, kernel: Kernel): KafkaView {
  return {
    sites: state.network.sites,
    quorums: state.clusters.map(({ name }, cluster) => quorumView(state, kernel, cluster, name)),
    controllers: state.controllers.map(c => ({
      ...machineView(state, kernel, c),
      role:
        c.active !== null
          ? 'active'
          : c.metadata.node?.role === Role.Candidate || c.metadata.node?.role === Role.PreCandidate
            ? 'candidate'
            : 'follower',
      term: c.metadata.node?.term ?? c.metadata.hardState.term,
      votes: countVotes(state, c),
    })),
    brokers: state.brokers.map(b => brokerView(state, kernel, b)),
    partitions: state.partitions.map((_, number) => partitionView(state, kernel, number)),
    clients: state.clients.map(c => clientView(state, kernel, c)),
    messages: messageViews(state, kernel),
    voteMessages: voteMessageViews(state, kernel),
    links: linkViews(state.network).map(link => withBandwidth(state, link)),
  }
}

function machineView(state: KafkaState, kernel: Kernel, { index, name, cluster, isDestroyed }: Machine) {
  return {
    name,
    site: siteNameOf(state.network, index),
    cluster: state.clusters[cluster].name,
    status: isDestroyed ? ('destroyed' as const) : statusOf(kernel, index),
    isPoweredOff: state.isSiteLost[state.network.endpoints[index].site],
  }
}

function quorumView(state: KafkaState, kernel: Kernel, cluster: number, name: string): QuorumView {
  const voters = state.controllers.filter(c => c.cluster === cluster)
  const up = voters.filter(c => kernel.processes[c.index].status === ProcessStatus.Up).length
  return {
    cluster: name,
    voters: voters.length,
    needed: majorityOf(voters.length),
    up,
    active: activeControllerOf(state, kernel, cluster)?.name ?? '',
  }
}

/** Uses the latest metadata rather than the broker's own copy, because the next election depends on it. */
function brokerView(state: KafkaState, kernel: Kernel, broker: Broker): BrokerView {
  const image = newestImage(state, broker.cluster)
  const machine = machineView(state, kernel, broker)
  const fenced = !isUnfenced(image, broker.index)
  const hasRestarted = image.brokers[broker.index]?.incarnation !== kernel.processes[broker.index].incarnation
  return {
    ...machine,
    rack: broker.rack,
    stoppedAt: broker.stoppedAt,
    fenced,
    hasStaleRegistration: machine.status === 'up' && !fenced && hasRestarted,
    replicas: broker.replicas.map(r =>
      replicaView(state, kernel, broker, r, image.partitions[r.partition] as Partition),
    ),
  }
}

function replicaView(
  state: KafkaState,
  kernel: Kernel,
  { index }: Broker,
  replica: Replica,
  { isr, elr }: Partition,
): ReplicaView {
  const { partition, records, highWatermark, leaderEpoch } = replica
  const leader = leaderOf(state, kernel, partition)?.replica
  const follower = leader?.leaderState?.followers.find(f => f.broker === index)
  const firstOffset = Math.max(0, records.length - MAX_LOG_RECORDS)
  return {
    partition: state.partitions[partition].name,
    epoch: leaderEpoch,
    end: records.length,
    highWatermark,
    role: replica.leaderState !== null ? 'leader' : replica.fetcherState !== null ? 'follower' : 'idle',
    standing: isr.includes(index) ? 'isr' : elr.includes(index) ? 'elr' : 'out',
    lag:
      follower && follower.logEndOffset !== leader?.records.length && follower.caughtUpAt > 0
        ? kernel.now - follower.caughtUpAt
        : 0,
    cells: records
      .slice(firstOffset)
      .map((r, i) => ({ number: r.messageId + 1, epoch: r.epoch, committed: firstOffset + i < highWatermark })),
    destroyedRecords: replica.destroyedMessageIds.slice(-MAX_CLIENT_MESSAGES).map(id => id + 1),
  }
}

function partitionView(state: KafkaState, kernel: Kernel, partitionIndex: number): PartitionView {
  const { cluster, topic, name } = state.partitions[partitionIndex]
  const image = newestImage(state, cluster)
  const partition = image.partitions[partitionIndex] as Partition
  const nameOf = (b: number) => state.network.endpoints[b].name
  const leader = leaderOf(state, kernel, partitionIndex)
  const isLeading = (b: Broker) => statusOf(kernel, b.index) === 'up' && replicaOf(b, partitionIndex)?.leaderState
  const known = leader && maximalIsr(partitionAt(leader.broker, leader.replica), leader.replica.leaderState!)
  return {
    name,
    topic: state.topics[topic].name,
    cluster: state.clusters[cluster].name,
    leader: partition.leader < 0 ? '' : nameOf(partition.leader),
    fencedLeader: (partition.leader < 0 && state.brokers.find(isLeading)?.name) || '',
    led: leader !== null,
    epoch: partition.leaderEpoch,
    isr: partition.isr.map(nameOf),
    awaitedIsr: (known ?? partition.isr).map(nameOf),
    elr: partition.elr.map(nameOf),
    replicas: partition.replicas.length,
    minInsync: minIsrOf(image, partition),
    isMinInsyncChanged:
      minIsrOf(image, partition) !== minIsrOf(state.clusters[cluster].initialSnapshot.data as Image, partition),
    unclean: image.topics[partition.topic].allowsUncleanElection,
    forced: state.forcedElectionEpochs[partitionIndex] === partition.leaderEpoch,
    ...lossView(state, kernel, partitionIndex),
    onLeaderSiteOnly: countOnLeaderSiteOnly(state, partitionIndex, partition.leader),
  }
}

function clientView(state: KafkaState, kernel: Kernel, client: Client): ClientView {
  const counts: Record<DeliveryStatus, number> = {
    'waiting': 0,
    'refused': 0,
    'unknown': 0,
    'acknowledged': 0,
    'copied': 0,
    'out-of-reach': 0,
    'lost': 0,
  }
  const produced = state.messages.filter(m => m.client === client.index)
  for (const message of produced) counts[deliveryStatusOf(state, kernel, message)]++
  const read = client.positions.flatMap(p => p.readMessageIds)
  return {
    name: client.name,
    site: siteNameOf(state.network, client.endpoint),
    kind: client.kind,
    isStopped: isStopped(state, client),
    acks: client.acks === ACKS_ALL ? 'all' : client.acks === 1 ? '1' : '0',
    canRetry: client.canRetry,
    sent: produced.slice(-MAX_CLIENT_MESSAGES).map(m => sentMessageView(state, kernel, m)),
    counts,
    read: read.slice(-MAX_CLIENT_MESSAGES).map(id => id + 1),
    readCount: read.length,
    error: errorName(client.positions.find(p => p.error !== ErrorCode.None)?.error ?? ErrorCode.None),
  }
}

const errorName = (error: ErrorCode) => (error === ErrorCode.None ? '' : ERROR_NAMES[error])

function sentMessageView(state: KafkaState, kernel: Kernel, message: Message): SentMessageView {
  return {
    number: message.id + 1,
    partition: state.partitions[message.partition].name,
    fate: deliveryStatusOf(state, kernel, message),
    error: errorName(message.error),
    sentAt: message.sentAt,
    endedAt: message.endedAt,
    sentTo: state.network.endpoints[message.sentTo]?.name ?? '',
  }
}

function messageViews(state: KafkaState, kernel: Kernel): MessageView[] {
  const views: MessageView[] = []
  for (const scheduled of pendingEntries(kernel.queue)) {
    if (scheduled.kind !== ScheduledKind.Message) continue
    const envelope = scheduled.body
    const { from, to, body, sentAt } = envelope
    // A transfer disappears when its sender stops.
    if (!isTraced(body) || isInterrupted(state, envelope)) continue
    const number = messageIdOf(body)
    views.push({
      id: scheduled.seq,
      from: state.network.endpoints[from].name,
      to: state.network.endpoints[to].name,
      kind: kindOf(state, envelope),
      label:
        body.kind === 'produced' && body.error !== ErrorCode.None
          ? ERROR_NAMES[body.error]
          : number < 0
            ? ''
            : `${number + 1}`,
      sentAt,
      arrivesAt: scheduled.at,
      doomed:
        isLostInTransfer(state, envelope) ||
        (!isClient(state, to) && kernel.processes[to].status === ProcessStatus.Down),
    })
  }
  return views
}

function kindOf(state: KafkaState, { to, body }: Envelope): MessageView['kind'] {
  if (body.kind === 'produce') return 'produce'
  if (body.kind === 'produced') return body.error === ErrorCode.None ? 'ack' : 'error'
  return body.kind !== 'fetched' ? 'control' : isClient(state, to) ? 'read' : 'copy'
}

function withBandwidth({ network: { sites }, bandwidth, initialBandwidth }: KafkaState, link: TopologyLink): LinkView {
  const linkIndex = sites.indexOf(link.from) * sites.length + sites.indexOf(link.to)
  return { ...link, bandwidth: bandwidth[linkIndex], normalBandwidth: initialBandwidth[linkIndex] }
}
