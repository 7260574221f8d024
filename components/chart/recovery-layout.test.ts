/**
 * Tests the layout of the VM recovery chart, which has one timeline (a lane) per kind of storage. Its segments are
 * failure detection ('silence'), the operator's reaction ('person'), 'boot', and 'api' once the API is back.
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { loadRecoveries, type Recovery } from '../../composables/study/recoveries.ts'
import { STORAGE_LABELS, layOutRecoveries, FRAME, type Lane } from './recovery-layout.ts'

/** Three simulated recoveries: from a backup and from a replica (both manual), then from a shared disk (automatic). */
let measured: readonly Recovery[]
beforeAll(async () => {
  measured = await loadRecoveries()
})

const endOf = (lane: Lane, kind: string) => lane.segments.filter(s => s.kind === kind).map(s => s.x + s.width)[0]

describe('the lanes', () => {
  it('all use the same time scale', () => {
    const { lanes } = layOutRecoveries(measured)
    const perPixel = measured.map((r, i) => r.apiRestoredAt / (endOf(lanes[i], 'boot') - FRAME.left))
    for (const scale of [...perPixel, measured[0].declaredLostAt / (endOf(lanes[0], 'silence') - FRAME.left)])
      expect(scale).toBeCloseTo(perPixel[0], 3)
  })

  it('cover the axis without gaps or overlaps', () => {
    for (const { segments } of layOutRecoveries(measured).lanes) {
      expect(segments[0].x).toBe(FRAME.left)
      expect(segments.slice(1).map(s => s.x)).toEqual(segments.slice(0, -1).map(s => expect.closeTo(s.x + s.width, 6)))
      expect(segments.at(-1)!.x + segments.at(-1)!.width).toBeCloseTo(FRAME.right, 6)
    }
  })

  it('have an operator segment only for manual recoveries', () => {
    const { lanes } = layOutRecoveries(measured)
    expect(lanes.map(l => l.segments.map(s => s.kind))).toEqual([
      ['silence', 'person', 'boot', 'api'],
      ['silence', 'person', 'boot', 'api'],
      ['silence', 'boot', 'api'],
    ])
  })

  it('are wide enough for their labels', () => {
    for (const { segments } of layOutRecoveries(measured).lanes) {
      expect(segments.find(s => s.kind === 'api')!.width).toBeGreaterThan(55)
      const person = segments.find(s => s.kind === 'person')
      if (person) expect(person.width).toBeGreaterThan(140)
    }
  })

  it('all shrink when one recovery takes longer', () => {
    const slow = measured.map((r, i) => (i === 0 ? { ...r, apiRestoredAt: r.apiRestoredAt * 2 } : r))
    expect(endOf(layOutRecoveries(slow).lanes[2], 'boot')).toBeLessThan(
      endOf(layOutRecoveries(measured).lanes[2], 'boot'),
    )
  })
})

it('describes the remote copy from the scenario’s storage settings', () => {
  expect(measured.map(r => STORAGE_LABELS[r.from].describeCopy(r))).toEqual([
    'une sauvegarde par heure',
    'une réplique toutes les 5\u00A0min',
    'le même disque, et un témoin sur C',
  ])
})

it('formats RPO and RTO in whole minutes, and no loss as 0', () => {
  const { lanes } = layOutRecoveries(measured)
  expect(lanes.map(l => [l.rpo, l.rto])).toEqual(
    measured.map(r => [r.rpo, r.rto].map(t => (t === 0 ? '0' : `${Math.round(t / 60_000_000)}\u00A0min`))),
  )
  expect(lanes.at(-1)!.rpo).toBe('0')
})
