/**
 * Runs before each file of the `dom` project. Files share a window, Vue and the simulator, which are slow to load and
 * to optimize. Each gets its own copy of the other modules, and leaves nothing in the window.
 */
import { disableAutoUnmount, enableAutoUnmount } from '@vue/test-utils'
import { afterAll, vi } from 'vitest'

vi.resetModules()
const initialUrl = location.href

const listenerRemovals: (() => void)[] = []
const originalMethods = [window, document].map((target: EventTarget) => {
  const { addEventListener } = target
  target.addEventListener = (...args) => {
    addEventListener.apply(target, args)
    listenerRemovals.push(() => target.removeEventListener(...args))
  }
  return [target, addEventListener] as const
})

// The `afterAll` below does not run if a filter skips every test of a file.
disableAutoUnmount()
// A failure to unmount must not reach the next file.
enableAutoUnmount(unmountAll =>
  afterAll(() => {
    try {
      unmountAll()
    } finally {
      disableAutoUnmount()
      resetWindow()
    }
  }),
)

function resetWindow(): void {
  vi.useRealTimers()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
  for (const remove of listenerRemovals) remove()
  for (const [target, addEventListener] of originalMethods) target.addEventListener = addEventListener
  for (const element of [document.documentElement, document.head, document.body])
    for (const name of element.getAttributeNames()) element.removeAttribute(name)
  document.head.replaceChildren()
  document.body.replaceChildren()
  localStorage.clear()
  sessionStorage.clear()
  history.replaceState(null, '', initialUrl)
}
