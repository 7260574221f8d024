import { expect, it } from 'vitest'
import { CANVAS, pointAlong, type Box, type Point } from '../kit/layout.ts'
import { mapLayout } from './layout.ts'

const contains = (box: Box, { x, y }: Point) =>
  x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height

it('keeps A, B, their link and the result in place when a third site comes', () => {
  const [two, three] = [mapLayout(['A', 'B']), mapLayout(['A', 'B', 'C'])]
  expect(three).toMatchObject({ ...CANVAS, sites: two.sites, result: two.result, rows: two.rows })
  expect(three.lanes.A.y).toBe(two.lanes.A.y)
  expect(contains(two.middle, { x: three.sites.C.x, y: three.rows.voters })).toBe(true)
})

it('grows by what a cluster needs', () => {
  const { lanes, height, footer } = mapLayout(['A', 'B'], { upperHeight: 300, lowerHeight: 10, sideWidth: 500 })
  expect(lanes.B.above).toMatchObject({ width: 500, height: 300 })
  expect(lanes.B.below.height).toBe(mapLayout(['A']).lanes.A.below.height)
  expect(footer.y + footer.height).toBe(height)
})

it.each([2, 3, 4, 5])('gives each link of %i sites its own button, and passes through no site', count => {
  const { sites, links, result } = mapLayout([...'ABCDE'].slice(0, count))
  const places = Object.values(links)
  expect(places).toHaveLength(count * (count - 1))
  for (const { points, hit } of places) {
    expect(places.filter(({ middle }) => contains(hit, middle))).toHaveLength(2)
    for (const share of [0.15, 0.3, 0.5])
      expect([...Object.values(sites), result].filter(box => contains(box, pointAlong(points, share)))).toEqual([])
  }
})
