import { expect, it } from 'vitest'
import { startRun, threeSites } from '../../../../../tests/support/sim/platform/helpers.ts'
import { centreOf } from '../../../kit/layout.ts'
import { layoutOf } from '../choose-layout.ts'
import { podBox } from '../layout.ts'

const service = { name: 'w0', rate: 60, workload: 'w0', capacity: 100 }
const workloadsOf = (count: number, replicas: number) =>
  Array.from({ length: count }, (_, i) => ({ name: `w${i}`, kind: 'deployment' as const, replicas }))

const cases = (['wide', 'narrow', 'portrait'] as const).flatMap(mode =>
  [2, 3, 4].flatMap(count => [1, 5, 12].map(replicas => ({ mode, count, replicas }))),
)

it.each(cases)('keeps each pod in its band and on its site, and the A–B link above the bands: %j', each => {
  const view = startRun(threeSites(2, 2, { workloads: workloadsOf(each.count, each.replicas), service })).view()
  const layout = layoutOf(view, each)
  expect(layout.links['A–B'].middle.y).toBeGreaterThan(layout.sites.C.height)
  expect(layout.links['A–B'].middle.y).toBeLessThan(layout.bands![0].box.y)
  for (const pod of view.pods) {
    const { x, y } = centreOf(podBox(layout, pod.name)!)
    const band = layout.bands!.find(({ box }) => y > box.y && y < box.y + box.height)
    const site = view.sites.find(
      ({ name }) => x > layout.sites[name].x && x < layout.sites[name].x + layout.sites[name].width,
    )
    expect([band?.name, site?.name]).toEqual([pod.workload, view.nodes.find(({ name }) => name === pod.node)!.site])
  }
})

it('draws no bands where they would leave out a load balancer', () => {
  const view = startRun(
    threeSites(1, 1, { workloads: workloadsOf(2, 1), service, entryPoint: { sites: ['A'] } }),
  ).view()
  expect(layoutOf(view, { mode: 'wide' }).bands).toBeUndefined()
})
