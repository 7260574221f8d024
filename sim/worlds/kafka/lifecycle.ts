/** Starts, crashes and destroys simulated Kafka brokers and controllers. */
import { ProcessStatus } from '../../kernel/process.ts'
import type { Scheduled } from '../../kernel/queue.ts'
import { record } from '../../kernel/trace.ts'
import type { Kernel } from '../../kernel/world.ts'
import { startBroker } from './broker.ts'
import { Code } from './events.ts'
import { stopFollowing } from './follower.ts'
import { countLosses } from './losses.ts'
import { processReady, startNode } from './quorum.ts'
import { ARRIVED, brokerOf, ScheduledKind, isController } from './state.ts'
import type { Envelope, KafkaState, Machine, Replica } from './state.ts'
import { receive, resetConnection } from './transport.ts'

export function start(state: KafkaState, kernel: Kernel, machine: Machine): void {
  const process = kernel.processes[machine.index]
  process.status = ProcessStatus.Up
  // `incarnation` numbers the starts of the process; timers set before this start no longer fire.
  process.incarnation++
  record(kernel.trace, kernel.now, Code.Started, machine.index, process.incarnation)
  startNode(state, kernel, machine)
  if (!isController(state, machine.index)) startBroker(state, kernel, brokerOf(state, machine.index))
  processReady(state, kernel, machine)
}

/** Crashes the process. There is no controlled shutdown. */
export function stop(state: KafkaState, kernel: Kernel, machine: Machine): void {
  record(kernel.trace, kernel.now, Code.Stopped, machine.index)
  terminate(state, kernel, machine)
}

/** Stops the process and resets the connections of its pending requests. */
function terminate(state: KafkaState, kernel: Kernel, machine: Machine): void {
  const process = kernel.processes[machine.index]
  // Messages and timers that were buffered while the process was paused.
  const bufferedEvents = process.waiting
  process.status = ProcessStatus.Down
  machine.stoppedAt = kernel.now
  process.waiting = []
  // Drops the in-memory Raft node of the metadata log. Its persisted entries survive.
  machine.metadata.node = null
  if (isController(state, machine.index)) {
    state.controllers[machine.index].active = null
  } else {
    for (const replica of brokerOf(state, machine.index).replicas) {
      breakConnections(state, kernel, machine, replica)
      replica.leaderState = null
      stopFollowing(replica)
    }
  }
  for (const scheduled of bufferedEvents)
    if (scheduled.kind === ScheduledKind.Message) receive(state, kernel, scheduled.body as Envelope)
}

function breakConnections(state: KafkaState, kernel: Kernel, { index }: Machine, { leaderState }: Replica): void {
  if (leaderState === null) return
  for (const { message, attempt, from } of leaderState.delayedProduces)
    resetConnection(state, kernel, index, from, { kind: 'produce', message, attempt })
  for (const { from, fetch } of leaderState.delayedFetches) resetConnection(state, kernel, index, from, fetch)
}

export function destroy(state: KafkaState, kernel: Kernel, machine: Machine): void {
  record(kernel.trace, kernel.now, Code.Destroyed, machine.index)
  if (kernel.processes[machine.index].status !== ProcessStatus.Down) terminate(state, kernel, machine)
  machine.isDestroyed = true
  if (!isController(state, machine.index)) {
    for (const replica of brokerOf(state, machine.index).replicas) {
      replica.records.length = 0
      replica.highWatermark = 0
    }
  }
}

/** Destroys several machines, then counts the lost messages once. */
export function destroyAll(state: KafkaState, kernel: Kernel, machines: readonly Machine[]): void {
  for (const machine of machines) destroy(state, kernel, machine)
  countLosses(state, kernel)
}

/** Buffers an event for a paused process, safe from later link cuts. Returns null for a message lost in flight. */
export function deferWhilePaused(state: KafkaState, kernel: Kernel, scheduled: Scheduled): Scheduled | null {
  if (scheduled.kind !== ScheduledKind.Message) return scheduled
  const envelope = scheduled.body as Envelope
  return receive(state, kernel, envelope)
    ? { ...scheduled, body: { ...envelope, sentAt: ARRIVED } satisfies Envelope }
    : null
}
