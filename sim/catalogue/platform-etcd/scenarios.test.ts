/**
 * Checks that the scenarios of Kubernetes with a simulated etcd do what their captions say. `viewAtCue(n)` is the
 * cluster at the nth caption, from 0. In it, `store` is etcd and `controlPlane.answers` means that the API is up.
 */
import { describe, expect, it } from 'vitest'
import { platformEtcd } from '../../worlds/platform-etcd/world.ts'
import type { PlatformEtcdState } from '../../worlds/platform-etcd/sync.ts'
import type { PlatformView } from '../../worlds/platform/view.ts'
import { rowOf } from '../../run/rows.ts'
import { frameAt, openRun, playStory } from '../../run/run.ts'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import { stating } from '../../../tests/support/stating.ts'

const scenarios = scenariosOfWorld('platform-etcd')

function playScenario(id: string) {
  const run = openRun(
    platformEtcd,
    scenarios.find(s => s.id === id)!,
  )
  playStory(run)
  const {
    kernel: { trace },
    state,
  } = run.recorder
  const rows = Array.from({ length: trace.count }, (_, index) => {
    const { at, code, fields } = rowOf(run, index)
    const { name, fields: kinds } = platformEtcd.eventTypes[code]
    return {
      at,
      event: name,
      code,
      fields,
      ...Object.fromEntries(
        kinds.map(([f, kind], i) => [f, platformEtcd.valueLabels(state as never, kind)?.[fields[i]] ?? fields[i]]),
      ),
    } as { at: number; event: string; code: number; fields: readonly number[] } & Record<string, unknown>
  })
  return {
    run,
    state: state as PlatformEtcdState,
    events: (event: string) => rows.filter(r => r.event === event),
    viewAtCue: (index: number) => frameAt<PlatformView>(run, run.cues[index].at).view,
    narrations: (event: string) =>
      rows.filter(r => r.event === event).map(r => platformEtcd.narrate(state as never, r.code, r.fields)),
  }
}

// cp1 and cp2 are on A, cp3 on B. The host of cp1, the etcd leader, is lost before cue 1, and all of A before cue 4.
describe('leader-machine-lost', () => {
  const result = playScenario('leader-machine-lost')
  const { heartbeatInterval, electionTicks } = result.state.store.settings
  const timeout = heartbeatInterval * electionTicks

  it('the API is out from the loss of cp1 to the election of cp2: one to two election timeouts', () => {
    expect(result.viewAtCue(0)).toMatchObject({
      store: { leader: 'cp1', term: 1 },
      controlPlane: { answers: true, up: 3 },
    })
    expect(result.viewAtCue(1)).toMatchObject({
      store: { leader: '' },
      controlPlane: { answers: false, up: 2, quorum: 2 },
    })
    expect(result.viewAtCue(2)).toMatchObject({
      store: { leader: 'cp2', term: 2 },
      controlPlane: { answers: true, up: 2 },
    })
    // The first 'api-restored' event is the initial election.
    const [lost, restored] = [result.events('api-lost')[0].at, result.events('api-restored')[1].at]
    expect(restored - lost).toBeGreaterThan(timeout - heartbeatInterval)
    expect(restored - lost).toBeLessThan(2 * timeout)
    expect(result.events('etcd-role-changed').find(e => e.to === 'leader' && e.member === 'cp2')?.at).toBe(restored)
    expect(result.events('host-lost')[0].at).toBe(lost)
    expect(result.narrations('api-lost')[0]).toEqual(stating('…', 'aucun leader', 'majorité'))
  })

  it('cp1 restarts on the site’s other host and follows the new leader', () => {
    expect(result.events('vm-booting')[0]).toMatchObject({ vm: 'cp1', host: 'esx-a2' })
    // A host is declared lost 18 s after its last heartbeat, and sends one per second.
    const detectionDelay = result.events('vm-booting')[0].at - result.events('host-lost')[0].at
    expect(detectionDelay).toBeGreaterThan(17_000_000)
    expect(detectionDelay).toBeLessThanOrEqual(18_000_000)
    expect(result.viewAtCue(3).store?.members.map(m => m.role)).toEqual(['follower', 'leader', 'follower'])
    // `life` counts the member's starts.
    const back = result.events('etcd-started').find(e => e.member === 'cp1' && e.life === 2)
    const leaderElection = result.events('etcd-role-changed').find(e => e.to === 'leader' && e.member === 'cp2')
    expect(back?.at).toBeGreaterThan(leaderElection?.at ?? Infinity)
  })

  it('after A is lost, cp3 campaigns without success until A returns', () => {
    expect(result.viewAtCue(4)).toMatchObject({
      controlPlane: { answers: false, up: 1, quorum: 2 },
      store: { leader: '' },
    })
    const [lost, back] = [result.events('site-lost')[0].at, result.events('site-restored')[0].at]
    const roleChangesDuringOutage = result.events('etcd-role-changed').filter(e => e.at > lost && e.at < back)
    expect(roleChangesDuringOutage.some(e => e.member === 'cp3' && e.to === 'pre-candidate')).toBe(true)
    expect(roleChangesDuringOutage.some(e => e.to === 'leader' || e.to === 'candidate')).toBe(false)
    expect(result.narrations('api-lost')[1]).toContain('il en faut 2')
    expect(result.viewAtCue(5).controlPlane.answers).toBe(true)
  })
})

// One control plane per site. A is lost, then its cp1 is started on B from a disk replica that is four minutes old.
describe('replica-among-members', () => {
  const result = playScenario('replica-among-members')

  it('losing A removes only a follower, so the API stays up', () => {
    expect(result.events('api-lost')).toEqual([])
    expect(result.viewAtCue(1)).toMatchObject({
      controlPlane: { answers: true, up: 2 },
      store: { leader: 'cp3', term: 1 },
    })
  })

  it('the restored member panics with etcd’s tocommit message', () => {
    const [{ commit, lastIndex }] = result.events('etcd-panicked')
    expect(result.narrations('etcd-panicked')[0]).toContain(
      `tocommit(${String(commit)}) is out of range [lastIndex(${String(lastIndex)})]`,
    )
    const [{ rpo }] = result.events('recovered')
    expect(rpo).toBe(240_000)
    expect(result.narrations('recovered')[0]).toEqual(stating('…', 'disque', '4 min', 'retard'))
    expect(result.viewAtCue(3)).toMatchObject({ controlPlane: { answers: true, up: 2, members: 3 } })
    // A stopped member has an empty role.
    expect(result.viewAtCue(3).store?.members[0]).toMatchObject({ role: '', panicked: true })
    expect(result.viewAtCue(3).vms[0]).toMatchObject({ status: 'running', site: 'B' })
  })

  it('the restored member never catches up, so the question to the audience has one right answer', () => {
    // The scenario's answer "it catches up" waits for cp1 to apply entry 176.
    const caughtUp = result.events('etcd-applied').filter(e => e.member === 'cp1' && e.index === 176)
    expect(caughtUp.every(e => e.at < result.events('site-lost')[0].at)).toBe(true)
  })
})

describe('surviving a site loss', () => {
  it('VM failover restores the API after detection, boot and an election, without losing data', () => {
    const [detectionSeconds, bootSeconds] = [18, 120]
    const { viewAtCue } = playScenario('two-one-failover')
    expect([0, 1, 2, 3].map(i => viewAtCue(i).controlPlane.answers)).toEqual([true, false, false, true])
    expect(viewAtCue(3).vms.map(vm => vm.site)).toEqual(['B', 'B', 'B'])
    expect(viewAtCue(3).recoveries.map(({ rpo }) => rpo)).toEqual([0, 0])
    expect(Math.floor(viewAtCue(3).controlPlane.downtime / 1_000_000)).toBe(detectionSeconds + bootSeconds)
  })

  it('three zones interrupt the API only when the leader is lost', () => {
    // Cues 1, 3 and 5 follow the loss of A, B and C. Each zone returns before the next is lost.
    const { viewAtCue } = playScenario('each-zone-lost')
    for (const i of [1, 3, 5]) expect(viewAtCue(i).controlPlane).toMatchObject({ answers: true, up: 2 })
    expect([1, 3, 5].map(i => Math.ceil(viewAtCue(i).controlPlane.downtime / 1_000_000))).toEqual([2, 2, 0])
  })

  it('two members on each site survive a site loss only with a fifth elsewhere', () => {
    // The fifth member is down at cue 1, site A too at cue 2, and the fifth is back at cue 3.
    const { viewAtCue } = playScenario('two-two-witness')
    expect([1, 2, 3].map(i => viewAtCue(i).controlPlane.answers)).toEqual([true, false, true])
  })
})

describe('a strict spread constraint', () => {
  it.each([
    ['topology-trap', 3, 2],
    ['topology-honor', 2, 4],
    ['topology-third-zone', 1, 2],
  ])('%s: at cue %i, %i pods out of four run', (id, cue, alive) => {
    const { workloads, pods } = playScenario(id).viewAtCue(cue)
    expect(workloads[0]).toMatchObject({ replicas: 4, alive })
    expect(pods.filter(pod => pod.why === 'spread')).toHaveLength(4 - alive)
  })

  it('ignores a zone without workers under nodeTaintsPolicy: Honor', () => {
    const strictScenarioJson = JSON.stringify(scenarios.find(({ id }) => id === 'topology-third-zone'))
    const run = openRun(platformEtcd, JSON.parse(strictScenarioJson.replace('"hard"', '"honor"')))
    expect(frameAt<PlatformView>(run, 50_000_000).view.workloads[0].alive).toBe(4)
  })
})
