import { setTimeout as sleep } from 'node:timers/promises'

const POLL_MS = 250

/** Polls a condition. A rejection counts as "not yet", since servers refuse connections while they start. */
export async function waitFor(description: string, condition: () => unknown, limitMs = 240_000): Promise<void> {
  let lastError = ''
  for (const deadline = Date.now() + limitMs; Date.now() < deadline; await sleep(POLL_MS)) {
    try {
      if (await condition()) return
    } catch (error) {
      lastError = ` Last error: ${(error as Error).message}`
    }
  }
  throw new Error(`Timed out waiting for ${description}.${lastError}`)
}
