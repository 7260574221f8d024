/**
 * Judges a cluster that has settled from its clients' answers and its counters. It reads no verdict and no forecast, so
 * it can check the card's advice.
 */
import { SECOND } from '../../../sim/kernel/time.ts'
import { runUntil, type Engine } from '../../../sim/kernel/world.ts'
import type { WorldId } from '../../../sim/run/worlds.ts'
import type { ElasticView } from '../../../sim/worlds/elasticsearch/view.ts'
import type { EtcdView } from '../../../sim/worlds/etcd/view/view.ts'
import type { FleetView } from '../../../sim/worlds/fleet/view.ts'
import type { KafkaView } from '../../../sim/worlds/kafka/view.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import type { Action } from './types.ts'

export interface Service {
  readonly isServed: boolean
  readonly writerCount: number
  readonly lostCount: number
  /** The lost writes that no disk holds any more. */
  readonly erasedCount: number
}

/** Longer than any client's pause between two requests. */
const ANSWER_TIME = 30 * SECOND

/** Sends the requests, and returns the view once they have had time to be answered. */
function viewAfter<V>(engine: Engine, requestsOf: (view: V) => readonly Action[] = () => []): [before: V, after: V] {
  const { world, state, kernel } = engine
  const before = world.view(state, kernel)
  for (const request of requestsOf(before)) world.act(state, kernel, request)
  runUntil(engine, kernel.now + ANSWER_TIME)
  return [before, world.view(state, kernel)]
}

function etcd(engine: Engine): Service {
  const sentAt = engine.kernel.now
  // The operator's own endpoints may be the members that it has just fenced.
  const [, { clients, members, served, missingWrites = 0 }] = viewAfter<EtcdView>(engine, view =>
    view.clients
      .filter(({ name, site }) => name !== 'ops' && !isDark(view, site))
      .map(({ name }) => ({ type: 'write', client: name })),
  )
  const requests = clients.flatMap(client => client.requests)
  const erasedCount = requests.filter(({ lost, outcome }) => lost && outcome === 'ok').length
  return {
    isServed: served.can && requests.every(request => request.sentAt < sentAt || request.outcome === 'ok'),
    writerCount: members.filter(({ status, role }) => status === 'up' && role === 'leader').length,
    lostCount: missingWrites + erasedCount,
    erasedCount,
  }
}

const isDark = ({ members }: EtcdView, site: string) =>
  members.some(m => m.site === site && m.exit === 'site-lost') &&
  members.every(m => m.site !== site || m.status === 'down')

function elasticsearch(engine: Engine): Service {
  const sentAt = engine.kernel.now
  const [, { clients, masters }] = viewAfter<ElasticView>(engine, view =>
    view.clients.map(({ name }) => ({ type: 'index', client: name })),
  )
  const probes = clients.flatMap(client => client.requests).filter(request => request.sentAt === sentAt)
  const isServed = masters.length > 0 && probes.every(({ outcome }) => outcome === 'ok')
  return { isServed, writerCount: masters.length, lostCount: 0, erasedCount: 0 }
}

function kafka(engine: Engine): Service {
  const [before, after] = viewAfter<KafkaView>(engine)
  const confirmedIn = ({ clients }: KafkaView) => clients.reduce((sum, { counts }) => sum + counts.acknowledged, 0)
  return {
    isServed: confirmedIn(after) > confirmedIn(before),
    writerCount: after.brokers.filter(b => b.status === 'up' && b.replicas[0]?.role === 'leader' && !b.fenced).length,
    lostCount: after.clients.reduce((sum, { counts }) => sum + counts.lost, 0),
    erasedCount: after.partitions.reduce((sum, { erased }) => sum + erased, 0),
  }
}

function fleet(engine: Engine): Service {
  const [, { users, data }] = viewAfter<FleetView>(engine)
  const isServed = users.every(({ downSince }) => downSince < 0)
  return { isServed, writerCount: data.primaries.length, lostCount: data.lostWrites, erasedCount: data.erasedWrites }
}

function platform(engine: Engine): Service {
  const [, { service, controlPlane, workloads, vms, store, managedDatabase }] = viewAfter<PlatformView>(engine)
  const hasKubernetes = controlPlane.members > 0
  const areUsersServed = service ? service.failed === 0 : hasKubernetes || vms.every(vm => vm.status === 'running')
  return {
    isServed: areUsersServed && (controlPlane.answers || !hasKubernetes) && workloads.every(w => w.alive > 0),
    writerCount: store?.isSplit ? 2 : (managedDatabase?.primaries.length ?? 1),
    lostCount: (service?.lost ?? 0) + (store?.lostWrites ?? 0),
    erasedCount: managedDatabase?.erased ?? 0,
  }
}

/** Each advances the engine that it is given. */
export const SERVICES: Record<WorldId, (engine: Engine) => Service> = {
  etcd,
  'noquorum': etcd,
  elasticsearch,
  kafka,
  fleet,
  platform,
  'platform-etcd': platform,
}
