/** Plays a test case on a real Kubernetes control plane and records its changes. */
import { SECOND } from '../../../../sim/kernel/time.ts'
import type { PlatformAction } from '../../../../sim/worlds/platform/actions.ts'
import { DEFAULT_STARTUP_DURATION, settingsOf } from '../../../../sim/worlds/platform/description.ts'
import { InvalidRunError } from '../../command.ts'
import { summarizePods, type Outcome } from '../observation.ts'
import { MACHINE_ACTIONS, type MachinePlan, type MachineStep, type Plan } from '../plan.ts'
import { waitFor } from '../../wait.ts'
import { PATHS } from './api.ts'
import { Clock } from './clock.ts'
import { ControlPlane } from './control-plane.ts'
import { Kubelet } from './kubelet.ts'
import { nodeManifest, timingFlags } from './manifests.ts'
import { Observer } from './observer.ts'
import { Sandbox } from './sandbox.ts'
import { startStorage } from './storage.ts'
import { createWorkloads } from './workloads.ts'

const KUBELET_SYNC_INTERVAL_MS = 200
/** A run is discarded when this process, or a write to a healthy API, is delayed for longer. */
const MAX_DELAY_MS = 3_000
/** How long the API may be slow, and controllers may exit, after a control-plane machine stops or starts. */
const RECOVERY_SECONDS = 30
/** How long an idle cluster is watched before the clock skips ahead. Longer than kubectl's 60 s timeout. */
const IDLE_SECONDS = 70

interface RealResult {
  readonly outcome: Outcome
  readonly dump: string
}

/** Starting a control plane takes far more CPU than running one, so starts take turns. */
let lastBootstrap: Promise<unknown> = Promise.resolve()

export async function playReal(plan: Plan, machines: MachinePlan): Promise<RealResult> {
  const sandbox = await Sandbox.open()
  const run = new RealRun(plan, selectControlPlanes(plan, machines.steps), sandbox)
  try {
    const dump = await run.setUp(machines.etcdLeader)
    return { dump, outcome: await run.play(machines.steps) }
  } finally {
    run.close()
    await sandbox.close()
  }
}

/**
 * The machines that run control-plane processes. When the leader and a majority stay up, the standbys never act:
 * they are only Nodes then, which saves most of the CPU.
 */
function selectControlPlanes({ world, description }: Plan, steps: readonly MachineStep[]): string[] {
  const allNames = description.vms.filter(vm => vm.role === 'control-plane').map(vm => vm.name)
  const stoppedNames = allNames.filter(name => steps.some(({ vm }) => vm === name))
  const needsStandbys =
    world === 'platform-etcd' || stoppedNames.includes(allNames[0]) || stoppedNames.length >= allNames.length / 2
  return needsStandbys ? allNames : [allNames[0]]
}

class RealRun {
  private readonly plan: Plan
  private readonly clock = new Clock()
  private readonly abortController = new AbortController()
  private readonly controlPlaneNames: readonly string[]
  private readonly controlPlane: ControlPlane
  private readonly observer: Observer
  private readonly kubelets = new Map<string, Kubelet>()
  private readonly syncTimer = setInterval(() => this.syncKubelets(), KUBELET_SYNC_INTERVAL_MS)
  private lastSyncMs = Date.now()
  private controlPlaneChangedAt = -Infinity

  constructor(plan: Plan, controlPlaneNames: readonly string[], sandbox: Sandbox) {
    this.plan = plan
    this.controlPlaneNames = controlPlaneNames
    this.controlPlane = new ControlPlane(sandbox, {
      machines: this.controlPlaneNames,
      flags: timingFlags(plan),
      onExit: (program, machine, output) => this.handleExit(program, machine, output),
    })
    this.observer = new Observer(this.controlPlane.api, this.clock.now)
  }

  /** Creates the cluster and returns its dump. */
  async setUp(etcdLeader: string | undefined): Promise<string> {
    const { controlPlane, observer } = this
    const { description } = this.plan
    const bootstrap = lastBootstrap.then(() => controlPlane.bootstrap())
    lastBootstrap = bootstrap.catch(() => {})
    const aborted = new Promise(resolve => this.abortController.signal.addEventListener('abort', resolve))
    await Promise.race([bootstrap, aborted])
    this.abortController.signal.throwIfAborted()
    await startStorage(controlPlane.api, observer.nodes, error => this.abortController.abort(error))
    // An 'app' VM is not a Kubernetes Node.
    const nodes = description.vms.filter(vm => vm.role !== 'app')
    for (const vm of nodes) await this.startKubelet(vm.name, 0).register(nodeManifest(vm, description))
    await waitFor('the nodes', () => observer.nodes.size === nodes.length)
    await createWorkloads(controlPlane.api, observer, description)
    const { ok, output } = await controlPlane.kubectl(['get', 'nodes,pods,deploy,sts,ds,pv,pvc', '-A', '-o', 'json'])
    if (!ok) throw new Error(`kubectl failed: ${output}`)
    if (observer.changes.some(([, kind]) => kind === 'node-not-ready')) this.invalidate('a node missed its Lease')
    // A simulation without etcd has no elections: the last control plane, which the plans keep longest, leads.
    await controlPlane.moveEtcdLeader(etcdLeader ?? this.controlPlaneNames.at(-1)!)
    return output
  }

  /**
   * Applies the machines' stops and starts (`steps`) and the plan's actions at their times, in seconds. Returns the
   * changes observed, and the pod statuses at each checkpoint.
   */
  async play(steps: readonly MachineStep[]): Promise<Outcome> {
    const { actions, checkpoints } = this.plan
    const statuses: Record<string, string>[] = []
    const instants = new Set([...checkpoints, ...[...steps, ...actions].map(({ at }) => at)])
    this.clock.setTime(0)
    for (const instant of [...instants].sort((a, b) => a - b)) {
      await this.advanceTo(instant)
      // A Lease renewal that is due just before a machine stops must still be sent.
      this.syncKubelets()
      await this.changeMachines(steps.filter(({ at }) => at === instant))
      for (const { at, action } of actions) if (at === instant) await this.applyAction(action)
      if (checkpoints.includes(instant)) statuses.push(summarizePods(this.observer.state.pods))
    }
    // Negative times belong to the set-up, of which only the scheduler's choices are kept, all at time -1.
    const changes = this.observer.changes.filter(([at, kind]) => at >= 0 || kind === 'pod-bound')
    return { statuses, changes: changes.map(([at, ...change]) => [Math.max(at, -1), ...change]) }
  }

  close(): void {
    clearInterval(this.syncTimer)
    this.controlPlane.api.close()
  }

  /** Skips most of a wait during which no controller has a timer running: before any action, or without quorum. */
  private async advanceTo(instant: number): Promise<void> {
    const { clock, abortController } = this
    const isIdle = instant <= this.plan.actions[0].at || !this.controlPlane.hasQuorum()
    // Whole minutes keep the phase of the Leases and of the controllers' periods.
    const skippedSeconds = isIdle ? Math.floor((instant - clock.now() - IDLE_SECONDS) / 60) * 60 : 0
    if (skippedSeconds > 0) {
      await clock.sleepUntil(instant - skippedSeconds, abortController.signal)
      clock.setTime(instant)
    }
    await clock.sleepUntil(instant, abortController.signal)
  }

  private async changeMachines(steps: readonly MachineStep[]): Promise<void> {
    const { controlPlane, clock } = this
    const controlPlaneSteps = steps.filter(({ vm }) => this.controlPlaneNames.includes(vm))
    const isStart = ({ type }: MachineStep) => type === 'start' || type === 'start-from-copy'
    for (const { type, vm } of steps) if (type === 'stop') this.kubelets.delete(vm)
    for (const { type, vm } of controlPlaneSteps) {
      this.controlPlaneChangedAt = clock.now()
      if (type === 'stop') controlPlane.stop(vm)
      if (type === 'copy-disk') await controlPlane.copyDisk(vm)
      if (type === 'start-from-copy') controlPlane.restoreDisk(vm)
    }
    const startingVms = controlPlaneSteps.filter(isStart).map(({ vm }) => vm)
    if (startingVms.length > 0) {
      // The plan's boot time includes the start of these processes. The clock can only pause while no controller runs.
      if (controlPlane.hasQuorum()) controlPlane.start(startingVms).catch(error => this.abortController.abort(error))
      else await clock.pauseDuring(controlPlane.start(startingVms))
    }
    for (const { vm, at } of steps.filter(isStart)) this.startKubelet(vm, at)
  }

  private async applyAction(action: PlatformAction): Promise<void> {
    const { api } = this.controlPlane
    if (action.type === 'kubectl') {
      void this.controlPlane
        .kubectl(this.kubectlArguments(action))
        .then(({ ok }) => this.observer.logChange('kubectl', ok ? 'ok' : 'failed'))
    } else if (action.type === 'out-of-service') {
      const taint = { key: 'node.kubernetes.io/out-of-service', value: 'nodeshutdown', effect: 'NoExecute' }
      const taints = [taint, ...(this.observer.nodes.get(action.node)!.spec.taints ?? [])]
      await api.send('PATCH', `${PATHS.nodes}/${action.node}`, { spec: { taints } })
    } else if (action.type === 'delete-node') {
      await api.send('DELETE', `${PATHS.nodes}/${action.node}`)
    } else {
      // Without an API, a container's crash and restart concern its kubelet only.
      const isUnseenCrash = action.type === 'crash-pod' && !this.controlPlane.hasQuorum()
      if (!isUnseenCrash && !MACHINE_ACTIONS.includes(action.type))
        throw new Error(`The action "${action.type}" cannot be played on the real control plane.`)
    }
  }

  private kubectlArguments(action: Extract<PlatformAction, { type: 'kubectl' }>): string[] {
    if (action.verb === 'get') return ['get', action.resource ?? 'pods']
    if (action.verb === 'create') return ['create', 'configmap', `test-${crypto.randomUUID()}`]
    const target = `${this.findWorkload(action.workload).kind}/${action.workload}`
    return action.verb === 'scale' ? ['scale', target, `--replicas=${action.replicas}`] : ['rollout', 'restart', target]
  }

  private findWorkload(name: string) {
    return this.plan.description.workloads!.find(workload => workload.name === name)!
  }

  private startKubelet(name: string, bootedAt: number): Kubelet {
    const kubelet = new Kubelet(name, bootedAt, {
      api: this.controlPlane.api,
      observer: this.observer,
      leaseRenewSeconds: settingsOf(this.plan.description).nodeLeaseRenewInterval / SECOND,
      startupSeconds: workload =>
        this.clock.now() < 0 ? 0 : (this.findWorkload(workload).start ?? DEFAULT_STARTUP_DURATION) / SECOND,
      onRenewal: durationMs => this.checkDelay('a Lease renewal', durationMs),
    })
    this.kubelets.set(name, kubelet)
    return kubelet
  }

  private syncKubelets(): void {
    this.checkDelay('a pass of the kubelets', Date.now() - this.lastSyncMs)
    this.lastSyncMs = Date.now()
    for (const kubelet of this.kubelets.values()) kubelet.sync(this.clock.now())
  }

  /** Whether etcd has quorum and has had time to recover, so that a delay can only come from a busy machine. */
  private shouldBeHealthy(): boolean {
    return this.controlPlane.hasQuorum() && this.clock.now() - this.controlPlaneChangedAt > RECOVERY_SECONDS
  }

  private checkDelay(operation: string, delayMs: number): void {
    const isAfterFirstAction = this.clock.now() >= this.plan.actions[0].at
    if (delayMs > MAX_DELAY_MS && isAfterFirstAction && this.shouldBeHealthy())
      this.invalidate(`${operation} took ${delayMs} ms`)
  }

  /**
   * Logs the two exits that a plan may cause: etcd's panic on a log that lost entries ("tocommit … is out of range"),
   * and the loss of a leader lease. Any other exit aborts the run.
   */
  private handleExit(program: string, machine: string, output: string): void {
    if (program === 'etcd' && output.includes('tocommit')) this.observer.logChange('etcd-panicked', machine)
    else if (!/leaderelection lost/i.test(output))
      this.abortController.abort(new Error(`${program} exited:\n${output.slice(-1_000)}`))
    else if (this.shouldBeHealthy()) this.invalidate(`${program} lost its lease although etcd had quorum`)
    else this.observer.logChange('lease-lost', program)
  }

  private invalidate(reason: string): void {
    this.abortController.abort(new InvalidRunError(`The machine is too busy: ${reason}.`))
  }
}
