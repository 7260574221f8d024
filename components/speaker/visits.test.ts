/**
 * Tests the log of when each slide was entered, measured on the presenter's timer. `recordVisit` takes the log, the
 * timer, the slide shown, the wall-clock time in ms and optionally the previous timer.
 */
import { describe, expect, it } from 'vitest'
import { withElapsed, STOPPED_TIMER, toggleTimer } from '../../core/speaker/pacing.ts'
import { recordVisit, EMPTY_VISIT_LOG, previousTimer } from './visits.ts'

describe('the visit log', () => {
  const started = toggleTimer(STOPPED_TIMER, 1000)

  it('records each slide entered, with the timer’s value', () => {
    const first = recordVisit(EMPTY_VISIT_LOG, started, 'un', 1000)
    const second = recordVisit(first, started, 'deux', 31_000)
    expect(second.visits).toEqual([
      { slide: 'un', at: 0 },
      { slide: 'deux', at: 30 },
    ])
    expect(recordVisit(second, started, 'deux', 99_000)).toBe(second)
  })

  it('excludes pauses', () => {
    const first = recordVisit(EMPTY_VISIT_LOG, started, 'un', 1000)
    const paused = toggleTimer(started, 11_000)
    const moved = recordVisit(first, paused, 'deux', 60_000)
    const resumed = toggleTimer(paused, 100_000)
    expect(recordVisit(moved, resumed, 'trois', 105_000).visits.map(({ at }) => at)).toEqual([0, 10, 15])
  })

  it('is cleared by a timer reset, which also ends the rehearsal', () => {
    const saved = { visits: [{ slide: 'un', at: 0 }], rehearsal: 5 }
    expect(recordVisit(saved, STOPPED_TIMER, 'un', 0)).toBe(EMPTY_VISIT_LOG)
    expect(recordVisit(EMPTY_VISIT_LOG, STOPPED_TIMER, 'un', 0)).toBe(EMPTY_VISIT_LOG)
  })

  it('is restored when any window undoes a timer reset', () => {
    const saved = {
      visits: [
        { slide: 'un', at: 0 },
        { slide: 'deux', at: 40 },
      ],
      rehearsal: 5,
    }
    const reset = recordVisit(saved, STOPPED_TIMER, 'deux', 61_000, started)
    expect([reset.visits, reset.rehearsal]).toEqual([[], null])
    // The slide has changed since the reset.
    const restored = recordVisit(reset, previousTimer(reset, 62_000)!, 'trois', 71_000, STOPPED_TIMER)
    expect(restored).toEqual({ visits: [...saved.visits, { slide: 'trois', at: 70 }], rehearsal: 5 })
  })

  it('supports undo after the timer has restarted, and undoing that undo', () => {
    const saved = { visits: [{ slide: 'deux', at: 40 }], rehearsal: null }
    const restarted = toggleTimer(STOPPED_TIMER, 65_000)
    const afterRestart = recordVisit(
      recordVisit(saved, STOPPED_TIMER, 'deux', 61_000, started),
      restarted,
      'quatre',
      65_000,
      STOPPED_TIMER,
    )
    const restored = recordVisit(afterRestart, started, 'quatre', 66_000, restarted)
    expect(restored.visits).toEqual([
      { slide: 'deux', at: 40 },
      { slide: 'quatre', at: 65 },
    ])
    expect(previousTimer(restored, 67_000)).toEqual(restarted)
    expect(recordVisit(restored, restarted, 'quatre', 67_000, started).visits).toEqual([{ slide: 'quatre', at: 0 }])
  })

  it('is restored by a window that opens after the undo', () => {
    const saved = { visits: [{ slide: 'un', at: 0 }], rehearsal: null }
    const reset = recordVisit(saved, STOPPED_TIMER, 'un', 61_000, started)
    expect(recordVisit(reset, started, 'deux', 71_000)).toEqual({
      visits: [...saved.visits, { slide: 'deux', at: 70 }],
      rehearsal: null,
    })
  })

  it('offers no undo for an expired timer', () => {
    const reset = recordVisit(
      { visits: [{ slide: 'un', at: 0 }], rehearsal: null },
      STOPPED_TIMER,
      'un',
      61_000,
      withElapsed(60, started, 61_000),
    )
    expect(previousTimer(reset, 62_000)).not.toBeNull()
    expect(previousTimer(reset, 62_000 + 24 * 3_600_000)).toBeNull()
    expect(previousTimer(EMPTY_VISIT_LOG, 0)).toBeNull()
  })
})
