/** Entry point of the Kafka world: controllers, brokers, producers, consumers and mirrors of one or more clusters. */
import { ProcessStatus } from '../../kernel/process.ts'
import type { Kernel, World } from '../../kernel/world.ts'
import { actionMethods, actionSchemas, type KafkaAction } from './actions.ts'
import { handleHeartbeatDue } from './broker.ts'
import { handleAlterPartitionTimeout, handleIsrCheck } from './alter-partition.ts'
import { build } from './build.ts'
import { isStopped } from './connection.ts'
import { handleConsumerConnectionError, handleConsumerRefetch, handleConsumerFetched } from './consumer.ts'
import { checkSessions, handleAlterPartition, handleHeartbeat, runPeriodicElections } from './controller.ts'
import { descriptionSchema, validateDescription, type KafkaDescription } from './description.ts'
import { GROUPS, eventMethods } from './events.ts'
import { handleFetchConnectionError, handleFetched, handleRefetch } from './follower.ts'
import { explainRefusal, modelLimits } from './french.ts'
import { inspect } from './inspect.ts'
import { handleAlterRefused, handleFetch, handleFetchTimeout, handleProduce, handleProduceTimeout } from './leader.ts'
import { deferWhilePaused, handleRegistrationTimeout, start } from './lifecycle.ts'
import {
  handleDeliveryTimeout,
  handleFlush,
  handleConnectionFailure,
  handleProduced,
  handleRequestTimeout,
  handlePeriodicProduce,
} from './producer.ts'
import { handleRaft, handleTick } from './quorum.ts'
import {
  brokerOf,
  clientOf,
  ErrorCode,
  isClient,
  isController,
  machineOf,
  type Client,
  type Envelope,
  type KafkaState,
  type Rpc,
} from './state.ts'
import { SHARED } from './shared-properties.ts'
import { receive } from './transport.ts'
import { view, type KafkaView } from './view.ts'
import { ENUM_NAMES } from './enums.ts'
import { ScheduledKind, type Scheduled } from './scheduled.ts'

export const kafka: World<KafkaDescription, KafkaState, KafkaAction, KafkaView> = {
  id: 'kafka',
  messageSentEvent: 'message-sent',
  ...eventMethods,
  valueLabels: fieldValueNames,
  validateDescription,
  ...actionMethods,
  schemas: { description: descriptionSchema, actions: actionSchemas },
  build,
  handle,
  deferWhilePaused,
  view,
  groups: GROUPS,
  inspect,
  modelLimits,
  explainRefusal,
  explainStall(state) {
    const producer = state.clients.find(client => client.kind === 'producer' && isStopped(state, client))
    return producer && explainRefusal({ refused: 'producer-stopped', subject: producer.name })
  },
  // The preferred leader takes over again at a check that comes every five minutes.
  stepTimeout: 360_000_000,
  immutableProperties: SHARED,
}
export default kafka

function fieldValueNames(state: KafkaState, kind: string): readonly string[] | null {
  if (kind === 'endpoint') return state.network.endpoints.map(e => e.name)
  if (kind === 'site') return state.network.sites
  if (kind === 'partition') return state.partitions.map(p => p.name)
  if (kind === 'topic') return state.topics.map(t => t.name)
  return ENUM_NAMES[kind] ?? null
}

function handle(state: KafkaState, kernel: Kernel, { kind, owner, body }: Scheduled): void {
  switch (kind) {
    case ScheduledKind.Message:
      return handleMessage(state, kernel, body)
    case ScheduledKind.Tick: {
      handleTick(state, kernel, machineOf(state, owner))
      if (isController(state, owner) && state.controllers[owner].active !== null) {
        checkSessions(state, kernel, state.controllers[owner])
        runPeriodicElections(state, kernel, state.controllers[owner])
      }
      return
    }
    case ScheduledKind.Start: {
      const machine = machineOf(state, body)
      if (kernel.processes[machine.index].status === ProcessStatus.Down && !machine.isDestroyed)
        start(state, kernel, machine)
      return
    }
    case ScheduledKind.Heartbeat:
      return handleHeartbeatDue(state, kernel, brokerOf(state, owner))
    case ScheduledKind.IsrCheck:
      return handleIsrCheck(state, kernel, brokerOf(state, owner))
    case ScheduledKind.AlterPartitionTimeout:
      return handleAlterPartitionTimeout(state, kernel, brokerOf(state, owner), body)
    case ScheduledKind.FetchTimeout:
      return handleFetchTimeout(state, kernel, brokerOf(state, owner), body)
    case ScheduledKind.ProduceTimeout:
      return handleProduceTimeout(state, kernel, brokerOf(state, owner), body)
    case ScheduledKind.Refetch:
      // `client` is -1 when a follower broker fetches, and otherwise the index of a consumer.
      return body.client < 0
        ? handleRefetch(state, kernel, brokerOf(state, owner), body)
        : handleConsumerRefetch(state, kernel, body)
    case ScheduledKind.PeriodicProduce:
      return handlePeriodicProduce(state, kernel, state.clients[body])
    case ScheduledKind.RegistrationTimeout:
      return handleRegistrationTimeout(state, kernel, brokerOf(state, owner))
    case ScheduledKind.RequestTimeout:
      return handleRequestTimeout(state, kernel, body)
    case ScheduledKind.Flush:
      return handleFlush(state, kernel, state.clients[body])
    case ScheduledKind.DeliveryTimeout:
      return handleDeliveryTimeout(state, kernel, body)
    default:
      throw new Error(`invariant kafka/due-known: unknown scheduled event kind ${kind satisfies never}`)
  }
}

function handleMessage(state: KafkaState, kernel: Kernel, envelope: Envelope): void {
  if (!receive(state, kernel, envelope)) return
  const { from, to, body } = envelope
  if (isClient(state, to)) return handleClientMessage(state, kernel, clientOf(state, to), body)
  if (body.kind === 'raft') return handleRaft(state, kernel, machineOf(state, to), body.message)
  if (isController(state, to)) {
    const controller = state.controllers[to]
    if (body.kind === 'heartbeat') handleHeartbeat(state, kernel, controller, from, body)
    else if (body.kind === 'alter-partition') handleAlterPartition(state, kernel, controller, from, body)
    return
  }
  const broker = brokerOf(state, to)
  switch (body.kind) {
    case 'produce':
      return handleProduce(state, kernel, broker, from, body)
    case 'fetch':
      return handleFetch(state, kernel, broker, from, body)
    case 'fetched':
      return handleFetched(state, kernel, broker, body)
    case 'alter-refused':
      return handleAlterRefused(state, kernel, broker, body)
    case 'broken': {
      const { failedRpc } = body
      if (failedRpc.kind === 'fetch' || failedRpc.kind === 'fetched')
        handleFetchConnectionError(kernel, broker, failedRpc)
      return
    }
    default:
      throw new Error(`invariant kafka/message-known: ${broker.name} has no use for a ${body.kind}`)
  }
}

function handleClientMessage(state: KafkaState, kernel: Kernel, client: Client, body: Rpc): void {
  if (body.kind === 'produced') return handleProduced(state, kernel, body)
  if (body.kind === 'fetched') return handleConsumerFetched(state, kernel, client, body)
  if (body.kind !== 'broken') throw new Error(`invariant kafka/message-known: a client has no use for a ${body.kind}`)
  const { failedRpc } = body
  if (failedRpc.kind === 'produce') handleConnectionFailure(state, kernel, failedRpc, ErrorCode.NetworkException)
  else if (failedRpc.kind === 'fetch' || failedRpc.kind === 'fetched')
    handleConsumerConnectionError(state, kernel, client, failedRpc)
}
