/**
 * Kafka's partition leader election (PartitionChangeBuilder). The controller picks the first unfenced replica from:
 * 1. the in-sync replicas (ISR), in assignment order;
 * 2. the eligible leader replicas (ELR, KIP-966);
 * 3. the last known leader;
 * 4. all replicas, if unclean elections are allowed. This can lose messages.
 */
import { ElectionSource, isUnfenced, minIsrOf, NO_LEADER, type Image, type Partition } from './image.ts'
import { ErrorCode, type AlterPartition } from './state.ts'
import type { KafkaSettings } from './description.ts'

export interface ChangeRequest {
  readonly isr: readonly number[]
  /** Lets a replica that is not in sync lead, if no other can. */
  readonly allowUnclean: boolean
  /** Elects the first replica of the assignment if it is in sync. */
  readonly electPreferred?: boolean
  /** A broker that restarted after a crash. It can neither lead nor stay in the ELR. */
  readonly crashedBroker?: number
  /** It must not lead. */
  readonly brokerToFence?: number
}

export interface Change {
  readonly updated: Partition
  readonly electedFrom: ElectionSource
}

/** Returns the updated partition, or null if nothing changes. */
export function changePartition(
  image: Image,
  partition: Partition,
  elrEnabled: boolean,
  request: ChangeRequest,
): Change | null {
  const canLead = (b: number) => isUnfenced(image, b) && b !== request.brokerToFence && b !== request.crashedBroker
  let isr = request.isr
  let elr = elrEnabled ? nextElr(image, partition, request) : []
  const elected = elect(partition, isr, elr, elrEnabled, request, canLead)
  const { leader, electedFrom } = elected
  if (leader !== partition.leader && leader !== NO_LEADER && electedFrom !== ElectionSource.Isr) {
    // A leader elected from outside the ISR becomes its only member.
    isr = [leader]
    elr = electedFrom === ElectionSource.Elr ? elr.filter(b => b !== leader) : []
  }
  // Without ELR, the last replica in sync stays in the ISR: it alone may lead again.
  if (isr.length === 0 && !elrEnabled) isr = partition.isr
  // Only kept with ELR, while the partition is offline: the broker that was leading when the ISR became empty.
  const lastKnownLeader =
    !elrEnabled || leader !== NO_LEADER
      ? NO_LEADER
      : isr.length === 0 && partition.isr.length > 0 && partition.leader !== NO_LEADER
        ? partition.leader
        : partition.lastKnownLeader
  const leaderChanged = leader !== partition.leader
  if (
    !leaderChanged &&
    areEqual(isr, partition.isr) &&
    areEqual(elr, partition.elr) &&
    lastKnownLeader === partition.lastKnownLeader
  )
    return null
  return {
    electedFrom,
    updated: {
      ...partition,
      isr,
      elr,
      lastKnownLeader,
      leader,
      leaderEpoch: partition.leaderEpoch + (leaderChanged ? 1 : 0),
      partitionEpoch: partition.partitionEpoch + 1,
    },
  }
}

/** Replicas that leave an ISR below min.insync.replicas stay eligible until the ISR reaches the minimum again. */
function nextElr(image: Image, partition: Partition, { isr, crashedBroker }: ChangeRequest): readonly number[] {
  if (isr.length >= minIsrOf(image, partition)) return []
  const candidates = [...new Set([...partition.elr, ...partition.isr])]
  return candidates.filter(b => !isr.includes(b) && b !== crashedBroker)
}

function elect(
  partition: Partition,
  isr: readonly number[],
  elr: readonly number[],
  elrEnabled: boolean,
  { allowUnclean, electPreferred }: ChangeRequest,
  canLead: (broker: number) => boolean,
): { readonly leader: number; readonly electedFrom: ElectionSource } {
  const { leader, replicas, lastKnownLeader } = partition
  const isInSync = (b: number) => isr.includes(b) && canLead(b)
  if (electPreferred && isInSync(replicas[0])) return { leader: replicas[0], electedFrom: ElectionSource.Isr }
  if (isInSync(leader)) return { leader, electedFrom: ElectionSource.Isr }
  const fromIsr = replicas.find(isInSync)
  if (fromIsr !== undefined) return { leader: fromIsr, electedFrom: ElectionSource.Isr }
  const fromElr = isr.length === 0 ? replicas.find(b => elr.includes(b) && canLead(b)) : undefined
  if (fromElr !== undefined) return { leader: fromElr, electedFrom: ElectionSource.Elr }
  if (elrEnabled && isr.length === 0 && elr.length === 0 && lastKnownLeader !== NO_LEADER && canLead(lastKnownLeader)) {
    return { leader: lastKnownLeader, electedFrom: ElectionSource.LastKnown }
  }
  const fromAnyReplica = allowUnclean ? replicas.find(canLead) : undefined
  return fromAnyReplica === undefined
    ? { leader: NO_LEADER, electedFrom: ElectionSource.Isr }
    : { leader: fromAnyReplica, electedFrom: ElectionSource.Unclean }
}

export function validateAlterPartition(
  image: Image,
  partition: Partition,
  from: number,
  { leaderEpoch, partitionEpoch, isr }: AlterPartition,
): ErrorCode {
  if (leaderEpoch !== partition.leaderEpoch || from !== partition.leader) return ErrorCode.FencedLeaderEpoch
  if (partitionEpoch !== partition.partitionEpoch) return ErrorCode.InvalidUpdateVersion
  // Each member must be unfenced and registered with its current broker epoch (KIP-903).
  const areAllEligible = isr.every(
    r => isUnfenced(image, r.broker) && image.brokers[r.broker]?.incarnation === r.incarnation,
  )
  return areAllEligible ? ErrorCode.None : ErrorCode.IneligibleReplica
}

const areEqual = (a: readonly number[], b: readonly number[]) => a.length === b.length && a.every((x, i) => x === b[i])

interface PeriodicElection {
  readonly intervalOf: (settings: KafkaSettings) => number
  readonly appliesTo: (partition: Partition) => boolean
  readonly change: Partial<ChangeRequest>
  readonly needsUncleanTopic: boolean
}

export const PERIODIC_ELECTIONS: readonly PeriodicElection[] = [
  // maybeElectUncleanLeaders: elects any live replica of a leaderless partition, if the topic allows it.
  {
    intervalOf: s => s.uncleanElectionInterval,
    appliesTo: p => p.leader === NO_LEADER,
    change: {},
    needsUncleanTopic: true,
  },
  // maybeBalancePartitionLeaders: moves leadership back to the preferred replica.
  {
    intervalOf: s => s.leaderImbalanceInterval,
    appliesTo: p => p.leader !== p.replicas[0],
    change: { electPreferred: true, allowUnclean: false },
    needsUncleanTopic: false,
  },
]
