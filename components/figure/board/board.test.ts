/**
 * Tests the quorum board's model. "2/1 −A" means two control planes on site A and one on B, with A lost. "5 −4"
 * means five control planes on one site, with the fourth lost.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  parseBoard,
  layoutOf,
  applyMove,
  MAX_CONTROL_PLANES,
  proposedLayout,
  SITES,
  votesOf,
  type Move,
} from './board.ts'

describe('parseBoard', () => {
  it.each([
    ['2/1', 3, 3, 2],
    ['2/1 −A', 3, 1, 2],
    ['2/1 −B', 3, 2, 2],
    ['2/2 −B', 4, 2, 3],
    ['3/2 −A', 5, 2, 3],
    ['5 −4 −5', 5, 3, 3],
    ['4 −3 −4', 4, 2, 3],
    ['1/1/1 −C', 3, 2, 2],
    ['3/0 −A −1', 3, 0, 2],
    ['2/1 -A', 3, 1, 2],
    ['5 -4 –5', 5, 3, 3],
  ])('%s: %i declared, %i left, %i needed', (placement, declared, present, needed) => {
    expect(votesOf(parseBoard(placement))).toEqual({
      configured: declared,
      present,
      needed,
      hasQuorum: present >= needed,
    })
  })

  it.each(['', '0/0', '4/4', '1/1/1/1', '2,1', '2/1 A', '2/1 −C', '2/1 −4', '-1/3'])('rejects « %s »', placement => {
    expect(() => parseBoard(placement)).toThrow(/«/)
  })
})

describe('applyMove', () => {
  const board = parseBoard('2/1')

  it('moves a control plane to an existing site only', () => {
    expect(layoutOf(applyMove(board, { type: 'place', name: 'cp2', site: 'B' }))).toEqual([1, 2])
    expect(applyMove(board, { type: 'place', name: 'cp2', site: 'C' })).toBe(board)
  })

  it('toggles the loss of a site or control plane', () => {
    const lost = applyMove(board, { type: 'toggle-site', site: 'A' })
    expect(votesOf(lost)).toMatchObject({ present: 1, hasQuorum: false })
    expect(votesOf(applyMove(lost, { type: 'toggle-site', site: 'A' }))).toMatchObject({ present: 3, hasQuorum: true })
    expect(votesOf(applyMove(board, { type: 'toggle', name: 'cp3' }))).toMatchObject({ present: 2, hasQuorum: true })
  })

  it('adds the third site, and removes it with its control planes', () => {
    const three = applyMove(applyMove(board, { type: 'third' }), { type: 'place', name: 'cp1', site: 'C' })
    expect(layoutOf(three)).toEqual([1, 1, 1])
    expect(layoutOf(applyMove(three, { type: 'third' }))).toEqual([1, 1])
  })

  it('keeps the control plane count within bounds and the names unique', () => {
    const site = fc.constantFrom(...SITES)
    const name = fc.integer({ min: 1, max: MAX_CONTROL_PLANES }).map(n => `cp${n}`)
    const move: fc.Arbitrary<Move> = fc.oneof(
      fc.record({ type: fc.constant('place' as const), name, site }),
      fc.record({ type: fc.constant('toggle' as const), name }),
      fc.record({ type: fc.constantFrom('toggle-site' as const, 'add' as const, 'remove' as const), site }),
      fc.record({ type: fc.constant('third' as const) }),
    )
    fc.assert(
      fc.property(fc.array(move), moves => {
        const { controlPlanes, sites, lostSites } = moves.reduce(applyMove, board)
        expect(controlPlanes.length).toBeGreaterThanOrEqual(1)
        expect(controlPlanes.length).toBeLessThanOrEqual(MAX_CONTROL_PLANES)
        expect(new Set(controlPlanes.map(c => c.name)).size).toBe(controlPlanes.length)
        for (const { site: controlPlaneSite } of controlPlanes) expect(sites).toContain(controlPlaneSite)
        for (const lost of lostSites) expect(SITES).toContain(lost)
      }),
    )
  })
})

it('proposedLayout omits an empty third site', () => {
  expect(proposedLayout(parseBoard('2/1 −A'))).toEqual([2, 1])
  expect(proposedLayout(parseBoard('3/2/0'))).toEqual([3, 2])
  expect(proposedLayout(parseBoard('3/0/3'))).toEqual([3, 0, 3])
})
