/** Tests the cleanup of Slidev's sync direction setting, which earlier releases changed for the whole origin. */
import { afterEach, expect, it } from 'vitest'
import { syncDirections } from '../../tests/support/slidev-client.ts'
import { setSyncDirections, ORIGIN_WIDE_KEY } from './directions.ts'

const DEFAULTS = { viewerSend: true, viewerReceive: true, presenterSend: true, presenterReceive: true }
const LEGACY = JSON.stringify({ ...DEFAULTS, viewerSend: false, presenterReceive: false })

afterEach(() => {
  localStorage.clear()
  syncDirections.value = { ...DEFAULTS }
})

/** Starts the deck and returns the value left under Slidev's origin-wide key. */
function startDeck(stored: string | null, hasRunBefore: boolean): string | null {
  if (stored !== null) localStorage.setItem(ORIGIN_WIDE_KEY, stored)
  setSyncDirections(hasRunBefore)
  return localStorage.getItem(ORIGIN_WIDE_KEY)
}

it('removes the legacy origin-wide setting only once', () => {
  expect(startDeck(LEGACY, true)).toBeNull()
  // This time the value was set by another deck.
  expect(startDeck(LEGACY, true)).toBe(LEGACY)
  expect(syncDirections.value).toMatchObject({
    viewerSend: false,
    viewerReceive: false,
    presenterSend: false,
    presenterReceive: false,
  })
})

it.each([null, JSON.stringify(DEFAULTS), JSON.stringify({ ...DEFAULTS, viewerReceive: false }), 'null', '{}'])(
  'leaves the non-legacy value %s unchanged',
  stored => {
    expect(startDeck(stored, true)).toBe(stored)
  },
)

it('keeps a setting that predates the deck’s first run', () => {
  expect(startDeck(LEGACY, false)).toBe(LEGACY)
})
