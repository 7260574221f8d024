/** The clock of a test on real Kubernetes, in scenario seconds. It runs in real time and can be set or paused. */
import { setTimeout as sleep } from 'node:timers/promises'

/** The cluster is created before time 0. */
const SETUP_SECONDS = 3_600

export class Clock {
  private originMs = performance.now() + SETUP_SECONDS * 1_000
  private pausedAt: number | null = null

  readonly now = (): number => this.pausedAt ?? (performance.now() - this.originMs) / 1_000

  setTime(seconds: number): void {
    this.originMs = performance.now() - seconds * 1_000
  }

  async sleepUntil(seconds: number, signal: AbortSignal): Promise<void> {
    await sleep(Math.max(0, seconds - this.now()) * 1_000, undefined, { signal }).catch(() => signal.throwIfAborted())
  }

  async pauseDuring(work: Promise<void>): Promise<void> {
    this.pausedAt = this.now()
    await work
    this.setTime(this.pausedAt)
    this.pausedAt = null
  }
}
