/** Tests the placement of sites and network links that all drawings share. */
import { describe, expect, it } from 'vitest'
import { interiorOf, pointAlong, sceneLayout, type Box } from './layout.ts'

const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

describe.each([false, true])('portrait: %s', portrait => {
  const { sites, links, command, result } = sceneLayout(['A', 'B', 'C'], { portrait, heightOf: () => 400 })

  it('puts the third zone between A and B, clear of their link', () => {
    const axis = portrait ? 'y' : 'x'
    expect(['A', 'B', 'C'].sort((a, b) => sites[a][axis] - sites[b][axis])).toEqual(['A', 'C', 'B'])
    expect(overlap(links['A–B'].hit, sites.C)).toBe(false)
  })

  it('gives each site the height that it asks for, without overlap', () => {
    for (const site of Object.values(sites)) expect(interiorOf(site).height).toBeGreaterThanOrEqual(400)
    const boxes = [...Object.values(sites), command, result]
    for (const box of boxes) expect(boxes.filter(other => overlap(box, other))).toEqual([box])
  })

  it('gives a link in both directions', () => {
    expect(pointAlong(links['B–C'].points, 0)).toEqual(pointAlong(links['C–B'].points, 1))
  })
})
