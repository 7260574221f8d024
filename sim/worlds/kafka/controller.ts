/**
 * Kafka's active controller (QuorumController). It registers brokers, fences those whose session has expired (9 s
 * without a heartbeat), validates ISR changes and elects leaders. Every decision is a record in the metadata log;
 * `draft` is the metadata including uncommitted records.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { changePartition, validateAlterPartition, PERIODIC_ELECTIONS, type ChangeRequest } from './election.ts'
import { Code } from './events.ts'
import {
  applyRecord,
  ElectionSource,
  NO_LEADER,
  type Image,
  type MetadataRecord,
  type Partition,
  type TopicConfig,
} from './image.ts'
import { append } from './quorum.ts'
import {
  ErrorCode,
  type ActiveControllerState,
  type AlterPartition,
  type Controller,
  type KafkaState,
} from './state.ts'
import { send } from './transport.ts'

export function checkSessions(state: KafkaState, kernel: Kernel, controller: Controller): void {
  const active = controller.active as ActiveControllerState
  const expired = active.draft.brokers.flatMap((b, i) =>
    b?.isFenced === false && kernel.now - active.lastHeartbeats[i] > state.settings.sessionTimeout ? [i] : [],
  )
  expired.sort((a, b) => active.lastHeartbeats[a] - active.lastHeartbeats[b])
  for (const broker of expired) {
    const changes = partitionRecords(state, active.draft, p =>
      p.isr.includes(broker) ? { isr: without(p.isr, broker), brokerToFence: broker } : null,
    )
    proposeRecords(state, kernel, controller, [{ kind: 'fence', broker }, ...changes])
  }
}

/**
 * Renews a broker's session. A new incarnation is first registered, and starts fenced. A fenced broker is unfenced once
 * it has caught up with the metadata log (`appliedIndex`), which may give offline partitions a leader.
 */
export function handleHeartbeat(
  state: KafkaState,
  kernel: Kernel,
  controller: Controller,
  broker: number,
  { incarnation, appliedIndex }: { readonly incarnation: number; readonly appliedIndex: number },
): void {
  const { active } = controller
  const registration = active?.draft.brokers[broker]
  if (active === null || registration === undefined || incarnation < registration.incarnation) return
  const sinceHeartbeat = kernel.now - active.lastHeartbeats[broker]
  if (incarnation !== registration.incarnation) {
    // The broker's previous incarnation may still be alive, so its session must expire first.
    if (!registration.isFenced && sinceHeartbeat <= state.settings.sessionTimeout) {
      recordEvent(kernel, Code.RegistrationRefused, controller.index, broker, ErrorCode.DuplicateBrokerRegistration)
      return
    }
    active.lastHeartbeats[broker] = kernel.now
    // After an unclean shutdown the broker may have lost data, so it also leaves the ELR (KIP-966).
    const exclusion = state.settings.eligibleLeaderReplicas ? { crashedBroker: broker } : { brokerToFence: broker }
    const changes = partitionRecords(state, active.draft, p =>
      p.isr.includes(broker) || p.elr.includes(broker) ? { isr: without(p.isr, broker), ...exclusion } : null,
    )
    proposeRecords(state, kernel, controller, [{ kind: 'register', broker, incarnation }, ...changes])
    return
  }
  active.lastHeartbeats[broker] = kernel.now
  if (!registration.isFenced || appliedIndex < controller.metadata.appliedIndex) return
  const unfence: MetadataRecord = { kind: 'unfence', broker }
  const elections = partitionRecords(state, applyRecord(active.draft, unfence), p =>
    p.leader === NO_LEADER ? {} : null,
  )
  proposeRecords(state, kernel, controller, [unfence, ...elections])
}

/** Accepts or rejects a leader's request to change the ISR (AlterPartition, KIP-497). */
export function handleAlterPartition(
  state: KafkaState,
  kernel: Kernel,
  controller: Controller,
  from: number,
  request: AlterPartition,
): void {
  const draft = controller.active?.draft
  const partition = draft?.partitions[request.partition]
  const error =
    draft === undefined || partition === undefined
      ? ErrorCode.NotController
      : validateAlterPartition(draft, partition, from, request)
  if (error !== ErrorCode.None) {
    recordEvent(kernel, Code.AlterRefused, controller.index, request.partition, error)
    send(state, kernel, controller.index, from, {
      kind: 'alter-refused',
      partition: request.partition,
      partitionEpoch: request.partitionEpoch,
      error,
    })
    return
  }
  const isr = request.isr.map(r => r.broker)
  proposeChanges(state, kernel, controller, p => (p === partition ? { isr } : null))
}

/**
 * Applies kafka-configs.sh --alter. Changing min.insync.replicas clears the ELR and the last known leader
 * (ClearElrRecord). Enabling unclean elections takes effect at the next periodic election or when a broker returns.
 */
export function configure(
  state: KafkaState,
  kernel: Kernel,
  controller: Controller,
  topic: number,
  config: TopicConfig,
): void {
  const { draft } = controller.active as ActiveControllerState
  const isMinIsrChanged = draft.topics[topic].minInsyncReplicas !== config.minInsyncReplicas
  const clearElrRecords = draft.partitions.flatMap((p, partitionIndex): MetadataRecord[] => {
    const hasElrState = p?.topic === topic && (p.elr.length > 0 || p.lastKnownLeader !== NO_LEADER)
    if (!isMinIsrChanged || !hasElrState) return []
    const updated = { ...p, elr: [], lastKnownLeader: NO_LEADER, partitionEpoch: p.partitionEpoch + 1 }
    return [{ kind: 'partition', partitionIndex, updated, electedFrom: ElectionSource.Isr }]
  })
  proposeRecords(state, kernel, controller, [{ kind: 'config', topic, config }, ...clearElrRecords])
}

/** Intervals start when the controller becomes active or, in Kafka 3.9, when a matching partition first appears. */
export function runPeriodicElections(state: KafkaState, kernel: Kernel, controller: Controller): void {
  const active = controller.active as ActiveControllerState
  for (const [i, { intervalOf, appliesTo, change, needsUncleanTopic }] of PERIODIC_ELECTIONS.entries()) {
    if (state.settings.version === '3.9' && !active.draft.partitions.some(p => p !== undefined && appliesTo(p)))
      active.electionIntervalStarts[i] = kernel.now
    if (kernel.now - active.electionIntervalStarts[i] < intervalOf(state.settings)) continue
    active.electionIntervalStarts[i] = kernel.now
    proposeChanges(state, kernel, controller, p =>
      appliesTo(p) && (!needsUncleanTopic || active.draft.topics[p.topic].allowsUncleanElection) ? change : null,
    )
  }
}

/** kafka-leader-election.sh --election-type unclean. Returns false if no leader is elected. */
export function electUnclean(state: KafkaState, kernel: Kernel, controller: Controller, partition: Partition): boolean {
  return proposeChanges(state, kernel, controller, p => (p === partition ? { allowUnclean: true } : null))
}

/** What to change in a partition, or null to skip it. By default, it keeps its ISR and follows its topic's setting. */
type RequestFor = (partition: Partition) => Partial<ChangeRequest> | null

function partitionRecords({ settings }: KafkaState, image: Image, requestFor: RequestFor): MetadataRecord[] {
  return image.partitions.flatMap((partition, partitionIndex) => {
    const request = partition && requestFor(partition)
    if (!partition || !request) return []
    const change = changePartition(image, partition, settings.eligibleLeaderReplicas, {
      isr: partition.isr,
      allowUnclean: image.topics[partition.topic].allowsUncleanElection,
      ...request,
    })
    return change === null ? [] : [{ kind: 'partition' as const, partitionIndex, ...change }]
  })
}

/** Returns whether any partition changes. */
function proposeChanges(state: KafkaState, kernel: Kernel, controller: Controller, requestFor: RequestFor): boolean {
  const records = partitionRecords(state, (controller.active as ActiveControllerState).draft, requestFor)
  proposeRecords(state, kernel, controller, records)
  return records.length > 0
}

/** Proposes records and applies them to the draft image before they commit. */
function proposeRecords(state: KafkaState, kernel: Kernel, controller: Controller, records: MetadataRecord[]): void {
  const active = controller.active as ActiveControllerState
  active.draft = records.reduce(applyRecord, active.draft)
  append(state, kernel, controller, records)
}

const without = (brokers: readonly number[], broker: number) => brokers.filter(b => b !== broker)
