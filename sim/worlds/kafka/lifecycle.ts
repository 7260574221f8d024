/** Starts, crashes and destroys simulated Kafka brokers and controllers. */
import { ProcessStatus } from '../../kernel/process.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { startBroker } from './broker.ts'
import { Code } from './events.ts'
import { stopFollowing } from './follower.ts'
import { countLosses } from './losses.ts'
import { isRegistered } from './metadata.ts'
import { processReady, startNode } from './quorum.ts'
import { ARRIVED, brokerOf, isController, type Envelope, type KafkaState, type Machine, type Replica } from './state.ts'
import { receive, resetConnection } from './transport.ts'
import { ScheduledKind, deferredEntries, schedule, type Scheduled } from './scheduled.ts'

/** initial.broker.registration.timeout.ms, µs. */
const REGISTRATION_TIMEOUT = 60_000_000
/** Kafka leaves flushing to Linux, which writes a page that has been dirty this long (dirty_expire_centisecs), µs. */
const PAGE_CACHE_AGE = 30_000_000

export function start(state: KafkaState, kernel: Kernel, machine: Machine): void {
  const process = kernel.processes[machine.index]
  process.status = ProcessStatus.Up
  machine.hasPower = true
  state.isSiteLost[state.network.endpoints[machine.index].site] = false
  // `incarnation` numbers the starts of the process; timers set before this start no longer fire.
  process.incarnation++
  recordEvent(kernel, Code.Started, machine.index, process.incarnation)
  startNode(state, kernel, machine)
  if (!isController(state, machine.index)) {
    startBroker(state, kernel, brokerOf(state, machine.index))
    schedule(kernel, REGISTRATION_TIMEOUT, ScheduledKind.RegistrationTimeout, machine.index, null)
  }
  processReady(state, kernel, machine)
}

/** Crashes the process. There is no controlled shutdown. */
export function stop(state: KafkaState, kernel: Kernel, machine: Machine): void {
  recordEvent(kernel, Code.Stopped, machine.index)
  terminate(state, kernel, machine)
}

/** A broker that could not register exits (BrokerLifecycleManager). Nothing restarts it here. */
export function handleRegistrationTimeout(state: KafkaState, kernel: Kernel, broker: Machine): void {
  if (isRegistered(kernel, broker)) return
  recordEvent(kernel, Code.RegistrationTimedOut, broker.index)
  stop(state, kernel, broker)
}

/** Stops the machine, which loses what its broker had not flushed. Controllers flush every write. */
export function cutPower(state: KafkaState, kernel: Kernel, machine: Machine): void {
  machine.hasPower = false
  stop(state, kernel, machine)
  for (const replica of replicasOf(state, machine)) {
    const flushedCount = replica.records.filter(r => r.writtenAt <= kernel.now - PAGE_CACHE_AGE).length
    const lostCount = replica.records.length - flushedCount
    if (lostCount === 0) continue
    recordEvent(kernel, Code.PageCacheLost, machine.index, replica.partition, lostCount)
    eraseFrom(replica, flushedCount)
    // Without ELR, the controller may elect this replica as if it were complete (KIP-966).
    if (!state.settings.eligibleLeaderReplicas) state.lossyElectionCounts[replica.partition]++
  }
  countLosses(state, kernel)
}

const replicasOf = (state: KafkaState, { index }: Machine) =>
  isController(state, index) ? [] : brokerOf(state, index).replicas

function eraseFrom(replica: Replica, offset: number): void {
  replica.records.length = offset
  replica.highWatermark = Math.min(replica.highWatermark, offset)
  replica.hasLostRecords = true
}

/** Stops the process and resets the connections of its pending requests. */
function terminate(state: KafkaState, kernel: Kernel, machine: Machine): void {
  const process = kernel.processes[machine.index]
  // Messages and timers that were buffered while the process was paused.
  const bufferedEvents = deferredEntries(process)
  process.status = ProcessStatus.Down
  machine.stoppedAt = kernel.now
  process.waiting = []
  // Drops the in-memory Raft node of the metadata log. Its persisted entries survive.
  machine.metadata.node = null
  if (isController(state, machine.index)) state.controllers[machine.index].active = null
  for (const replica of replicasOf(state, machine)) {
    breakConnections(state, kernel, machine, replica)
    replica.leaderState = null
    stopFollowing(replica)
  }
  for (const scheduled of bufferedEvents)
    if (scheduled.kind === ScheduledKind.Message) receive(state, kernel, scheduled.body)
}

function breakConnections(state: KafkaState, kernel: Kernel, { index }: Machine, { leaderState }: Replica): void {
  if (leaderState === null) return
  for (const { message, attempt, from } of leaderState.delayedProduces)
    resetConnection(state, kernel, index, from, { kind: 'produce', message, attempt })
  for (const { from, fetch } of leaderState.delayedFetches) resetConnection(state, kernel, index, from, fetch)
}

/** Stops the machines permanently and erases their logs. */
export function destroyAll(state: KafkaState, kernel: Kernel, machines: readonly Machine[]): void {
  for (const machine of machines) {
    recordEvent(kernel, Code.Destroyed, machine.index)
    machine.hasPower = false
    if (kernel.processes[machine.index].status !== ProcessStatus.Down) terminate(state, kernel, machine)
    machine.isDestroyed = true
    for (const replica of replicasOf(state, machine)) {
      replica.destroyedMessageIds = replica.records.map(({ messageId }) => messageId)
      eraseFrom(replica, 0)
    }
  }
  countLosses(state, kernel)
}

/** Buffers an event for a paused process, safe from later link cuts. Returns null for a message lost in flight. */
export function deferWhilePaused(state: KafkaState, kernel: Kernel, scheduled: Scheduled): Scheduled | null {
  if (scheduled.kind !== ScheduledKind.Message) return scheduled
  const envelope = scheduled.body
  return receive(state, kernel, envelope)
    ? { ...scheduled, body: { ...envelope, sentAt: ARRIVED } satisfies Envelope }
    : null
}
