import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { linkName } from '../../../core/drawing/link-name.ts'
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import { arbitraryPlacement } from '../../../tests/support/etcd-placement.ts'
import type { Point } from '../kit/layout.ts'
import { layoutOf } from './layout.ts'
import { placeOf, radiusOf } from './routes.ts'
import { tripOf } from './trips.ts'

const DOT = { width: 4, height: 4 }
const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y)
const viewWith = (links: object[]) => ({ members: [], links }) as unknown as EtcdView

const cases = fc
  .tuple(arbitraryPlacement, fc.constantFrom('slide', 'detail', 'portrait', 'narrow'), fc.nat(), fc.nat())
  .map(([placement, format, i, j]) => {
    const senders = [...placement.members, ...placement.clients]
    const [from, to] = [senders[i % senders.length], placement.members[j % placement.members.length]]
    return {
      layout: layoutOf(placement, format),
      ends: { from: from.name, to: to.name },
      sites: { from: from.site, to: to.site },
    }
  })
  .filter(({ ends }) => ends.from !== ends.to)
const acrossSites = cases.filter(({ sites }) => sites.from !== sites.to)
const SEEDED = { seed: 1, numRuns: 100 }

it('goes from the sender’s edge to the receiver’s, and through no member', () => {
  const property = fc.property(cases, ({ layout, ends }) => {
    const { whole } = tripOf(viewWith([]), layout, ends, DOT)!
    const gapTo = (name: string, point: Point) =>
      distance(point, placeOf(layout, name)!) - radiusOf(placeOf(layout, name)!)
    expect(Math.max(gapTo(ends.from, whole[0]), gapTo(ends.to, whole.at(-1)!))).toBeLessThan(20)
    expect(Object.keys(layout.members).filter(name => whole.some(point => gapTo(name, point) < 0))).toEqual([])
  })
  fc.assert(property, SEEDED)
})

it('follows the drawn link between two sites, and stops short of its cut', () => {
  const property = fc.property(acrossSites, ({ layout, ends, sites }) => {
    const { middle } = layout.links[linkName(sites)]
    const { whole, travelled } = tripOf(viewWith([{ kind: 'site', ...sites, cut: 'both' }]), layout, ends, DOT)!
    expect(travelled.length).toBeLessThanOrEqual(whole.findIndex(point => distance(point, middle) < 10))
    expect(distance(travelled.at(-1)!, middle)).toBeLessThan(40)
  })
  fc.assert(property, SEEDED)
})

it('has no trip to something that is not in the scene', () => {
  const layout = layoutOf({ sites: ['A'], members: [{ name: 'm1', site: 'A' }], clients: [] })
  expect(tripOf(viewWith([]), layout, { from: 'm1', to: 'm9' }, DOT)).toBeNull()
})
