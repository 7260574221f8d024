/** One run of a container, and its probes. */
import { spawnSync, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { get } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import { livenessLogOf } from '../layout.ts'
import type { PodObject, Probe } from './objects.ts'

export interface LivenessResult {
  /** In milliseconds since 1970. */
  readonly at: number
  readonly failuresInARow: number
  readonly stops: boolean
}

export class Container {
  readonly startedAt = new Date().toISOString()
  readonly ended: Promise<unknown>
  /** Null while it runs. */
  exitCode: number | null = null
  hasStarted = false
  isReady = false
  private readonly child: ChildProcess
  private readonly address: string
  private isStopping = false

  constructor(child: ChildProcess, address: string) {
    this.child = child
    this.address = address
    this.ended = once(child, 'exit').then(([code]) => {
      this.exitCode = code ?? 1
      this.isReady = false
    })
  }

  stop(graceSeconds: number): void {
    const kill = (signal: string) => this.exitCode === null && spawnSync('pkill', [signal, '-P', `${this.child.pid}`])
    if (!this.isStopping) kill('-TERM')
    this.isStopping = true
    setTimeout(kill, 1_000 * graceSeconds, '-KILL')
  }

  /** CloudNativePG's Jobs have no probe, and its other pods have all three. */
  async runProbes({ metadata, spec }: PodObject): Promise<void> {
    const [{ startupProbe, readinessProbe, livenessProbe }] = spec.containers
    if (!startupProbe || !readinessProbe || !livenessProbe) return
    // A kubelet's timer does not restart with the container, so the first probe comes after half a period on average.
    await sleep((1_000 * startupProbe.periodSeconds) / 2)
    for await (const failures of this.countFailures(startupProbe)) {
      if (failures === 0) break
      if (failures === startupProbe.failureThreshold) return this.stop(spec.terminationGracePeriodSeconds)
    }
    this.hasStarted = true
    void this.followReadiness(readinessProbe)
    for await (const failuresInARow of this.countFailures(livenessProbe)) {
      const stops = failuresInARow === livenessProbe.failureThreshold
      const result: LivenessResult = { at: Date.now(), failuresInARow, stops }
      appendFileSync(livenessLogOf(metadata.name), `${JSON.stringify(result)}\n`)
      if (stops) return this.stop(spec.terminationGracePeriodSeconds)
    }
  }

  private async followReadiness(probe: Probe): Promise<void> {
    for await (const failures of this.countFailures(probe))
      this.isReady = failures === 0 || (this.isReady && failures < probe.failureThreshold)
  }

  /** After each probe, and until the container ends, yields the number of failures in a row. */
  private async *countFailures({ httpGet: { path, port }, periodSeconds, timeoutSeconds }: Probe) {
    for (let failures = 0; this.exitCode === null;) {
      const period = sleep(1_000 * periodSeconds)
      const signal = AbortSignal.timeout(1_000 * timeoutSeconds)
      // A kubelet does not verify the pod's certificate either.
      const options = { host: this.address, port, path, signal, agent: false, rejectUnauthorized: false }
      const passes = await new Promise(resolve => {
        get(options, response => resolve(response.resume().statusCode! < 400)).on('error', () => resolve(false))
      })
      failures = passes ? 0 : failures + 1
      if (this.exitCode === null) yield failures
      await period
    }
  }
}
