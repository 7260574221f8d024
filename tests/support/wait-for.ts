import { vi } from 'vitest'
import { TIMEOUT_MS } from './deadline.ts'

/** Calls `check` until it stops throwing. Vitest has no setting for the deadline of `vi.waitFor`, one second. */
export const waitFor = <T>(check: () => T | Promise<T>, options?: { interval: number }): Promise<T> =>
  vi.waitFor(check, { ...options, timeout: TIMEOUT_MS })
