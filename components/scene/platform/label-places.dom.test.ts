/** On the map, a label is nearer to its subject than to anything else, and a line joins what it is about. */
import { describe, expect, it } from 'vitest'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { filmAfter } from '../../../tests/support/motion/messages.ts'
import {
  boundsOf,
  byClass,
  distanceTo,
  findAll,
  overlapOf,
  parseShapes,
  textsIn,
  type Shape,
} from '../../../tests/support/motion/shapes.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'
import { pointAlong } from '../kit/layout.ts'

async function pictureAt(id: string, cue: number) {
  const [{ markup }] = await filmAfter(frozenScenario(id), { cue, actions: [], seconds: 0 })
  return parseShapes(markup)
}

const gapBetween = (a: Shape, b: Shape) => -overlapOf(boundsOf(a), boundsOf(b))
const gapToNearest = (label: Shape, shapes: Shape[]) => Math.min(...shapes.map(shape => gapBetween(label, shape)))
const textLike = (root: Shape, pattern: RegExp) => textsIn(root).find(({ text }) => pattern.test(text))!
const withAttribute = (root: Shape, name: string, value: string) =>
  findAll(root, ({ attributes }) => attributes[name] === value)

function middleYOf(shape: Shape): number {
  const { top, bottom } = boundsOf(shape)
  return (top + bottom) / 2
}

it.each([0, 2, 3])('counts a zone’s pods nearer to its nodes than to its control planes, at cue %i', async cue => {
  const root = await pictureAt('topology-trap', cue)
  const counts = byClass(root, 'pod-count')
  expect(counts).toHaveLength(2)
  for (const count of counts)
    expect(gapToNearest(count, withAttribute(root, 'data-group', 'nodes'))).toBeLessThan(
      gapToNearest(count, byClass(root, 'voter')),
    )
})

it.each([
  { type: 'lose-site', site: 'C' },
  { type: 'cut', from: 'A', to: 'B' },
])('passes the Service and its arrow under the third site on a phone, after %j', async action => {
  const failure = { actions: [action], seconds: 5 }
  const { scenario } = await frozenStart('operator-promotes', 0)
  const [{ markup }] = await filmAfter(scenario, failure, { narrow: true })
  const root = parseShapes(markup)
  const walls = boundsOf(byClass(root, 'site')[2])
  const [service] = byClass(root, 'service')
  const [line] = findAll(service, ({ tag }) => tag === 'path')
  const numbers = line.attributes.d.match(/[\d.]+/g)!.map(Number)
  const corners = numbers.flatMap((x, i) => (i % 2 === 0 ? { x, y: numbers[i + 1] } : []))
  const samples = Array.from({ length: 101 }, (_, i) => pointAlong(corners, i / 100))
  expect(samples.filter(point => distanceTo(walls, point) === 0)).toEqual([])
  expect(boundsOf(textLike(service, /Service/)).top).toBeGreaterThan(walls.bottom)
})

describe('compared workloads', () => {
  it.each([0, 1, 2, 3])(
    'each have their name and their pods in one band, in the scenario’s order, at cue %i',
    async cue => {
      const root = await pictureAt('site-loss-raft', cue)
      const bands = byClass(root, 'band')
      expect(bands.map(band => textsIn(band)[0].text)).toEqual(['vitrine', 'photos', 'imprimante', 'commandes'])
      expect(bands.map(middleYOf)).toEqual(bands.map(middleYOf).toSorted((a, b) => a - b))
      for (const band of bands) {
        const pods = withAttribute(root, 'data-group', textsIn(band)[0].text)
        expect(pods.length).toBeGreaterThan(0)
        for (const pod of pods) expect(Math.abs(middleYOf(pod) - middleYOf(band))).toBeLessThan(5)
      }
    },
  )

  it('wait for nobody once their node is out of service, even if its pod is still there', async () => {
    const actions = [{ type: 'out-of-service', node: 'n2' }]
    const [{ markup }] = await filmAfter(frozenScenario('site-loss-raft'), { cue: 3, actions, seconds: 0.01 })
    const cells = withAttribute(parseShapes(markup), 'data-name', 'commandes')
    expect(cells.map(cell => textsIn(cell).map(({ text }) => text))).toEqual([['n2 hors service'], []])
  })
})

describe('VMs that restart on the other site', () => {
  it('are nearer to the label of their restart than the disks are', async () => {
    const root = await pictureAt('two-one-failover', 2)
    const label = textLike(root, /vSphere/)
    expect(gapToNearest(label, byClass(root, 'booting'))).toBeLessThan(gapToNearest(label, byClass(root, 'storage')))
  })

  it('get their heartbeats on lines that start at the leader', async () => {
    const root = await pictureAt('two-one-failover', 3)
    const leader = byClass(byClass(root, 'leader')[0], 'voter')[0]
    const starts = withAttribute(root, 'stroke-dasharray', '1 9')[0].children.map(({ attributes }) => {
      const [x, y] = attributes.d.match(/[\d.]+/g)!.map(Number)
      return { x, y }
    })
    expect(starts.map(start => distanceTo(boundsOf(leader), start) < 10)).toEqual([true, true])
  })
})
