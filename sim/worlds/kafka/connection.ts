/**
 * A client's connections to partition leaders (NetworkClient). A client keeps using the leader that it knows until a
 * request fails, so a leader that goes silent costs it at least request.timeout.ms, however soon another is elected.
 *
 * Simplification: looking up a leader and connecting to it take no time.
 */
import { isOpenBothWays } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import type { Kernel } from '../../kernel/world.ts'
import { isRegistered } from './metadata.ts'
import { brokerOf, type Client, type Connection, type KafkaState } from './state.ts'

/** metadata.max.age.ms, µs. With acks=0, nothing else reveals a silent or deposed leader. */
const METADATA_MAX_AGE = 300_000_000

/** Returns the open connection, or else connects to the partition's current leader. Null if no leader answers. */
export function connect(state: KafkaState, kernel: Kernel, client: Client, partition: number): Connection | null {
  const open = client.connections[partition]
  if (open === null || kernel.now - open.openedAt >= METADATA_MAX_AGE || isClosedBy(state, kernel, client, open.leader))
    client.connections[partition] = lookUpLeader(state, kernel, client, partition)
  return client.connections[partition]
}

export function disconnect(client: Client, partition: number): void {
  client.connections[partition] = null
}

/** A client runs until its site is lost, whatever happens to Kafka's machines there. */
export const isStopped = ({ isSiteLost, network }: KafkaState, client: Client) =>
  isSiteLost[network.endpoints[client.endpoint].site]

/** A broker opens its listeners only once it is registered. */
export function isAnswering(state: KafkaState, kernel: Kernel, client: Client, broker: number): boolean {
  return (
    kernel.processes[broker].status === ProcessStatus.Up &&
    isRegistered(kernel, brokerOf(state, broker)) &&
    isOpenBothWays(state.network, client.endpoint, broker)
  )
}

/** Takes the newest epoch that an answering broker knows, as a client does once it has asked each of them. */
function lookUpLeader(state: KafkaState, kernel: Kernel, client: Client, partition: number): Connection | null {
  const answering = state.brokers.filter(b => isAnswering(state, kernel, client, b.index))
  const newest = answering
    .flatMap(b => b.metadata.image.partitions[partition] ?? [])
    .sort((a, b) => b.leaderEpoch - a.leaderEpoch)
    .at(0)
  return newest && answering.some(b => b.index === newest.leader)
    ? { leader: newest.leader, epoch: newest.leaderEpoch, openedAt: kernel.now }
    : null
}

/** The operating system closes the connections of a process that has stopped. A machine without power closes none. */
function isClosedBy(state: KafkaState, kernel: Kernel, client: Client, broker: number): boolean {
  return (
    kernel.processes[broker].status === ProcessStatus.Down &&
    brokerOf(state, broker).hasPower &&
    isOpenBothWays(state.network, client.endpoint, broker)
  )
}
