/**
 * Checks that the VM and Kubernetes scenarios produce the figures given in their captions. `viewAtCue(n)` is the
 * cluster at the nth caption, from 0, and `view()` at the end. An `alive` pod really runs, whatever the API says.
 * Event times are in seconds, and all other times in µs. A VM restart takes 138 s: 18 s to detect, 120 s to boot.
 */
import { describe, expect, it } from 'vitest'
import { rowAt } from '../../kernel/trace.ts'
import { forkRun, frameAt, openRun, playStory } from '../../run/run.ts'
import type { PlatformView } from '../../worlds/platform/view.ts'
import { platform } from '../../worlds/platform/world.ts'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'

const scenarios = scenariosOfWorld('platform')

const SECOND = 1_000_000
const HOUR = 3_600 * SECOND

function playScenario(id: string) {
  const scenario = scenarios.find(candidate => candidate.id === id)
  if (scenario === undefined) throw new Error(`Unknown platform scenario "${id}"`)
  const run = openRun(platform, scenario)
  const end = playStory(run)
  const {
    kernel: { trace },
    state,
  } = run.recorder
  const rows = Array.from({ length: trace.count }, (_, index) => {
    const { at, code, fields } = rowAt(trace, index)
    const { name, fields: kinds } = platform.eventTypes[code]
    return {
      at: at / SECOND,
      event: name,
      ...Object.fromEntries(
        kinds.map(([f, kind], i) => [f, platform.valueLabels(state as never, kind)?.[fields[i]] ?? fields[i]]),
      ),
    } as { at: number; event: string } & Record<string, string | number>
  })
  const siteLostAt = rows.find(r => r.event === 'site-lost')?.at ?? 0
  return {
    run,
    siteLostAt,
    end,
    events: (event: string) => rows.filter(r => r.event === event),
    secondsAfterLoss: (event: string) => rows.filter(r => r.event === event).map(r => Math.round(r.at - siteLostAt)),
    view: (at = end) => frameAt<PlatformView>(run, at).view,
    viewAtCue: (index: number) => frameAt<PlatformView>(run, run.cues[index].at).view,
  }
}

// A shop has one pod on A (node n1) and two on B. Site A is lost with the only control plane before cue 1, and a
// rollout is attempted at 11:00, before cue 2.
describe('cold-open', () => {
  const result = playScenario('cold-open')
  it('B’s pods run, a third of the requests fails, and nothing changes for seven minutes', () => {
    const [before, afterLoss, later] = [0, 1, 2].map(result.viewAtCue)
    expect(before.service).toMatchObject({ served: 300, failed: 0 })
    expect(afterLoss.service).toMatchObject({ served: 200, failed: 100 })
    expect(later.pods).toEqual(afterLoss.pods)
    expect(later.nodes.map(n => n.ready)).toEqual([true, true, true])
    expect(result.run.cues[2].at - result.run.actions[0].at).toBeGreaterThan(7 * 60 * SECOND)
  })

  it('the dead pod still shows as Running, and kubectl fails', () => {
    expect(result.viewAtCue(2).pods.map(p => [p.status, p.alive])).toEqual([
      ['Running', false],
      ['Running', true],
      ['Running', true],
    ])
    expect(result.viewAtCue(2).clients[0].requests.map(r => r.outcome)).toEqual(['failed'])
    for (const event of ['endpoints-changed', 'pod-created', 'node-not-ready']) expect(result.events(event)).toEqual([])
  })
})

describe('third-zone', () => {
  const result = playScenario('third-zone')
  const coldOpen = playScenario('cold-open')
  it('has the same pods, nodes and failure time as cold-open', () => {
    const placementsOf = (view: PlatformView) => view.pods.map(p => [p.name, p.node])
    expect(placementsOf(result.viewAtCue(0))).toEqual(placementsOf(coldOpen.viewAtCue(0)))
    expect(result.siteLostAt).toBe(coldOpen.siteLostAt)
    expect(result.viewAtCue(1).service!.failed).toBe(coldOpen.viewAtCue(1).service!.failed)
    expect(result.viewAtCue(1).controlPlane).toMatchObject({ up: 2, quorum: 2, answers: true })
  })

  it('the 11:00 rollout succeeds and places no pod on A', () => {
    const lastRequest = (view: PlatformView) => view.clients[0].requests.at(-1)!
    const elevenOClock = 11 * HOUR
    expect(
      [coldOpen, result].map(s =>
        Math.round((lastRequest(s.view()).sentAt + (s.view().startsAt ?? 0) - elevenOClock) / SECOND),
      ),
    ).toEqual([0, 0])
    expect(lastRequest(coldOpen.viewAtCue(2)).outcome).toBe('failed')
    expect(lastRequest(result.viewAtCue(2)).outcome).toBe('ok')
    const alivePods = result.viewAtCue(2).pods.filter(p => p.alive)
    expect(alivePods.map(p => [p.release, p.node === 'n1'])).toEqual([
      [2, false],
      [2, false],
      [2, false],
    ])
    expect(result.viewAtCue(3).service).toMatchObject({ served: 300, failed: 0, down: 0 })
  })
})

// Site A is lost with workers n1 to n4 and one of three control planes. `photos` can run anywhere, `imprimante` is
// pinned to n4, `commandes` is a StatefulSet, and the service has a second pod on B.
describe('site-loss', () => {
  const result = playScenario('site-loss')
  it('marks nodes NotReady at 50 s, then evicts one node every 10 s, the control plane taking the first turn', () => {
    expect(result.secondsAfterLoss('node-not-ready')).toEqual([50, 50, 50, 50, 50])
    expect(result.events('pod-evicted').map(e => [Math.round(e.at - result.siteLostAt), e.node])).toEqual([
      [360, 'n1'],
      [370, 'n2'],
      [380, 'n3'],
      [390, 'n4'],
    ])
  })

  it('the movable pod restarts on B, the pinned pod stays Pending, and the replicated service stays up', () => {
    const view = result.viewAtCue(3)
    expect(view.pods.find(p => p.name === 'photos-2')).toMatchObject({ status: 'Running', alive: true })
    expect(['n5', 'n6']).toContain(view.pods.find(p => p.name === 'photos-2')?.node)
    expect(view.pods.find(p => p.name === 'imprimante-2')).toMatchObject({ status: 'Pending', why: 'hardware' })
    expect(view.service).toMatchObject({ served: 100, failed: 0, down: 0 })
  })

  it('the StatefulSet pod is recreated only after its node is tainted out-of-service', () => {
    expect(result.viewAtCue(3).pods.filter(p => p.workload === 'commandes')).toMatchObject([
      { name: 'commandes-0', status: 'Terminating', alive: false },
    ])
    expect(result.viewAtCue(4).pods.filter(p => p.workload === 'commandes')).toMatchObject([
      { name: 'commandes-0', status: 'Running', alive: true },
    ])
    const firstReady = result.events('pod-ready').find(e => e.workload === 'commandes')
    expect(firstReady?.at).toBeGreaterThan(result.events('out-of-service')[0].at)
  })
})

describe('active/passive', () => {
  it('a backup gives an RPO of 8 h and an RTO of 6 h', () => {
    const { view, run } = playScenario('active-passive-backup')
    expect(run.cues.map(({ at }) => Math.floor(at / HOUR))).toEqual([2, 10, 16])
    expect(view().recoveries).toMatchObject([{ kind: 'backup', rpo: 8 * HOUR, rto: 6 * HOUR }])
    // `longest` is the longest outage. `lost` counts the requests missing from the backup, at 100 per second.
    expect(view().service).toMatchObject({ longest: 6 * HOUR, lost: 8 * 3_600 * 100 })
  })

  it('replication gives an RPO of 3 min and an RTO of 15 min', () => {
    const { view } = playScenario('active-passive-mirror')
    const [{ rpo, rto, kind }] = view().recoveries
    expect(kind).toBe('replica')
    expect(rpo).toBe(3 * 60 * SECOND)
    expect(rto).toBe(15 * 60 * SECOND)
  })
})

describe('active/active', () => {
  const result = playScenario('active-active')
  it('at 40% load, the surviving site serves every request', () => {
    expect(result.viewAtCue(0).service?.loads).toMatchObject([
      { inflow: 200, capacity: 500 },
      { inflow: 200, capacity: 500 },
    ])
    expect(result.viewAtCue(1).service?.loads).toMatchObject([
      { site: 'B', inflow: 400, capacity: 500, collapsed: false },
    ])
    expect(result.viewAtCue(1).service).toMatchObject({ availability: 1, down: 0, lost: 0 })
    expect(result.viewAtCue(1).recoveries).toMatchObject([{ kind: 'restart', rpo: 0, rto: 138 * SECOND }])
  })

  it('at 60% load, the surviving site receives 120% and fails entirely after 50 s', () => {
    expect(result.viewAtCue(2).service?.loads).toMatchObject([
      { site: 'A', inflow: 300, capacity: 500 },
      { site: 'B', inflow: 300, capacity: 500 },
    ])
    expect(result.viewAtCue(2).service).toMatchObject({ served: 600, degraded: 0, failed: 0, availability: 1 })
    const [, lost] = result.events('site-lost')
    expect(result.events('overloaded').map(e => Math.round(e.at - lost.at))).toEqual([50])
    expect(result.viewAtCue(3).service).toMatchObject({ served: 0, degraded: 0, failed: 600 })
    expect(result.viewAtCue(3).service?.loads).toMatchObject([
      { site: 'B', inflow: 600, capacity: 500, collapsed: true },
    ])
  })
})

describe('a single control plane', () => {
  it('restarts automatically after a host loss, but needs a manual restore after a site loss', () => {
    const result = playScenario('mono-cp-local')
    expect(result.view().recoveries).toMatchObject([{ kind: 'restart', rpo: 0, rto: 138 * SECOND }, { kind: 'backup' }])
    expect(result.events('vm-stuck').find(e => e.vm === 'cp1')).toMatchObject({ why: 'site-lost' })
  })

  it('forgets the changes made since its replica was taken', () => {
    const result = playScenario('mono-cp-replicated')
    expect(result.viewAtCue(1).workloads[0]).toMatchObject({ replicas: 5, alive: 5 })
    expect(result.view().workloads[0]).toMatchObject({ replicas: 3, alive: 2 })
    const [{ rpo }] = result.view().recoveries
    expect(rpo).toBeGreaterThan(180 * SECOND)
    expect(rpo).toBeLessThan(300 * SECOND)
  })

  it('restarts in 2 min 18 s on stretched storage, then waits for the leader Lease and the grace period', () => {
    const result = playScenario('mono-cp-stretched')
    expect(result.view().recoveries).toMatchObject([{ vm: 'cp1', kind: 'restart', rpo: 0, rto: 138 * SECOND }])
    const [elected] = result.events('controller-elected').slice(1)
    // The Lease lasts 15 s, and is read at most 4.4 s after it expires.
    const leaseWait = elected.at - result.events('api-restored')[0].at
    expect(leaseWait).toBeGreaterThan(15)
    expect(leaseWait).toBeLessThan(15 + 4.4)
    expect(Math.round(result.events('node-not-ready')[0].at - elected.at)).toBe(50)
    expect(result.view().service).toMatchObject({ served: 300, failed: 0 })
  })
})

// The primary, base-0, runs on n1 in site A with every control plane. The replica and the operator are on B.
describe('a database operator without an API', () => {
  it.each([
    ['mono-cp-lost', 1],
    ['three-zero', 2],
  ] as const)('%s: pods on B run, but the Service points at the dead primary until A returns', (id, quorum) => {
    const result = playScenario(id)
    const { cues } = result.run
    const last = result.viewAtCue(cues.length - 1)
    expect(last).toMatchObject({
      operatorBlocked: true,
      primary: 'base-0',
      controlPlane: { up: 0, quorum, answers: false },
    })
    expect(last.service).toMatchObject({ served: 0, failed: 200 })
    expect(last.pods.filter(p => p.node !== 'n1' && p.workload !== last.operator).every(p => p.alive)).toBe(true)
    expect(result.events('vm-booting')).toEqual([])
    const restoredRun = forkRun(result.run, [
      { at: result.end, id: 'back', action: { type: 'restore-site', site: 'A' } },
    ])
    expect(frameAt<PlatformView>(restoredRun, result.end + 100 * SECOND).view.primary).toBe('base-0')
    expect(frameAt<PlatformView>(restoredRun, result.end + 180 * SECOND).view).toMatchObject({
      primary: 'base-0',
      operatorBlocked: false,
      service: { failed: 0 },
    })
  })

  it('with one control plane, kubectl fails too', () => {
    const result = playScenario('mono-cp-lost')
    expect(result.events('vm-stuck').map(e => e.why)).toEqual(['site-lost', 'site-lost'])
    // A container that crashes is started again by its kubelet, which needs no API for that.
    expect(result.events('container-crashed')).toMatchObject([{ pod: 'boutique-1', node: 'n2' }])
    expect(result.viewAtCue(2).pods.find(p => p.name === 'boutique-1')).toMatchObject({ alive: true, node: 'n2' })
    const { clients, controlPlane } = result.viewAtCue(2)
    expect(clients[0].requests).toMatchObject([{ outcome: 'failed' }])
    expect(controlPlane.members).toBe(1)
  })

  it('with three control planes, the API survives one host loss, and no VM restarts without HA', () => {
    const result = playScenario('three-zero')
    expect(result.viewAtCue(1)).toMatchObject({
      controlPlane: { members: 3, up: 2, answers: true },
      service: { served: 200, failed: 0 },
    })
    expect(result.viewAtCue(1).controlPlane.holder).not.toBe('cp1')
    expect(result.events('vm-stuck').map(e => e.why)).toEqual(Array.from({ length: 4 }, () => 'no-failover'))
  })
})

// Four pods, two on A and two on B, with maxSkew 1. Site A is lost and the API stays up.
describe('topologySpreadConstraints', () => {
  it('DoNotSchedule and Ignore: both replacements stay Pending', () => {
    const view = playScenario('spread-trap').view()
    expect(view.pods.filter(p => p.status === 'Pending').map(p => p.why)).toEqual(['spread', 'spread'])
    expect(view.service?.served).toBe(0)
  })

  it.each(['spread-honor', 'spread-anyway'])('%s: four pods on B', id => {
    const view = playScenario(id).view()
    expect(view.pods.filter(p => p.alive)).toHaveLength(4)
    expect(view.service).toMatchObject({ failed: 0 })
  })
})
