/** A line passes through what its traffic passes through. */
import { describe, expect, it } from 'vitest'
import type { PlatformAction } from '../../../../../sim/worlds/platform/actions.ts'
import type { PlatformDescription } from '../../../../../sim/worlds/platform/description.ts'
import { startRun, threeSites } from '../../../../../tests/support/sim/platform/helpers.ts'
import { cut, lose, shop } from '../../../../../tests/support/sim/platform/shop.ts'
import { centreOf, inset, lengthOf, pointAlong, type Box, type Point } from '../../../kit/layout.ts'
import { layoutOf } from '../choose-layout.ts'
import { customerFlowsOf } from '../customer-flows.ts'
import { siteLayoutOf } from '../layout.ts'
import { arrowsOf } from './arrows.ts'
import { platformMapOf } from './layout.ts'
import { loadBalancerPlateOf } from './routes.ts'

const WEB = {
  workloads: [{ name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] }],
  service: { name: 'web', rate: 60, workload: 'web', capacity: 100 },
} as const

function mapAfter(description: PlatformDescription, ...faults: PlatformAction[]) {
  const run = startRun(description)
  for (const fault of faults) run.at(5, fault)
  run.at(15)
  const map = platformMapOf(run.view(), { detail: false })
  return { map, flows: customerFlowsOf(run.view(), map), arrows: arrowsOf(run.view(), map, []) }
}

/** About one per unit of length. */
const pointsOn = (line: readonly Point[]) =>
  Array.from({ length: lengthOf(line) }, (_, i) => pointAlong(line, i / lengthOf(line)))
const passesBy = (line: readonly Point[], { x, y }: Point) =>
  pointsOn(line).some(point => Math.hypot(point.x - x, point.y - y) < 2)
const isInside = ({ x, y }: Point, box: Box) =>
  x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height

describe.each([
  ['A', 'B'],
  ['B', 'A'],
])('with one load balancer, on %s', (entry, other) => {
  const cluster = threeSites(1, 1, { ...WEB, entryPoint: { sites: [entry] } })

  it('takes every customer through it, and never back to the lane of the faces', () => {
    const { map, flows } = mapAfter(cluster)
    const box = siteLayoutOf(map, entry).loadBalancer!
    expect(flows).toHaveLength(2)
    for (const { track } of flows) {
      const points = pointsOn(track)
      const crossing = points.findIndex(point => isInside(point, box) && point.y < centreOf(box).y)
      expect(crossing).toBeGreaterThan(0)
      expect(points.slice(crossing).filter(({ y }) => y > map.rows.pods)).toEqual([])
    }
  })

  it('draws one line from the other site’s kubelets, over the link, to the lost load balancer', () => {
    const { map, arrows } = mapAfter(cluster, lose(entry))
    const lines = arrows.flatMap(each => each.arrows)
    expect(lines).toHaveLength(1)
    expect(isInside(lines[0][0], map.sites[other])).toBe(true)
    expect(passesBy(lines[0], map.links['A–B'].middle)).toBe(true)
    expect(isInside(lines[0].at(-1)!, siteLayoutOf(map, entry).loadBalancer!)).toBe(true)
  })
})

describe.each([
  ['pods', WEB.workloads],
  ['two workloads', [...WEB.workloads, { ...WEB.workloads[0], name: 'photos' }]],
])('with %s', (_, workloads) => {
  const layouts = [{ mode: 'wide' }, { mode: 'wide', detail: true }, { mode: 'narrow' }, { mode: 'portrait' }] as const
  const cases = layouts.flatMap(options => ['A', 'B', 'C'].map(entry => [options, entry] as const))

  it.each(cases)('%j: every customer reaches the load balancer of %s, cut link or not', (options, entry) => {
    const run = startRun(threeSites(1, 1, { ...WEB, workloads, entryPoint: { sites: [entry] } }))
    for (const [seconds, fault] of [[5], [10, cut('A', 'B')], [20, lose(entry)]] as const) {
      run.at(seconds, fault)
      run.at(seconds + 2)
      const layout = layoutOf(run.view(), options)
      const plate = inset(loadBalancerPlateOf(siteLayoutOf(layout, entry).loadBalancer!), -8, -8)
      const flows = customerFlowsOf(run.view(), layout)
      expect(flows.length).toBeGreaterThan(0)
      expect(flows.filter(({ track }) => !pointsOn(track).some(point => isInside(point, plate)))).toEqual([])
    }
  })
})

it('takes the Service’s arrow over the link to a primary on the other site', () => {
  const { map, arrows } = mapAfter({ ...shop(), entryPoint: undefined })
  expect(passesBy(arrows[0].arrows[0], map.links['A–B'].middle)).toBe(true)
})

it('gives the requests that end at a cut a line of their own, which names where they were going', () => {
  const { flows } = mapAfter(threeSites(1, 1, WEB), cut('A', 'B'))
  const [failed, served] = [true, false].map(fails => flows.filter(({ outcome }) => (outcome === 'failed') === fails))
  expect(failed.map(({ from, label }) => [from, label?.text.at(-1)]).sort()).toEqual([
    ['A', 'B'],
    ['B', 'A'],
  ])
  const shared = failed.flatMap(({ track }) => track.filter(point => served.some(each => passesBy(each.track, point))))
  expect(shared).toEqual([])
})

it('draws no request where customers have no pod left to ask', () => {
  const run = startRun(threeSites(1, 1, { ...WEB, workloads: [{ ...WEB.workloads[0], on: ['n2', 'n2'] }] }))
  run.at(5, lose('B'))
  run.at(100)
  expect(run.view().service!.failed).toBe(WEB.service.rate)
  for (const mode of ['wide', 'narrow', 'portrait'] as const)
    expect(customerFlowsOf(run.view(), layoutOf(run.view(), { mode }))).toEqual([])
})

it('starts the Service’s arrow on its caller when a cut stops it', () => {
  const { map, arrows } = mapAfter({ ...shop(), entryPoint: undefined }, cut('A', 'B'))
  const [start] = arrows[0].arrows[0]
  expect(siteLayoutOf(map, 'B').pods.some(({ box }) => isInside(start, box))).toBe(true)
})

it('keeps the routes behind a load balancer off the edges of the nodes, in the detailed view', () => {
  const run = startRun(threeSites(1, 1, { ...WEB, entryPoint: { sites: ['A'] } }))
  const map = platformMapOf(run.view(), { detail: true })
  const cards = map.siteLayouts.flatMap(({ nodes }) => nodes.map(({ box }) => inset(box, -10, 1)))
  const points = customerFlowsOf(run.view(), map).flatMap(({ track }) => pointsOn(track))
  expect(points.length).toBeGreaterThan(0)
  expect(points.filter(point => cards.some(card => isInside(point, card)))).toEqual([])
})

it.each([false, true])('starts the line to a cut between the sites, where the faces are (detail: %s)', detail => {
  const run = startRun(threeSites(1, 1, WEB))
  run.at(5, cut('A', 'B'))
  run.at(15)
  const map = platformMapOf(run.view(), { detail })
  const failed = customerFlowsOf(run.view(), map).filter(({ outcome }) => outcome === 'failed')
  expect(failed.map(({ track }) => isInside(track[0], map.result))).toEqual([true, true])
})
