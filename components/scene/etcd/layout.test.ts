/** Tests the positions of members and clients in the etcd drawing. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { linkName } from '../../../core/drawing/link-name.ts'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import type { EtcdDescription } from '../../../sim/worlds/etcd/description.ts'
import { boxAround, CANVAS, inset, ROOF_HEIGHT, ROOF_TOP, type Box } from '../kit/layout.ts'
import { arbitraryPlacement } from '../../../tests/support/etcd-placement.ts'
import { layoutOf, type Format, type Placement } from './layout.ts'
import { routeBetween } from './routes.ts'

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

it('labels every link clear of the roofs', () => {
  for (const placement of catalogue) {
    const { links, sites } = layoutOf(placement)
    const roofs = Object.values(sites).map(site => ({ ...site, y: site.y + ROOF_TOP, height: ROOF_HEIGHT }))
    for (const { label } of Object.values(links))
      expect(
        roofs.filter(roof => overlap(roof, boxAround(label!, 100, 48))),
        placement.id,
      ).toEqual([])
  }
})

it('draws the talk’s clusters at full size on a slide', () => {
  for (const placement of catalogue.filter(({ id }) => id.startsWith('shop-'))) {
    const { width, height, members, clients } = layoutOf(placement)
    expect({ width, height }).toEqual(CANVAS)
    for (const { scale } of Object.values({ ...members, ...clients })) expect(scale, placement.id).toBe(1)
  }
})

const threeSites = (third: string): Placement => ({
  sites: ['A', 'B', third],
  members: ['A', 'B', third].map((site, i) => ({ name: `m${i + 1}`, site })),
  clients: [{ name: 'kubectl', site: 'B' }],
})

it.each(['slide', 'detail', 'narrow'] as const)('routes A to B above the third site, in the %s layout', format => {
  const layout = layoutOf(threeSites('C'), format)
  const { x, y, width } = layout.sites.C
  const passing = routeBetween(layout, 'm1', 'm2')!.filter(point => point.x > x && point.x < x + width)
  expect(passing.length).toBeGreaterThan(0)
  expect(Math.max(...passing.map(point => point.y))).toBeLessThan(y)
  expect(layout.members.m3.scale).toBe(1)
})

it('names the two links to the cloud, between each link and its state', () => {
  expect(layoutOf(threeSites('C')).vpnLabels).toEqual([])
  const { links, vpnLabels } = layoutOf(threeSites('cloud'))
  expect(vpnLabels).toHaveLength(2)
  for (const [i, from] of ['A', 'B'].entries()) {
    const { middle, label } = links[linkName({ from, to: 'cloud' })]
    expect(vpnLabels[i].x).toBe(middle.x)
    expect([middle.y < vpnLabels[i].y, vpnLabels[i].y + 24 <= label!.y]).toEqual([true, true])
  }
})

it('keeps clients readable wherever five members are placed on three sites', () => {
  const sites = ['A', 'B', 'C']
  const clients = sites.map((site, i) => ({ name: `c${i + 1}`, site }))
  for (let n = 0; n < 3 ** 5; n++) {
    const members = [0, 1, 2, 3, 4].map(i => ({ name: `m${i + 1}`, site: sites[Math.floor(n / 3 ** i) % 3] }))
    const scales = Object.values(layoutOf({ sites, members, clients }).clients).map(({ scale }) => scale)
    expect(Math.min(...scales), members.map(({ site }) => site).join('')).toBeGreaterThan(0.9)
  }
})
