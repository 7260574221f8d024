import { expect, it, onTestFinished, vi } from 'vitest'
import { notices } from '../composables/notices.ts'
import { warnWhileDisconnected } from './remote.ts'

it('a phone shows a warning for as long as the server does not answer', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  let isConnected = true
  vi.stubGlobal('location', { hostname: 'laptop.test' })
  vi.stubGlobal('fetch', async () => (isConnected ? { ok: true } : Promise.reject(new TypeError())))
  notices.value = []
  void warnWhileDisconnected()
  for (isConnected of [true, false, true]) {
    await vi.advanceTimersByTimeAsync(5000)
    expect(notices.value).toHaveLength(isConnected ? 0 : 1)
  }
})
