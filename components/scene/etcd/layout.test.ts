/** Tests the positions of members and clients in the etcd drawing. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import type { EtcdDescription } from '../../../sim/worlds/etcd/description.ts'
import { CANVAS, inset, ROOF_HEIGHT, ROOF_TOP, type Box } from '../kit/layout.ts'
import { arbitraryPlacement } from '../../../tests/support/etcd-placement.ts'
import { layoutOf, type Format, type Placement } from './layout.ts'

const scenarios = scenariosOfWorld('etcd')

const contains = (a: Box, b: Box) =>
  a.x <= b.x && a.y <= b.y && b.x + b.width <= a.x + a.width && b.y + b.height <= a.y + a.height
const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

const catalogue = scenarios.map(({ id, description }) => {
  const { sites, members, clients } = description as EtcdDescription
  return { id, sites: sites.map(site => site.name), members, clients }
})

function expectSeparateCells(placement: Placement, format: Format): void {
  const layout = layoutOf(placement, format)
  const taken: Box[] = []
  for (const { name, site } of [...placement.members, ...placement.clients]) {
    const cell = inset((layout.members[name] ?? layout.clients[name]).cell, 0.01)
    expect(contains(layout.sites[site], cell), name).toBe(true)
    expect(
      taken.some(other => overlap(other, cell)),
      name,
    ).toBe(false)
    taken.push(cell)
  }
}

describe.each(['slide', 'detail', 'portrait'] as const)('the %s layout', format => {
  it('keeps members and clients inside their site, without overlap', () => {
    for (const placement of catalogue) expectSeparateCells(placement, format)
    fc.assert(fc.property(arbitraryPlacement, placement => expectSeparateCells(placement, format)))
  })
})

it('labels every link under the roofs', () => {
  for (const placement of catalogue)
    for (const { label } of Object.values(layoutOf(placement).links))
      expect(label!.y, placement.id).toBeGreaterThan(ROOF_TOP + ROOF_HEIGHT + 24)
})

it('draws the talk’s clusters at full size on a slide', () => {
  for (const placement of catalogue.filter(({ id }) => id.startsWith('shop-'))) {
    const { width, height, members, clients } = layoutOf(placement)
    expect({ width, height }).toEqual(CANVAS)
    for (const { scale } of Object.values({ ...members, ...clients })) expect(scale, placement.id).toBe(1)
  }
})
