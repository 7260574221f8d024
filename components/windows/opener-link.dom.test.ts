import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import type * as Notices from '../../composables/notices.ts'
import type * as OpenerLink from './opener-link.ts'

let notices: typeof Notices.notices
let linkWindows: typeof OpenerLink.linkWindows

const windowOpenedBy = (opener: unknown) => ({ opener, postMessage: vi.fn() })
const receive = (source: object, data: unknown) =>
  window.dispatchEvent(Object.assign(new Event('message'), { source, data }))

beforeEach(async () => {
  // A page remembers the notices that it has shown.
  vi.resetModules()
  notices = (await import('../../composables/notices.ts')).notices
  linkWindows = (await import('./opener-link.ts')).linkWindows
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
})

it('warns the presenter and keeps its messages until the window that it opened signals itself', () => {
  linkWindows()('a').postMessage('hello')
  expect(notices.value).toHaveLength(1)
  const audience = windowOpenedBy(window)
  receive(audience, null)
  expect(audience.postMessage.mock.calls).toEqual([[{ name: 'a', data: 'hello' }, '*']])
  expect(notices.value).toEqual([])
})

it('does not send old messages to a window that is opened later', () => {
  linkWindows()('a').postMessage('hello')
  vi.runAllTimers()
  const audience = windowOpenedBy(window)
  receive(audience, null)
  expect(audience.postMessage).not.toHaveBeenCalled()
})

it('listens to its own channel only, and not to a frame or a window that it did not open', () => {
  const received: unknown[] = []
  linkWindows()('a').addEventListener('message', ({ data }) => received.push(data))
  const audience = windowOpenedBy(window)
  receive(audience, { name: 'a', data: 1 })
  receive(audience, { name: 'b', data: 2 })
  receive(windowOpenedBy(null), { name: 'a', data: 3 })
  expect(received).toEqual([1])
})
