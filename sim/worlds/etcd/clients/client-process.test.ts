/** Tests stopping and restarting an etcd client, such as an API server. An `ask` action sends an RPC; times are µs. */
import { describe, expect, it } from 'vitest'
import { view } from '../view/view.ts'
import { EndReason } from '../end-reasons.ts'
import { Outcome } from '../state.ts'
import {
  act,
  cluster,
  leaderOf,
  advanceBy,
  stableCluster,
  decodeEvents,
  write,
  type EtcdEngine,
} from '../../../../tests/support/sim/etcd/helpers.ts'
import { etcd } from '../world.ts'

const STOP_CLIENT = { type: 'stop-client', client: 'c1' } as const
const START_CLIENT = { type: 'start-client', client: 'c1' } as const
const WATCH_X = { type: 'ask', client: 'c1', call: { kind: 'watch', key: 'x' } } as const
const refusalReasonOf = (engine: EtcdEngine, action: object) =>
  etcd.act(engine.state, engine.kernel, action as never)?.refused ?? null
const lastWatcher = ({ state }: EtcdEngine) => state.watchers[state.watchers.length - 1]

/** A cluster whose client watches x and has received revision 2. */
function clusterWithWatch(): EtcdEngine {
  const engine = stableCluster()
  act(engine, WATCH_X)
  advanceBy(engine, 20_000)
  write(engine)
  advanceBy(engine, 50_000)
  expect(lastWatcher(engine).received.flatMap(({ events }) => events)).toHaveLength(1)
  return engine
}

describe('a client that is stopped', () => {
  it('gets an unknown outcome for a pending write, which is still applied', () => {
    const engine = stableCluster()
    const request = write(engine)
    act(engine, STOP_CLIENT)
    expect([request.outcome, request.endReason]).toEqual([Outcome.Unknown, EndReason.Interrupted])
    advanceBy(engine, 100_000)
    expect(request.index).toBeGreaterThan(0)
    expect(request.answeredAt).toBe(decodeEvents(engine.kernel.trace).find(e => e.event === 'client-stopped')?.at)
  })

  it('sends no requests, console commands or background writes', () => {
    const engine = stableCluster(cluster({ client: { every: 100_000 } }))
    act(engine, STOP_CLIENT)
    const requestCount = engine.state.requests.length
    for (const action of [
      { type: 'write', client: 'c1' },
      WATCH_X,
      { type: 'etcdctl', client: 'c1', line: 'etcdctl get x' },
    ]) {
      expect(refusalReasonOf(engine, action)).toBe('client-stopped')
    }
    advanceBy(engine, 1_000_000)
    expect(engine.state.requests.length).toBe(requestCount)
    act(engine, START_CLIENT)
    advanceBy(engine, 1_000_000)
    expect(engine.state.requests.length).toBeGreaterThanOrEqual(requestCount + 9)
  })

  it('cannot be stopped twice or started twice', () => {
    const engine = stableCluster()
    expect(refusalReasonOf(engine, START_CLIENT)).toBe('client-already-up')
    act(engine, STOP_CLIENT)
    expect(refusalReasonOf(engine, STOP_CLIENT)).toBe('client-already-stopped')
    act(engine, START_CLIENT)
    expect(refusalReasonOf(engine, START_CLIENT)).toBe('client-already-up')
    expect(refusalReasonOf(engine, { type: 'stop-client', client: 'nobody' })).toBe('unknown-client')
  })

  it('ends the command at its console', () => {
    const engine = stableCluster()
    act(engine, { type: 'etcdctl', client: 'c1', line: 'etcdctl watch x' })
    advanceBy(engine, 20_000)
    act(engine, STOP_CLIENT)
    expect(engine.state.commands[0].exit).toBe(130)
    act(engine, START_CLIENT)
    advanceBy(engine, 100_000)
    expect(engine.state.watchers.filter(w => w.cancelReason === EndReason.None)).toEqual([])
  })

  it('closes its watches: no member serves them any more', () => {
    const engine = clusterWithWatch()
    act(engine, STOP_CLIENT)
    advanceBy(engine, 20_000)
    expect(lastWatcher(engine).cancelReason).toBe(EndReason.Interrupted)
    expect(engine.state.members.flatMap(m => m.watches)).toEqual([])
  })

  it('shows as stopped, until it is started', () => {
    const engine = stableCluster()
    act(engine, STOP_CLIENT)
    expect(view(engine.state, engine.kernel).clients[0].stopped).toBe(true)
    act(engine, START_CLIENT)
    expect(view(engine.state, engine.kernel).clients[0].stopped).toBe(false)
  })
})

describe('a client behind a proxy client', () => {
  const baseDescription = cluster()
  const description = {
    ...baseDescription,
    clients: [...baseDescription.clients, { name: 'c2', site: 'A', endpoints: ['m1'], through: 'c1' }],
  }
  const clusterWithProxiedWatch = () => {
    const engine = stableCluster(description)
    act(engine, { ...WATCH_X, client: 'c2' })
    advanceBy(engine, 50_000)
    return engine
  }

  it('is disconnected while the proxy is stopped, then resumes', () => {
    const engine = clusterWithProxiedWatch()
    act(engine, { type: 'ask', client: 'c2', call: { kind: 'put', key: 'x', value: '1' } })
    act(engine, STOP_CLIENT)
    const [write] = engine.state.requests.slice(-1)
    expect([write.outcome, write.endReason]).toEqual([Outcome.Unknown, EndReason.ConnectionLost])
    advanceBy(engine, 2_000_000)
    expect([lastWatcher(engine).member, engine.state.members.flatMap(m => m.watches)]).toEqual([0, []])
    act(engine, { type: 'ask', client: 'c2', call: { kind: 'range', key: 'x' } })
    expect(decodeEvents(engine.kernel.trace).at(-1)?.event).toBe('nobody-reachable')
    act(engine, START_CLIENT)
    advanceBy(engine, 1_500_000)
    expect(engine.state.requests.at(-1)?.outcome).toBe(Outcome.Ok)
    expect(lastWatcher(engine).received.map(b => b.revision)).toEqual([2])
  })

  it('must name an existing client that connects directly', () => {
    const errorFor = (name: string) =>
      etcd.validateDescription({
        ...description,
        clients: [description.clients[0], { ...description.clients[1], through: name }],
      })
    expect(errorFor('c1')).toBeNull()
    for (const name of ['c3', 'c2']) expect(errorFor(name)).toContain('qui n’est pas un client')
  })
})

describe('a client that is started again', () => {
  it('lists what it watched, and watches from the revision of the list on', () => {
    const engine = clusterWithWatch()
    act(engine, STOP_CLIENT)
    act(engine, START_CLIENT)
    advanceBy(engine, 50_000)
    const [listRequest] = engine.state.requests.slice(-2)
    expect([listRequest.call.kind, listRequest.outcome]).toEqual(['range', Outcome.Ok])
    expect(lastWatcher(engine).nextRevision).toBe(3)
    expect(engine.state.clients[0].cachedRanges).toEqual([])
    write(engine)
    advanceBy(engine, 50_000)
    expect(lastWatcher(engine).received.map(b => b.revision)).toEqual([3])
  })

  it('rebuilds its cache even if it was stopped again while listing', () => {
    const engine = clusterWithWatch()
    act(engine, STOP_CLIENT)
    const leader = leaderOf(engine)
    act(engine, START_CLIENT)
    act(engine, STOP_CLIENT)
    expect(engine.state.clients[0].cachedRanges).toHaveLength(1)
    act(engine, START_CLIENT)
    advanceBy(engine, 50_000)
    expect(lastWatcher(engine).nextRevision).toBe((leader?.store.revision ?? 0) + 1)
    expect(engine.state.watchers.filter(w => w.cancelReason === EndReason.None)).toHaveLength(1)
  })

  it('reopens one watch per range that compaction had cancelled', () => {
    const engine = clusterWithWatch()
    act(engine, STOP_CLIENT)
    act(engine, START_CLIENT)
    advanceBy(engine, 50_000)
    write(engine)
    advanceBy(engine, 50_000)
    act(engine, { type: 'ask', client: 'c1', call: { kind: 'compact', revision: 3 } })
    advanceBy(engine, 50_000)
    for (const revision of [1, 2])
      act(engine, { type: 'ask', client: 'c1', call: { kind: 'watch', key: 'y', revision } })
    advanceBy(engine, 50_000)
    expect(engine.state.watchers.map(w => w.cancelReason)).toEqual([
      EndReason.Interrupted,
      EndReason.None,
      EndReason.Compacted,
      EndReason.Compacted,
    ])
    act(engine, STOP_CLIENT)
    act(engine, START_CLIENT)
    advanceBy(engine, 50_000)
    expect(engine.state.watchers.filter(w => w.cancelReason === EndReason.None).map(w => w.range.key)).toEqual([
      'x',
      'y',
    ])
  })

  it('retries the list until it succeeds', () => {
    const engine = clusterWithWatch()
    act(engine, STOP_CLIENT)
    for (const m of ['m1', 'm2']) act(engine, { type: 'crash', member: m })
    act(engine, START_CLIENT)
    advanceBy(engine, 12_000_000)
    const listRequests = engine.state.requests.filter(r => r.call.kind === 'range')
    expect(listRequests.map(r => r.outcome)).toEqual([Outcome.Failed, Outcome.Failed, Outcome.Waiting])
    for (const m of ['m1', 'm2']) act(engine, { type: 'restart', member: m })
    advanceBy(engine, 8_000_000)
    expect(engine.state.watchers.filter(w => w.cancelReason === EndReason.None)).toHaveLength(1)
  })
})
