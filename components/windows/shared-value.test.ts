/** Tests the last-writer-wins value shared between browser windows. */
import * as fc from 'fast-check'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createBroadcastBus } from '../../tests/support/fake-broadcast.ts'
import { JOIN_TIMEOUT_MS } from './joining.ts'
import { shareValue } from './shared-value.ts'

it('propagates a write to all windows', () => {
  const { channel, deliver } = createBroadcastBus()
  const [one, two] = [shareValue('x', false, channel), shareValue('x', false, channel)]
  one.set(true)
  deliver()
  expect(two.value.value).toBe(true)
  two.set(false)
  deliver()
  expect(one.value.value).toBe(false)
})

it('reaches a window that opens late, but not another deck', () => {
  const { channel, deliver } = createBroadcastBus()
  shareValue('x', 0, channel).set(7)
  deliver()
  const [late, other] = [shareValue('x', 0, channel), shareValue('y', 0, channel)]
  deliver()
  expect(late.value.value).toBe(7)
  expect(other.value.value).toBe(0)
})

it('requests the value on load instead of publishing the initial one', () => {
  const { channel, deliver, posted } = createBroadcastBus()
  const first = shareValue('x', 0, channel)
  first.set(7)
  deliver()
  const before = posted.length
  shareValue('x', 0, channel)
  deliver()
  expect(posted.slice(before)).toMatchObject([{ kind: 'hello' }, { kind: 'reply', value: 7 }])
  expect(first.value.value).toBe(7)
})

it('converges for any order of writes and deliveries', () => {
  const step = fc.oneof(
    fc.record({ set: fc.integer({ min: 0, max: 2 }) }),
    fc.record({ deliver: fc.integer({ min: 0, max: 3 }) }),
  )
  fc.assert(
    fc.property(fc.array(step, { maxLength: 20 }), steps => {
      const { channel, deliver } = createBroadcastBus()
      const windows = [0, 1, 2].map(() => shareValue('x', -1, channel))
      steps.forEach((each, i) => ('set' in each ? windows[each.set].set(i) : deliver(each.deliver)))
      deliver()
      const late = shareValue('x', -1, channel)
      deliver()
      expect(new Set([...windows, late].map(w => w.value.value)).size).toBe(1)
    }),
  )
})

it('keeps the value of the windows in use when a frozen tab replies late', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { channel, deliver } = createBroadcastBus()
  const frozen = shareValue('black screen', false, channel)
  frozen.set(true)
  const room = shareValue('black screen', false, channel)
  vi.advanceTimersByTime(JOIN_TIMEOUT_MS)
  deliver()
  expect([room.value.value, frozen.value.value]).toEqual([false, false])
})

it('prefers a value that was set to a stored one, even from a device whose clock is ahead', () => {
  const { channel, deliver } = createBroadcastBus()
  const laptop = shareValue('timer', 'stopped', channel)
  laptop.set('talk')
  const phone = shareValue('timer', 'stopped', channel)
  phone.restore('rehearsal', Date.now() + 3_600_000)
  deliver()
  expect([laptop.value.value, phone.value.value]).toEqual(['talk', 'talk'])
})
