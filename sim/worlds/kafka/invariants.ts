/**
 * Safety invariants of the Kafka simulation, checked after every event. They are Kafka's documented guarantees
 * (design.html, KIP-101, KIP-497, KIP-966), verified on the logs rather than on the protocol steps.
 */
import { followEvents } from '../../kernel/event-reader.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import type { Invariant, Kernel } from '../../kernel/world.ts'
import { Code, EVENTS } from './events.ts'
import { minIsrOf, type Partition } from './image.ts'
import { deliveryStatusOf, hasMessage } from './losses.ts'
import {
  ACKS_ALL,
  brokerOf,
  Outcome,
  replicaOf,
  type Broker,
  type KafkaState,
  type Machine,
  type Message,
  type Replica,
} from './state.ts'
import { newestImage } from './metadata.ts'
import { isrCheckPeriod } from './alter-partition.ts'

/**
 * Describes a violation, or returns null. Most durability checks skip a partition once it has had an election that may
 * lose data (counted in `state.lossyElectionCounts`).
 */
type Check = (state: KafkaState, kernel: Kernel) => string | null

function checkEachReplica(
  state: KafkaState,
  examine: (broker: Broker, replica: Replica) => string | null,
): string | null {
  for (const broker of state.brokers) {
    for (const replica of broker.replicas) {
      const violation = examine(broker, replica)
      if (violation !== null) return violation
    }
  }
  return null
}

const nameOf = (state: KafkaState, partition: number) => state.partitions[partition].name
function survivingReplicas(state: KafkaState, partition: number): readonly Replica[] {
  return state.brokers.filter(b => !b.isDestroyed).flatMap(b => b.replicas.filter(r => r.partition === partition))
}
const countDamagedReplicas = (state: KafkaState, partition: number) =>
  state.brokers.filter(b => replicaOf(b, partition)?.hasLostRecords).length

/** At most one broker leads a partition in an epoch. */
function oneLeader(): Check {
  const leaders = new Map<string, number>()
  return state =>
    checkEachReplica(state, (broker, { partition, leaderState, leaderEpoch }) => {
      if (leaderState === null) return null
      const key = `${partition}/${leaderEpoch}`
      const firstLeader = leaders.get(key)
      leaders.set(key, firstLeader ?? broker.index)
      return firstLeader === undefined || firstLeader === broker.index
        ? null
        : `two leaders of ${nameOf(state, partition)} in epoch ${leaderEpoch}`
    })
}

interface AcknowledgedMessage {
  readonly id: number
  readonly partition: number
  readonly minCopies: number
}

/**
 * Tracks the min.insync.replicas that the leader knew when it committed each message. It can lag behind the
 * controller's value.
 */
function trackMinIsr() {
  const minIsrByMessage = new Map<number, number>()
  const readAdvances = followEvents(EVENTS['high-watermark'], Code.HighWatermark)
  return (state: KafkaState, kernel: Kernel) => {
    for (const { broker: index, partition, before, to } of readAdvances(kernel)) {
      const broker = brokerOf(state, index)
      const minCopies = minIsrOf(broker.metadata.image, broker.metadata.image.partitions[partition] as Partition)
      for (const { messageId } of replicaOf(broker, partition)?.records.slice(before, to) ?? [])
        minIsrByMessage.set(messageId, minCopies)
    }
    return minIsrByMessage
  }
}

function trackAcknowledged() {
  let nextMessageId = 0
  let pendingMessages: Message[] = []
  const acknowledged: AcknowledgedMessage[] = []
  const readMinIsr = trackMinIsr()
  return (state: KafkaState, kernel: Kernel): readonly AcknowledgedMessage[] => {
    const minIsrByMessage = readMinIsr(state, kernel)
    for (; nextMessageId < state.messages.length; nextMessageId++)
      if (state.messages[nextMessageId].acks === ACKS_ALL) pendingMessages.push(state.messages[nextMessageId])
    const ended = pendingMessages.filter(m => m.outcome !== Outcome.Waiting)
    if (ended.length === 0) return acknowledged
    pendingMessages = pendingMessages.filter(m => m.outcome === Outcome.Waiting)
    for (const { id, partition, outcome } of ended)
      if (outcome === Outcome.Acknowledged)
        acknowledged.push({ id, partition, minCopies: minIsrByMessage.get(id) ?? 1 })
    return acknowledged
  }
}

/** A message acknowledged with acks=all is on at least min.insync.replicas disks, counting those that lost records. */
function enoughCopies(): Check {
  const readAcknowledged = trackAcknowledged()
  let checkedCount = 0
  return (state, kernel) => {
    const acknowledged = readAcknowledged(state, kernel)
    for (; checkedCount < acknowledged.length; checkedCount++) {
      const { id, partition, minCopies } = acknowledged[checkedCount]
      if (state.lossyElectionCounts[partition] > 0) continue
      const copies = survivingReplicas(state, partition).filter(r => hasMessage(r, id)).length
      if (copies + countDamagedReplicas(state, partition) < minCopies)
        return `message ${id} is acknowledged with ${copies} copies, ${minCopies} were asked for`
    }
    return null
  }
}

/** No acknowledged message is lost while fewer than min.insync.replicas replicas have lost records. */
function nothingLost(): Check {
  const readAcknowledged = trackAcknowledged()
  const lengths = new Map<Replica, number>()
  let checkedCount = 0
  return (state, kernel) => {
    const acknowledged = readAcknowledged(state, kernel)
    // Earlier messages only need checking again after a log has shrunk.
    for (const { replicas } of state.brokers) {
      for (const replica of replicas) {
        if (replica.records.length < (lengths.get(replica) ?? 0)) checkedCount = 0
        lengths.set(replica, replica.records.length)
      }
    }
    for (; checkedCount < acknowledged.length; checkedCount++) {
      const { id, partition, minCopies } = acknowledged[checkedCount]
      if (state.lossyElectionCounts[partition] > 0 || countDamagedReplicas(state, partition) >= minCopies) continue
      if (!survivingReplicas(state, partition).some(r => hasMessage(r, id)))
        return `message ${id} of ${nameOf(state, partition)} is acknowledged, and on no disk`
    }
    return null
  }
}

/** The leader has every acknowledged message, except after an unclean election or the loss of too many disks. */
function leaderComplete(): Check {
  const readAcknowledged = trackAcknowledged()
  const checkedCountByEpoch = new Map<string, number>()
  return (state, kernel) => {
    const acknowledged = readAcknowledged(state, kernel)
    return checkEachReplica(state, (broker, replica) => {
      const { partition, leaderState, leaderEpoch } = replica
      if (leaderState === null || state.lossyElectionCounts[partition] > 0) return null
      const latest = newestImage(state, broker.cluster).partitions[partition] as Partition
      if (leaderEpoch < latest.leaderEpoch) return null
      const key = `${partition}/${leaderEpoch}`
      for (let i = checkedCountByEpoch.get(key) ?? 0; i < acknowledged.length; i++) {
        const message = acknowledged[i]
        if (message.partition !== partition || countDamagedReplicas(state, partition) >= message.minCopies) continue
        if (!hasMessage(replica, message.id))
          return `${broker.name} leads ${nameOf(state, partition)} without message ${message.id}, which is acknowledged`
      }
      checkedCountByEpoch.set(key, acknowledged.length)
      return null
    })
  }
}

/** A leader's high watermark never decreases, and a new leader's log reaches every earlier high watermark. */
function highWatermarkMonotonic(): Check {
  /** High watermark reached, by partition and leader epoch. */
  const highWatermarks: number[][] = []
  return state =>
    checkEachReplica(state, (broker, { partition, leaderState, leaderEpoch, records, highWatermark }) => {
      if (highWatermark > records.length)
        return `${broker.name} has a high watermark of ${nameOf(state, partition)} beyond its log`
      if (leaderState === null || state.lossyElectionCounts[partition] > 0) return null
      const epochs = (highWatermarks[partition] ??= [])
      // Undefined the first time that this leader is seen.
      const before = epochs.at(leaderEpoch)
      epochs[leaderEpoch] = highWatermark
      if (before !== undefined)
        return highWatermark < before
          ? `the high watermark of ${nameOf(state, partition)} goes back from ${before} to ${highWatermark}`
          : null
      const earlier = Math.max(0, ...epochs.slice(0, leaderEpoch).filter(hw => hw !== undefined))
      return records.length < earlier
        ? `${broker.name} begins to lead ${nameOf(state, partition)} below its high watermark`
        : null
    })
}

/** Below their high watermarks, replicas agree (KIP-101). */
function logsMatch(): Check {
  const committed: (number[] | undefined)[] = []
  const checkedOffsets = new Map<Replica, number>()
  return state =>
    checkEachReplica(state, (broker, replica) => {
      const { partition, records, highWatermark } = replica
      if (state.lossyElectionCounts[partition] > 0) return null
      const committedIds = (committed[partition] ??= [])
      for (
        let i = Math.min(checkedOffsets.get(replica) ?? 0, highWatermark);
        i < Math.min(highWatermark, records.length);
        i++
      ) {
        committedIds[i] ??= records[i].messageId
        if (committedIds[i] !== records[i].messageId)
          return `${broker.name} has message ${records[i].messageId} at offset ${i} of ${nameOf(state, partition)}, where ${committedIds[i]} is committed`
      }
      checkedOffsets.set(replica, Math.min(highWatermark, records.length))
      return null
    })
}

/**
 * The leader is in the ISR and checks it twice per replica.lag.time.max.ms. After a check, a lagging follower is out of
 * the ISR or an ISR change is pending.
 */
function isrCaughtUp(): Check {
  const lastChecks = new Map<Broker, number>()
  const lastUnavailable = new Map<Broker, number>()
  return (state, kernel) => {
    for (const broker of state.brokers) {
      if (kernel.processes[broker.index].status !== ProcessStatus.Up) {
        lastUnavailable.set(broker, kernel.now)
        continue
      }
      if (kernel.now - Math.max(broker.isrCheckedAt, lastUnavailable.get(broker) ?? 0) > isrCheckPeriod(state))
        return `${broker.name} has not looked at its ISRs in time`
      if (lastChecks.get(broker) === broker.isrCheckedAt) continue
      lastChecks.set(broker, broker.isrCheckedAt)
      const violation = checkIsrMembers(state, kernel, broker)
      if (violation !== null) return violation
    }
    return null
  }
}

function checkIsrMembers(state: KafkaState, kernel: Kernel, broker: Broker): string | null {
  for (const { partition, leaderState, leaderEpoch, records } of broker.replicas) {
    const { isr, leader, leaderEpoch: epoch } = broker.metadata.image.partitions[partition] as Partition
    if (leaderState === null || leader !== broker.index || epoch !== leaderEpoch) continue
    if (!isr.includes(broker.index)) return `${broker.name} leads ${nameOf(state, partition)} and is not in its ISR`
    const lagging = leaderState.followers.find(
      f =>
        isr.includes(f.broker) &&
        f.logEndOffset !== records.length &&
        kernel.now - f.caughtUpAt > state.settings.replicaLagTimeMax,
    )
    if (lagging && leaderState.pendingIsrChange === null)
      return `${state.network.endpoints[lagging.broker].name} stays in the ISR of ${nameOf(state, partition)}, ${(kernel.now - lagging.caughtUpAt) / 1e6} s late`
  }
  return null
}

/** A replica that joins the ISR has every committed message. */
function joinersComplete(): Check {
  const previousIsrs = new Map<Replica, readonly number[]>()
  return state =>
    checkEachReplica(state, (broker, replica) => {
      const { partition, leaderState, leaderEpoch, highWatermark } = replica
      const current = broker.metadata.image.partitions[partition] as Partition
      if (leaderState === null || current.leaderEpoch !== leaderEpoch) {
        previousIsrs.delete(replica)
        return null
      }
      const previousIsr = previousIsrs.get(replica)
      previousIsrs.set(replica, current.isr)
      if (previousIsr === undefined || previousIsr === current.isr) return null
      for (const b of current.isr) {
        if (previousIsr.includes(b)) continue
        const joined = replicaOf(brokerOf(state, b), partition)
        if (joined && !joined.hasLostRecords && joined.records.length < highWatermark)
          return `${state.network.endpoints[b].name} joins the ISR of ${nameOf(state, partition)} without all that is committed`
      }
      return null
    })
}

/**
 * The mirror's RPO is exact: a message reported as copied is acknowledged and stored in the target cluster, and a
 * message reported as lost is not on all of that cluster's replicas.
 */
function copiedElsewhere(): Check {
  return (state, kernel) => {
    const copies = state.messages.filter(m => m.copyOf >= 0 && m.outcome === Outcome.Acknowledged)
    const mirrored = new Set(state.messages.flatMap(m => (m.copyOf >= 0 ? [m.copyOf] : [])))
    for (const id of mirrored) {
      const status = deliveryStatusOf(state, kernel, state.messages[id])
      if (status !== 'copied' && status !== 'lost') continue
      // For each acknowledged copy of the message: whether each surviving replica of its partition has it.
      const disks = copies
        .filter(m => m.copyOf === id)
        .map(m => survivingReplicas(state, m.partition).map(r => hasMessage(r, m.id)))
      if (status === 'copied' && !disks.some(presenceByDisk => presenceByDisk.includes(true)))
        return `message ${id} counts as copied, and no disk of the other cluster has it acknowledged`
      if (
        status === 'lost' &&
        disks.some(presenceByDisk => presenceByDisk.length > 0 && !presenceByDisk.includes(false))
      )
        return `message ${id} counts as lost, and every disk of the other cluster has it acknowledged`
    }
    return null
  }
}

/** Processes that have applied the same record of the metadata log have applied the same log. */
function metadataAgrees(): Check {
  const terms: (number | undefined)[][] = []
  const checkedIndexes = new Map<Machine, number>()
  const examine = (machine: Machine): string | null => {
    const {
      name,
      cluster,
      metadata: { appliedIndex, entries },
    } = machine
    const before = checkedIndexes.get(machine) ?? 0
    if (before === appliedIndex) return null
    checkedIndexes.set(machine, appliedIndex)
    const clusterTerms = (terms[cluster] ??= [])
    for (let i = Math.min(before, appliedIndex); i < appliedIndex; i++) {
      clusterTerms[i] ??= entries[i].term
      if (clusterTerms[i] !== entries[i].term) return `${name} has applied another record ${i + 1} than others`
    }
    return null
  }
  return state => {
    for (const machines of [state.controllers, state.brokers]) {
      for (const machine of machines) {
        const violation = examine(machine)
        if (violation !== null) return violation
      }
    }
    return null
  }
}

/** Skips a check when the trace has not grown. Only valid for state whose changes are always traced. */
function onTraceChange(start: () => Check): () => Check {
  return () => {
    const check = start()
    let checkedRowCount = -1
    return (state, kernel) => {
      const { count } = kernel.trace
      if (count === checkedRowCount) return null
      checkedRowCount = count
      return check(state, kernel)
    }
  }
}

const rules: Readonly<Record<string, () => Check>> = {
  'one-leader-per-epoch': onTraceChange(oneLeader),
  'enough-copies': onTraceChange(enoughCopies),
  'nothing-acknowledged-lost': onTraceChange(nothingLost),
  'leader-complete': onTraceChange(leaderComplete),
  'high-watermark-stands': onTraceChange(highWatermarkMonotonic),
  'logs-match': onTraceChange(logsMatch),
  'isr-caught-up': isrCaughtUp,
  'joiners-complete': joinersComplete,
  'copied-elsewhere': onTraceChange(copiedElsewhere),
  'metadata-agrees': metadataAgrees,
}

export const invariants: readonly Invariant<KafkaState>[] = Object.entries(rules).map(([id, start]) => ({ id, start }))
