/** Tests the drawing of the customers' requests against what the simulated traffic counts. */
import { mount } from '@vue/test-utils'
import { nextTick, shallowRef } from 'vue'
import { describe, expect, it } from 'vitest'
import { MINUTE, SECOND } from '../../../../sim/kernel/time.ts'
import type { PlatformAction } from '../../../../sim/worlds/platform/actions.ts'
import type { PlatformDescription } from '../../../../sim/worlds/platform/description.ts'
import type { PlatformView } from '../../../../sim/worlds/platform/view.ts'
import {
  boundsOf,
  byClass,
  distanceTo,
  nameOf,
  parseShapes,
  radiusOf,
} from '../../../../tests/support/motion/shapes.ts'
import { startRun } from '../../../../tests/support/sim/platform/helpers.ts'
import { cut, lose, shop } from '../../../../tests/support/sim/platform/shop.ts'
import { FLOW_CLOCK } from '../../kit/flow-clock.ts'
import { centreOf } from '../../kit/layout.ts'
import { CUSTOMERS } from '../../kit/message-ends.ts'
import type { SceneProps } from '../../kit/props.ts'
import { HAS_USER_ACTED } from '../../user-acted.ts'
import PlatformScene from '../PlatformScene.vue'
import { requestFlowsOf, writeFlowsOf } from './flows.ts'
import { requestLayoutOf } from './layout.ts'
import { partsOf } from './parts.ts'
import RequestScene from './RequestScene.vue'

function viewsAfter(description: PlatformDescription, faults: PlatformAction[], ...seconds: number[]): PlatformView[] {
  const run = startRun(description)
  for (const fault of faults) run.at(5, fault)
  return seconds.map(delay => {
    run.at(5 + delay)
    return run.view()
  })
}

const MODES = [{}, { portrait: true }]

const draw = (view: PlatformView, props: Partial<SceneProps> = {}) =>
  mount(PlatformScene, { props: { view, at: 0, interactive: true, ...props } })
const wideLayoutOf = (view: PlatformView) => requestLayoutOf(view, 'wide', lastingPartsOf(view))
const lastingPartsOf = (view: PlatformView) => partsOf(view, { focus: [], comparison: false, hasFailureLasted: true })
const requestsOf = (view: PlatformView, layout = wideLayoutOf(view)) =>
  requestFlowsOf(view, layout, lastingPartsOf(view))
const writesOf = (view: PlatformView) =>
  writeFlowsOf(view, wideLayoutOf(view)).map(({ key, outcome }) => `${key} ${outcome}`)
const vipsOf = (view: PlatformView, showsControlPlane = true) =>
  draw(view, { showsControlPlane })
    .findAll('.load-balancer')
    .map(each => each.classes('holder'))

it('sends the customers to each pod in turn, more often under load', () => {
  const [[view], [busy]] = [viewsAfter(shop(), [], 0), viewsAfter(shop(), [{ type: 'set-rate', rate: 300 }], 1)]
  const [inbound, toA, toB] = requestsOf(view).map(({ flow }) => flow)
  expect([toA.periodMs, toB.periodMs]).toEqual([2 * inbound.periodMs, 2 * inbound.periodMs])
  expect(toB.offsetMs! - toA.offsetMs!).toBe(inbound.periodMs)
  expect(requestsOf(busy)[0].flow.periodMs).toBeLessThan(inbound.periodMs)
})

it.each([[[cut('A', 'B')]], [[lose('B')]], [[lose('C')]], [[cut('A', 'B'), cut('A', 'C')]]])(
  'keeps the voters, the pods and the VIP in their places while a failure lasts: %j',
  faults => {
    const [before, after] = [0, 360].map(seconds => {
      const [view] = viewsAfter(shop(), faults, seconds)
      const root = parseShapes(draw(view, { at: (5 + seconds) * 1_000_000 }).html())
      const voters = byClass(root, 'voter').map(voter => [nameOf(voter), voter.x, voter.y])
      const onA = byClass(byClass(root, 'site')[0], 'pod').map(boundsOf)
      return { voters, onA, vips: byClass(root, 'holder').map(boundsOf) }
    })
    expect(before.voters).toHaveLength(3)
    expect(after).toEqual(before)
  },
)

describe('a Service that keeps requests in their zone from the start', () => {
  const [view] = viewsAfter(shop({ hasSettings: true }), [], 0)
  const machineCountOf = (view: PlatformView, props = {}) => draw(view, props).findAll('.vm, .workers').length

  it.each(['wide', 'portrait'] as const)('has its databases and their copies above the requests: %s', mode => {
    const layout = requestLayoutOf(view, mode, lastingPartsOf(view))
    const databases = Object.values(layout.places).map(places => centreOf(places.databases).y)
    expect(databases).toEqual(Array(3).fill(layout.links['A–C'].middle.y))
    const copies = writeFlowsOf(view, layout).filter(({ from, to }) => from !== to)
    const lowestPoints = copies.map(({ line }) => Math.max(...line.map(({ y }) => y)))
    expect(lowestPoints).toEqual(['A–B', 'A–C'].map(link => layout.links[link].middle.y))
    expect(centreOf(layout.places.A.service).y).toBe(layout.links['A–B'].middle.y)
  })

  it('leaves out the voters and the workers, even after a long cut', () => {
    const [afterCut] = viewsAfter(shop({ hasSettings: true }), [cut('A', 'B')], 360)
    expect([machineCountOf(view), machineCountOf(afterCut, { at: 365 * SECOND })]).toEqual([0, 0])
  })

  it.each([{ focus: ['cpA'] }, { focus: ['labels'] }, { showsControlPlane: true }])('draws them for %j', props => {
    expect(machineCountOf(view, props)).toBe(5)
  })

  it('differs from one that is set during the run, which moves nothing', () => {
    const [later] = viewsAfter(shop(), [{ type: 'enable-setting', setting: 'trafficDistribution' }], 1)
    expect(machineCountOf(later)).toBe(5)
  })
})

it.each([[lose('B')], [cut('B', 'C')]])('keeps the databases after a visitor’s failure: %j', fault => {
  const [view] = viewsAfter(shop(), [cut('A', 'B'), fault], 60)
  const global = { provide: { [HAS_USER_ACTED]: shallowRef(true) } }
  const scene = mount(PlatformScene, { props: { view, at: 65 * SECOND, interactive: true }, global })
  expect(scene.findAll('.pod[data-group=db]')).toHaveLength(2)
})

it.each([[[lose('A')]], [[cut('A', 'B'), lose('A')]]])('draws no write under the requests to a lost A: %j', faults => {
  const [view] = viewsAfter(shop(), faults, 20)
  expect(requestsOf(view)).toContainEqual(expect.objectContaining({ from: 'B', to: 'A', outcome: 'failed' }))
  expect(writesOf(view)).toEqual([])
})

it.each([[[]], [[cut('A', 'B')]]])('says that the third site’s restored control plane starts: %j', faults => {
  const run = startRun(shop())
  for (const fault of [...faults, lose('C')]) run.at(5, fault)
  run.at(60, { type: 'restore-site', site: 'C' })
  run.at(80)
  const site = draw(run.view(), { at: 80 * SECOND }).get('.site[data-name=C]')
  expect(site.findAll('text').map(each => each.text())).toEqual(['Site C', 'cpC', 'démarre'])
})

it('counts from the first cut after a second one', () => {
  const run = startRun(shop())
  for (const to of ['B', 'C']) run.at(5, cut('A', to))
  run.at(105, cut('B', 'C'))
  const clocks = [106, 125].map(seconds => {
    run.at(seconds)
    return draw(run.view(), { at: seconds * SECOND }).get('.wait-clock')
  })
  expect(clocks.map(clock => clock.text().replaceAll(/\s/g, ' '))).toEqual([
    'coupé depuis 1 min 41 s',
    'coupé depuis 2 min',
  ])
})

it('keeps a named drawing when a workload is added, and needs no database for it', () => {
  const extra = { name: 'photos', kind: 'deployment', replicas: 1, on: ['n1'] } as const
  const larger = { ...shop(), workloads: [extra, ...shop().workloads!] }
  const sceneOf = (description: PlatformDescription) => draw(viewsAfter(description, [], 0)[0])
  expect(sceneOf(larger).findComponent(RequestScene).exists()).toBe(false)
  expect(
    sceneOf({ ...shop(), settings: { drawing: 'sites' } })
      .findComponent(RequestScene)
      .exists(),
  ).toBe(false)
  const named = sceneOf({ ...larger, database: undefined, settings: { drawing: 'requests' } })
  expect(named.findComponent(RequestScene).exists()).toBe(true)
  expect(named.text()).not.toContain('photos')
})

describe('with the link between A and B cut', () => {
  it('ends one request in two on the link, from A towards B, beside Ready workers', () => {
    const [view] = viewsAfter(shop(), [cut('A', 'B')], 360)
    const layout = wideLayoutOf(view)
    const failing = requestsOf(view, layout).filter(({ outcome }) => outcome === 'failed')
    expect(failing).toMatchObject([{ from: 'A', to: 'B' }])
    expect(failing[0].flow.route.at(-1)!.x).toBeLessThan(layout.links['A–B'].middle.x)
    const scene = draw(view, { at: 365_000_000, focus: ['kubectl'] })
    expect(scene.findAll('.report')).toHaveLength(2)
    expect(
      scene
        .findAll('.terminal')
        .map(each => each.text())
        .join(),
    ).toMatch(/n1\s+Ready.*n2\s+Ready/)
    expect(scene.get('.users').text()).toMatch(/1\D+2/)
    expect(draw(view, { at: 365_000_000 }).get('.wait-clock').text()).toMatch(/coupé\D+6\smin/)
  })

  it('draws no report from a worker that has lost C too', () => {
    const [view] = viewsAfter(shop(), [cut('A', 'B'), cut('B', 'C')], 15)
    expect(lastingPartsOf(view).readySites).toEqual([])
  })

  it('draws no report to an API that has lost its quorum', () => {
    const run = startRun(shop())
    run.at(5, cut('A', 'B'))
    for (const name of ['cpA', 'cpB']) run.at(60, { type: 'stop-part', part: 'vm', name })
    run.at(61)
    expect(lastingPartsOf(run.view()).readySites).toEqual([])
  })

  it('draws no report from a side where one of the framed workers is off', () => {
    const [view] = viewsAfter(shop(), [cut('A', 'B')], 60)
    const pods = view.pods.map(pod => (pod.name === 'db-1' ? { ...pod, workload: 'web', node: 'off' } : pod))
    const nodes = [...view.nodes, { ...view.nodes.find(({ site }) => site === 'B')!, name: 'off', running: false }]
    expect([view, { ...view, pods, nodes }].map(each => lastingPartsOf(each).readySites)).toEqual([['A', 'B'], ['A']])
  })

  it('changes the faces only after the pause in which a request fails', async () => {
    const [view] = viewsAfter(shop(), [cut('A', 'B')], 0)
    const global = { provide: { [FLOW_CLOCK]: shallowRef(0) } }
    const scene = mount(PlatformScene, { props: { view, at: 5_000_000, interactive: false }, global })
    expect(scene.get('.faces').html()).not.toContain('--bad')
    await scene.setProps({ at: 5_000_001 })
    expect(scene.get('.faces').html()).toContain('--bad')
  })

  it('also fails the calls to the database when customers enter by B', () => {
    const stayInZone = { type: 'enable-setting', setting: 'trafficDistribution' } as const
    const [view] = viewsAfter(shop({ entries: ['B', 'A'] }), [stayInZone, cut('A', 'B')], 20)
    expect(writesOf(view)).toEqual(['pod B A failed'])
  })

  it('serves everyone on A with the settings, copies the writes to C, and takes the VIP from B', () => {
    const [early, late] = viewsAfter(shop({ hasSettings: true }), [cut('A', 'B')], 10, 60)
    expect(writesOf(late)).toEqual(['pod A A kept', 'database A C kept'])
    expect([vipsOf(early), vipsOf(late)]).toEqual([
      [true, true],
      [true, false],
    ])
  })

  it('leaves on standby the VIP that no customer uses, outside a comparison', () => {
    const [view] = viewsAfter(shop(), [cut('A', 'B')], 10)
    expect([vipsOf(view), vipsOf(view, false)]).toEqual([
      [true, true],
      [true, false],
    ])
  })

  it.each([{}, { narrow: true }])('shows the workers’ zones when a cue or the Service uses them: %j', props => {
    const run = startRun(shop())
    run.at(5, cut('A', 'B'))
    run.at(365)
    const zonesOf = (focus: string[]) =>
      draw(run.view(), { at: 365_000_000, focus, ...props })
        .text()
        .match(/zone=[A-C]/g)
    expect([zonesOf([]), zonesOf(['labels'])]).toEqual([null, ['zone=A', 'zone=B']])
    run.at(365, { type: 'enable-setting', setting: 'trafficDistribution' })
    run.at(366)
    expect(zonesOf([])).toEqual(['zone=A', 'zone=B'])
    // That cure only works on the primary's side.
    expect(
      draw(run.view(), { at: 366_000_000, ...props })
        .get('.site[data-name=A]')
        .text(),
    ).toContain('primaire')
  })
})

it('shows both primaries and counts the lost purchases while A is cut off', () => {
  const [view] = viewsAfter(shop(), [cut('A', 'B'), cut('A', 'C')], 150)
  const scene = draw(view)
  expect(scene.findAll('.site').map(site => site.text().includes('primaire'))).toEqual([true, true, false])
  expect(writesOf(view)).toEqual(['pod A A lost'])
  expect(view.service!.lost).toBeGreaterThan(0)
  expect(scene.get('.users').text().replaceAll(/\D/g, '')).toBe(String(view.service!.lost))
})

it('counts the purchases that only A has, and shows the operator before its promotion loses them', () => {
  const seconds = Array.from({ length: 15 }, (_, i) => 10 * (i + 1))
  const views = viewsAfter(shop(), [cut('A', 'B'), cut('A', 'C')], ...seconds)
  const promoting = views.find(view => view.managedDatabase!.successor === 'db-1')!
  expect([views[0], promoting].map(view => draw(view).find('.promotion').exists())).toEqual([false, true])
  expect(promoting.service!.lost).toBe(0)
  const count = Number(draw(promoting).get('.users').text().replaceAll(/\D/g, ''))
  expect(count / promoting.service!.served).toBeCloseTo(seconds[views.indexOf(promoting)], -1)
})

it('tells how far back a restored etcd has gone', () => {
  const [view] = viewsAfter(shop(), [], 0)
  const recoveries = [{ ...view.recoveries[0], rpo: 43 * MINUTE }]
  const restored = { ...view, recoveries, controlPlane: { ...view.controlPlane, members: 1, up: 1, quorum: 1 } }
  expect(draw(view).find('.loss').exists()).toBe(false)
  expect(draw(restored).get('.loss').text()).toMatch(/etcd\D+43/)
})

describe('a database that is made synchronous after losing purchases', () => {
  function runWithLosses() {
    const description = shop({ hasSettings: true })
    const run = startRun({ ...description, database: { ...description.database!, synchronous: false } })
    for (const to of ['B', 'C']) run.at(5, cut('A', to))
    return run
  }
  const enable = { type: 'enable-setting', setting: 'synchronous' } as const
  const shownCountOf = (view: PlatformView) => Number(draw(view).get('.users').text().replaceAll(/\D/g, ''))

  it.each([20, 150, 500])('keeps their count if A is still cut off, at %i s', seconds => {
    const run = runWithLosses()
    run.at(seconds, enable)
    run.at(700)
    const { lost, failed } = run.view().service!
    expect([lost > 0, failed, shownCountOf(run.view())]).toEqual([true, 0, lost])
  })

  it.each([true, false])('starts a new count only if the primary is back on A: %s', isBack => {
    const run = runWithLosses()
    for (const to of ['B', 'C']) run.at(150, { type: 'heal', from: 'A', to })
    if (isBack) {
      run.at(500, { type: 'stop-part', part: 'pod', name: 'db-1' })
      run.at(600, { type: 'start-part', part: 'pod', name: 'db-1' })
    }
    run.at(700, enable)
    expect(shownCountOf(run.view()) === 0).toBe(isBack)
  })
})

it('draws the control planes and opens their menu', async () => {
  const [view] = viewsAfter(shop(), [], 0)
  expect(draw(view).findAll('.vm')).toHaveLength(3)
  const scene = draw(view, { showsControlPlane: true, portrait: true })
  for (const voter of scene.findAll('.vm')) await voter.trigger('click')
  expect(scene.emitted('open')!.map(([target]) => target)).toEqual(
    ['cpA', 'cpB', 'cpC'].map(name => ({ kind: 'vm', name })),
  )
})

it.each(MODES)('moves a vote from its voter to the candidate: %j', props => {
  const [view] = viewsAfter(shop(), [lose('A')], 1)
  const voteMessages = [{ kind: 'granted', from: 'cpC', to: 'cpB', sentAt: 0, arrivesAt: 10 }] as const
  const store = {
    name: 'etcd',
    leader: '',
    term: 2,
    quorum: 2,
    isSplit: false,
    lostWrites: 0,
    members: [],
    candidateVotes: 1,
    voteMessages,
  }
  const [start, end] = [0, 10].map(at => {
    const root = parseShapes(draw({ ...view, store }, { at, showsControlPlane: true, ...props }).html())
    const vote = boundsOf(byClass(root, 'granted-vote')[0])
    const [nearest] = byClass(root, 'voter').toSorted((a, b) => distanceTo(vote, a) - distanceTo(vote, b))
    const gap = distanceTo(vote, nearest) - radiusOf(nearest)
    return { voter: nameOf(nearest), isBeside: gap >= 0 && gap < radiusOf(nearest) }
  })
  expect([start, end]).toEqual(['cpC', 'cpB'].map(voter => ({ voter, isBeside: true })))
})

const FAILURES = [[lose('A')], [lose('B')], [lose('C')], [cut('A', 'B')], [cut('A', 'B'), cut('A', 'C')]]

it.each([{}, { entries: ['B'] }, { hasSettings: true }, { hasSettings: true, entries: ['B', 'A'] }])(
  'fails as many requests as the traffic does, on routes inside the canvas: %j',
  options => {
    for (const view of FAILURES.flatMap(faults => viewsAfter(shop(options), faults, 1, 10, 45, 100, 420))) {
      for (const layout of [
        wideLayoutOf(view),
        requestLayoutOf(view, 'portrait', partsOf(view, { focus: [], comparison: true, hasFailureLasted: false })),
      ]) {
        const requests = requestsOf(view, layout)
        const rateOf = (flows: typeof requests) => flows.reduce((sum, { flow }) => sum + 1 / flow.periodMs, 0)
        const failedShare =
          rateOf(requests.filter(({ outcome }) => outcome === 'failed')) /
          rateOf(requests.filter(({ from }) => from === CUSTOMERS))
        expect(failedShare).toBeCloseTo(view.service!.failed / view.service!.rate)
        const points = [...requests, ...writeFlowsOf(view, layout)].flatMap(({ flow }) => flow.route)
        expect(points.filter(({ x, y }) => !(x > 0 && x < layout.width && y > 0 && y < layout.height))).toEqual([])
      }
    }
  },
)

it.each([[[]], [[lose('A')]]])('starts the customers’ line at their faces on a phone: %j', faults => {
  const [view] = viewsAfter(shop(), faults, 150)
  const layout = requestLayoutOf(view, 'narrow', lastingPartsOf(view))
  const faces = byClass(parseShapes(draw(view, { narrow: true }).html()), 'faces')[0].children
  const [[start]] = requestsOf(view, layout)[0].entryLines!
  const gaps = faces.map(face => distanceTo(boundsOf(face), start))
  expect(Math.min(...gaps)).toBeLessThan(layout.grid.podRadius)
})

describe.each(MODES)('%j', props => {
  const pictureOf = (faults: PlatformAction[], seconds: number, focus: string[] = []) =>
    draw(viewsAfter(shop(), faults, seconds)[0], { at: (5 + seconds) * SECOND, focus, ...props })

  it('has each side’s pod inside its worker, and its database under it', () => {
    const sides = byClass(parseShapes(pictureOf([], 0, ['db']).html()), 'site').slice(0, 2)
    for (const side of sides) {
      const [frame, pod, database] = [...byClass(side, 'workers'), ...byClass(side, 'pod')].map(boundsOf)
      const margins = [pod.left - frame.left, pod.top - frame.top, frame.right - pod.right, frame.bottom - pod.bottom]
      expect(Math.min(...margins)).toBeGreaterThan(0)
      expect(database.top).toBeGreaterThan(frame.bottom)
    }
  })

  it.each<[string, PlatformAction[], string[], number]>([
    ['nothing fails', [], [], 0],
    ['only requests cross a cut', [cut('A', 'B')], [], 0],
    ['the third site is lost', [lose('C')], [], 0],
    ['the zones have labels', [cut('A', 'B')], ['labels'], 1],
    ['one is in focus', [], ['db-1'], 2],
    ['the primary is lost', [lose('A')], [], 2],
    ['the primary is cut off', [cut('A', 'B'), cut('A', 'C')], [], 2],
  ])('draws the databases that matter when %s', (_, faults, focus, count) => {
    expect(pictureOf(faults, 20, focus).findAll('.pod[data-group=db]')).toHaveLength(count)
  })

  it('moves the VIP to its standby site, and keeps none on standby in a lost one', () => {
    const looksOf = (faults: PlatformAction[]) =>
      pictureOf(faults, 20)
        .findAll('.load-balancer')
        .map(each => ['holder', 'standby'].find(look => each.classes(look)))
    expect([[], [lose('A')], [lose('B')]].map(looksOf)).toEqual([
      ['holder', 'standby'],
      [undefined, 'holder'],
      ['holder', undefined],
    ])
  })

  it('draws the arrows alone in a still picture, and messages on their way as soon as it moves', async () => {
    const [view] = viewsAfter(shop({ hasSettings: true }), [], 0)
    const clock = shallowRef<number | null>(null)
    const global = { provide: { [FLOW_CLOCK]: clock } }
    const scene = mount(PlatformScene, { props: { view, at: 0, interactive: false, ...props }, global })
    const counts = () => ['.request, .write', '.flow > g'].map(selector => scene.findAll(selector).length)
    expect(counts()).toEqual([5, 0])
    clock.value = 100_001
    await nextTick()
    expect(counts()[0]).toBe(5)
    expect(counts()[1]).toBeGreaterThan(1)
  })
})

it.each(['A', 'B'])('has no tick under %s once it is lost', site => {
  const root = parseShapes(draw(viewsAfter(shop(), [lose(site)], 60)[0]).html())
  const [tally, walls] = [byClass(root, 'tally')[0], byClass(root, 'off')[0].children[0]].map(boundsOf)
  expect(Math.max(tally.left - walls.right, walls.left - tally.right)).toBeGreaterThan(0)
})

it('ends the customers’ line on the lost Service when the only load balancer is lost', () => {
  const [view] = viewsAfter(shop({ entries: ['A'] }), [lose('A')], 60)
  const service = boundsOf(byClass(parseShapes(draw(view).html()), 'service')[0])
  expect(requestsOf(view).map(({ line }) => distanceTo(service, line.at(-1)!) < 2)).toEqual([true])
})

it('sends each request straight from the Service to a pod', () => {
  const [view] = viewsAfter(shop(), [], 0)
  const lines = requestsOf(view).filter(({ outcome }) => outcome === 'served')
  expect(lines.map(({ line }) => new Set(line.map(({ y }) => y)).size)).toEqual([1, 1])
})

it('is short enough upright for a phone to show a title, a caption and two rows of choices with it', () => {
  // At 390 × 664, those leave 332 px, and the smallest text must keep 12 px.
  const [view] = viewsAfter(shop(), [], 0)
  const { height, grid } = requestLayoutOf(view, 'portrait', lastingPartsOf(view))
  expect((height * 12) / grid.textSize).toBeLessThanOrEqual(332)
})
