/** What moves in the platform's scene follows the simulation: requests, votes and restarts. */
import { mount } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { shallowRef } from 'vue'
import { rowsAfter } from '../../../../sim/run/rows.ts'
import { frameAt, openRun, playStory, type Run } from '../../../../sim/run/run.ts'
import { loadWorld } from '../../../../sim/run/worlds.ts'
import { TRANSFER_ANIMATION, WITNESS_VOTE_ANIMATION, type PlatformView } from '../../../../sim/ui/platform.ts'
import { byClass, parseShapes } from '../../../../tests/support/motion/shapes.ts'
import { frozenScenario, scenariosOfWorld } from '../../../../tests/support/scenarios.ts'
import { HAS_USER_ACTED } from '../../user-acted.ts'
import { FLOW_CLOCK } from '../../kit/flow-clock.ts'
import { customerFlowsOf } from './customer-flows.ts'
import { layoutOf } from './choose-layout.ts'
import PlatformScene from '../PlatformScene.vue'
import { gatheredVotesOf } from '../votes.ts'

async function play(id: string): Promise<Run> {
  const scenario = frozenScenario(id)
  const run = openRun(await loadWorld(scenario.world), scenario)
  playStory(run)
  return run
}
const viewAt = (run: Run, at: number) => frameAt<PlatformView>(run, at).view
const timesOf = (run: Run, event: string) =>
  [...rowsAfter(run, run.cues[0].at)]
    .filter(({ code }) => run.world.eventTypes[code].name === event)
    .map(({ at }) => at)
const draw = (run: Run, at: number, clock: number | null = 0) =>
  mount(PlatformScene, {
    props: { view: viewAt(run, at), at, interactive: false },
    global: { provide: { [FLOW_CLOCK]: shallowRef(clock) } },
  })

describe('requests', () => {
  it('fail on their routes at the rate that the simulation counts', async () => {
    for (const { id } of scenariosOfWorld('platform')) {
      const run = await play(id)
      for (const { routes, failed } of run.cues.flatMap(({ at }) => viewAt(run, at).service ?? [])) {
        const failing = routes.filter(({ outcome }) => outcome === 'failed' || outcome === 'overloaded')
        expect(
          failing.reduce((sum, { rate }) => sum + rate, 0),
          id,
        ).toBeCloseTo(failed, 1)
      }
    }
  })

  it('follow the load, and never return to a lost VM when the other collapses', async () => {
    const run = await play('active-active-balanced')
    const flows = run.cues
      .map(({ at }) => viewAt(run, at))
      .map(view => customerFlowsOf(view, layoutOf(view, { mode: 'wide' })))
    const percents = flows.map(each =>
      each.map(({ flow }) => Math.round((40 * flows[0][0].flow.periodMs) / flow.periodMs)),
    )
    expect(percents).toEqual([[40, 40], [80], [60, 60], [120]])
    // B's stream is not restarted when A's comes and goes.
    expect(new Set(flows.map(each => each.at(-1)!.key)).size).toBe(1)
  })

  it('fail before the faces change, except in a still picture', async () => {
    const run = await play('cold-open')
    const [lostAt] = timesOf(run, 'site-lost')
    const isRed = (part: string) =>
      [draw(run, lostAt), draw(run, lostAt + 1), draw(run, lostAt, null)].map(scene =>
        scene.get(part).html().includes('--bad'),
      )
    expect(isRed('.customer-requests')).toEqual([true, true, true])
    expect(isRed('.faces')).toEqual([false, true, true])
  })

  it('change with the faces and their sentence once a user has acted', async () => {
    const run = await play('cold-open')
    const [at] = timesOf(run, 'site-lost')
    const scene = mount(PlatformScene, {
      props: { view: viewAt(run, at), at, interactive: false },
      global: { provide: { [FLOW_CLOCK]: shallowRef(0), [HAS_USER_ACTED]: shallowRef(true) } },
    })
    expect(scene.get('.faces').html()).toContain('--bad')
    expect([draw(run, at), scene].map(each => each.get('.users').text() !== '')).toEqual([false, true])
  })
})

it('runs a clock during a wait', async () => {
  const run = await play('three-zero')
  const scene = draw(run, timesOf(run, 'host-lost')[0] + 45_000_000)
  expect(scene.get('.wait-clock').text()).toMatch(/^45/)
})

describe('a failover of VMs', async () => {
  const run = await play('two-one-failover')

  it('announces the witness’s vote only once it has travelled', () => {
    const [decidedAt] = timesOf(run, 'copy-stale')
    const scenes = [-1, 0.8, 1].map(share => draw(run, decidedAt + share * WITNESS_VOTE_ANIMATION.virtualDuration))
    expect(scenes.map(scene => scene.find('.granted-vote[data-from=C][data-to=B]').exists())).toEqual([
      false,
      true,
      false,
    ])
    expect(scenes.map(scene => scene.text().includes('vote pour B'))).toEqual([false, false, true])
  })

  it('grows the VMs upwards, inside the surviving site', () => {
    const [bootAt] = timesOf(run, 'vm-booting')
    const [early, late] = [0.1, 0.9].map(share => {
      const root = parseShapes(draw(run, bootAt + share * TRANSFER_ANIMATION.virtualDuration).html())
      return byClass(byClass(root, 'booting')[0], 'voter')[0]
    })
    expect(Math.min(early.x, late.x)).toBeGreaterThan(layoutOf(viewAt(run, bootAt), { mode: 'wide' }).sites.B.x)
    expect(late.y).toBeLessThan(early.y)
  })

  it('counts a vote of etcd when it arrives', () => {
    const electedAt = timesOf(run, 'etcd-role-changed').findLast(at => !viewAt(run, at - 1).store!.leader)!
    expect(
      draw(run, electedAt - 1)
        .find('.granted-vote')
        .exists(),
    ).toBe(true)
    expect([electedAt - 1, electedAt].map(at => gatheredVotesOf(viewAt(run, at)))).toEqual([1, 3])
  })
})
