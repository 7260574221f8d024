/**
 * A pod's life and status. CloudNativePG's pods run their own commands. Any other pod is only an address, on which the
 * worker's shop or CoreDNS answers.
 */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { send } from './api.ts'
import { Container } from './container.ts'
import { condition, isReady, type ContainerSpec, type PodObject } from './objects.ts'
import { Sandbox } from './sandbox.ts'

/** The kubelet restarts a container at once, then with a delay that doubles. */
const RESTART_DELAYS_SECONDS = [1, 10, 20, 40, 80, 160, 300]

export class Pod {
  private readonly object: PodObject
  private readonly address: string
  /** Null for a pod that is only an address. */
  private readonly sandbox: Sandbox | null
  private readonly stopping = new AbortController()
  /** The latest run, of an init container or of the main one. */
  private container: Container | null = null
  private readonly finishedInitContainers: object[] = []
  private phase: string
  private restartCount = 0
  private reportedStatus = ''

  constructor(object: PodObject, address: string) {
    this.object = object
    this.address = address
    this.phase = object.status.phase
    this.sandbox = object.spec.containers[0].image.includes('cloudnative-pg') ? new Sandbox(object) : null
    if (!this.hasEnded) void (this.sandbox ? this.run(this.sandbox) : this.holdAddress())
  }

  private get hasEnded(): boolean {
    return this.phase === 'Succeeded' || this.phase === 'Failed'
  }

  stop(graceSeconds: number): void {
    this.stopping.abort()
    this.container?.stop(graceSeconds)
  }

  async sync(latest: PodObject): Promise<void> {
    const { name, namespace, uid, deletionGracePeriodSeconds } = latest.metadata
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`
    if (deletionGracePeriodSeconds !== undefined) this.stop(deletionGracePeriodSeconds)
    if (this.container?.hasStarted === false && !this.hasEnded) await this.sandbox!.writeSecrets()
    const { hasEnded } = this
    const status = this.status()
    const [{ ready }] = status.containerStatuses
    // The node controller also changes the Ready condition.
    const changed = ready === isReady(latest) ? null : ['ContainersReady', 'Ready'].map(type => condition(type, ready))
    if (changed || JSON.stringify(status) !== this.reportedStatus) {
      const patch = { metadata: { uid }, status: { ...status, conditions: changed ?? undefined } }
      await send(latest.spec.nodeName, 'PATCH', `${path}/status`, patch)
      this.reportedStatus = JSON.stringify(status)
    }
    if (hasEnded && this.stopping.signal.aborted)
      await send(latest.spec.nodeName, 'DELETE', path, { gracePeriodSeconds: 0, preconditions: { uid } })
  }

  private status() {
    const { container, phase, address, restartCount } = this
    const [{ name, image }] = this.object.spec.containers
    const ready = phase === 'Running' && (this.sandbox === null || container?.isReady === true)
    const isRunning = ready || (phase === 'Running' && container?.exitCode === null)
    const stateWhileAlive = isRunning ? { running: { startedAt: container?.startedAt } } : { waiting: {} }
    const state = this.hasEnded ? { terminated: { exitCode: container?.exitCode ?? 0 } } : stateWhileAlive
    const started = isRunning && container?.hasStarted
    return {
      phase,
      podIP: address,
      podIPs: [{ ip: address }, { $patch: 'replace' }],
      initContainerStatuses: [...this.finishedInitContainers],
      containerStatuses: [{ name, image, ready, started, restartCount, state }],
    }
  }

  private async holdAddress(): Promise<void> {
    execFileSync('ip', ['address', 'add', `${this.address}/32`, 'dev', 'eth0'])
    this.phase = 'Running'
    await once(this.stopping.signal, 'abort')
    this.phase = 'Succeeded'
  }

  private async run(sandbox: Sandbox): Promise<void> {
    const { initContainers = [], containers, restartPolicy } = this.object.spec
    const start = (spec: ContainerSpec) => (this.container = new Container(sandbox.spawn(spec), this.address))
    await this.repeatUntil(() => sandbox.prepare(this.address).then(() => true))
    for (const spec of initContainers)
      await this.repeatUntil(async () => {
        await start(spec).ended
        const { exitCode } = this.container!
        if (exitCode === 0) this.finishedInitContainers.push({ name: spec.name, state: { terminated: { exitCode } } })
        return exitCode === 0
      })
    await this.repeatUntil(async attempt => {
      const container = start(containers[0])
      this.phase = 'Running'
      this.restartCount = attempt
      void container.runProbes(this.object)
      await container.ended
      return restartPolicy === 'Never'
    })
    this.phase = this.container?.exitCode === 0 ? 'Succeeded' : 'Failed'
    sandbox.remove()
  }

  /** Gives up when the pod stops. */
  private async repeatUntil(step: (attempt: number) => Promise<boolean>): Promise<void> {
    const { signal } = this.stopping
    for (let attempt = 0; !signal.aborted; attempt++) {
      if (await step(attempt).catch(console.error)) return
      const seconds = RESTART_DELAYS_SECONDS[attempt] ?? RESTART_DELAYS_SECONDS.at(-1)
      await sleep(1_000 * seconds, null, { signal }).catch(() => {})
    }
  }
}
