/**
 * The first seconds of a window, during which it adopts what the others reply to its `hello`. A later reply comes from
 * a tab that the browser had frozen, and must not change what the room sees.
 */

export const JOIN_TIMEOUT_MS = 5000
/** Time is counted in steps, so that a window that was itself frozen still reads the replies that wait for it. */
const STEP_MS = 500

export function startJoining() {
  let remainingMs = JOIN_TIMEOUT_MS
  const timer = setInterval(() => {
    remainingMs -= STEP_MS
    if (remainingMs <= 0) end()
  }, STEP_MS)

  function end(): void {
    remainingMs = 0
    clearInterval(timer)
  }

  return { isOver: () => remainingMs <= 0, end }
}
