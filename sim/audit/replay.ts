/**
 * Builds the captioned snapshots that animate one workload's site loss in the audit report. The whole cluster is
 * simulated, because other workloads take room, and each snapshot (`view`) is then reduced to the chosen workload.
 */
import { plural } from '../kernel/plural.ts'
import { SECOND } from '../kernel/time.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import { platform } from '../worlds/platform/world.ts'
import { auditApplications } from './applications.ts'
import { compareWorstFirst, countEvictionOrders, LOSS_AT, simulateLoss, startSimulation } from './site-loss.ts'
import type { Setup, WorkloadId } from './types.ts'
import { isSameWorkload } from './wording.ts'

export interface ReplayStep<View = unknown> {
  /** -1 before the loss. */
  readonly secondsSinceLoss: number
  /** Simulated time of the view, µs. */
  readonly at: number
  readonly caption: string
  readonly view: View
}

export interface Replay {
  /** The id of the simulator that produced the views, which selects their renderer. */
  readonly world: string
  readonly steps: readonly ReplayStep[]
}

/** Beyond this, nodes are too small to draw, so pods are drawn directly on their site. */
const MAX_NODES_DRAWN = 8

/** @param target without it, only the control plane is shown */
export function replayLoss(setup: Setup, site: string, target?: WorkloadId): Replay {
  const { form, workloads } = setup.cluster
  const isTarget = (workload: WorkloadId) => isSameWorkload(workload, target)
  const workloadIndex = workloads.findIndex(isTarget)
  if (form && target && workloadIndex < 0)
    return auditApplications(form, site).find(({ report }) => isTarget(report))!.replay

  const simulation =
    workloadIndex < 0
      ? startSimulation(setup, site, 0)
      : startSimulation(setup, site, findWorstOrder(setup, site, workloadIndex), workloadIndex)
  const { state, kernel } = simulation.engine
  const steps: ReplayStep<PlatformView>[] = []
  function captureStep(isLast = false): void {
    const clusterView = platform.view(state, kernel)
    const view = {
      ...clusterView,
      events: [],
      workloads: clusterView.workloads.filter(({ name }) => name === target?.name),
      pods: clusterView.pods.filter(({ workload }) => workload === target?.name),
    }
    const caption = describeView(view)
    const secondsSinceLoss = steps.length === 0 ? -1 : (kernel.now - LOSS_AT) / SECOND
    if (isLast || secondsSinceLoss <= 0 || caption !== steps.at(-1)?.caption)
      steps.push({ secondsSinceLoss, at: kernel.now, caption, view })
  }
  captureStep()
  simulateLoss(simulation, captureStep)
  captureStep(true)
  const usedNodes = new Set(steps.flatMap(step => step.view.pods.map(pod => pod.node)))
  return { world: platform.id, steps: steps.map(step => ({ ...step, view: keepNodes(step.view, usedNodes) })) }
}

function findWorstOrder(setup: Setup, site: string, workload: number): number {
  const podStats = Array.from(
    { length: countEvictionOrders(setup) },
    (_, order) => simulateLoss(startSimulation(setup, site, order))[workload],
  )
  return podStats.indexOf(podStats.toSorted(compareWorstFirst)[0])
}

function keepNodes(view: PlatformView, names: ReadonlySet<string>): PlatformView {
  const nodes = [...view.nodes, ...view.controlPlaneNodes].filter(node => names.has(node.name))
  const byName = (a: { name: string }, b: { name: string }) => (a.name < b.name ? -1 : 1)
  return {
    ...view,
    nodes: nodes.sort(byName),
    vms: view.vms.filter(vm => vm.role !== 'node' || names.has(vm.name)).sort(byName),
    workloads: view.workloads.map(workload =>
      nodes.length > MAX_NODES_DRAWN ? { ...workload, topologySpreadConstraints: [] } : workload,
    ),
  }
}

function describeView({ controlPlane, workloads, pods, service }: PlatformView): string {
  const api = controlPlane.answers ? 'L’API répond.' : 'L’API ne répond plus.'
  if (workloads.length === 0) return api
  // `why` is the reason for which a pod is Pending.
  const pendingCount = pods.filter(pod => pod.why !== 'none').length
  const evictedCount = pods.filter(pod => pod.status === 'Terminating').length
  const countTexts = [
    `${plural(workloads[0].alive, 'pod', 'pods')} en service`,
    evictedCount > 0 && plural(evictedCount, 'évincé', 'évincés'),
    pendingCount > 0 && `${pendingCount} en attente`,
  ]
  return `${api} ${countTexts.filter(Boolean).join(', ')}.${service?.failed ? ' Des requêtes échouent.' : ''}`
}
