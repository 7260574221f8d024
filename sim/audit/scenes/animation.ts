/**
 * Builds the captioned snapshots that animate one workload's site loss in the audit report. The whole cluster is
 * simulated, because other workloads take room, and each snapshot (`view`) is then reduced to the chosen workload.
 */
import { isApiShownDisrupted } from '../../catalogue/health.ts'
import { plural } from '../../kernel/plural.ts'
import { SECOND } from '../../kernel/time.ts'
import type { PlatformView } from '../../worlds/platform/view.ts'
import { platform } from '../../worlds/platform/world.ts'
import { auditSite } from '../audit.ts'
import { findBlockedWorkloads } from '../facts/interruptions.ts'
import type { Cause } from '../model/codes.ts'
import { isWitnessAssumed, rankedSiteNames } from '../model/infrastructure.ts'
import { isSafe, isStopped } from '../model/outcomes.ts'
import { indexSites } from '../model/sites.ts'
import type { ApplicationReport, Setup, Workload, WorkloadId, ZoneReport } from '../model/types.ts'
import { isSameWorkload } from '../model/workload-id.ts'
import { applicationIdOf, productOf } from '../products/traits.ts'
import { subjectOf } from '../rules/doubt-rules.ts'
import { searchOrders } from '../simulation/search.ts'
import { compareWorstFirst, LOSS_AT, simulateLoss, startSimulation, type Loss } from '../simulation/site-loss.ts'
import { drawMembers } from './members.ts'
import { animateProduct, type Layout } from './product-simulations.ts'
import { withShortNames } from './short-names.ts'
import type { AnimationStep, LossAnimation } from './steps.ts'

/** Beyond this, nodes are too small to draw, so pods are drawn directly on their site. */
const MAX_NODES_DRAWN = 8
/** The most that the Kafka and Elasticsearch scenes can draw. */
const MAX_DRAWN = { sites: 3, votersPerSite: 3, copiesPerSite: 4 }

/** No scene has a dependency, a storage system or an announced address. */
const UNMODELLED_CAUSES: readonly Cause[] = ['dependency', 'storage-down', 'announcement']

/**
 * A scene is used only if it models the cause of the verdict. Otherwise, the members are drawn by site.
 * @param application without it, only the control plane is shown
 */
export function animateLoss(setup: Setup, site: string, application?: WorkloadId, zoneReport?: ZoneReport) {
  if (application === undefined) return animatePods(setup, site)
  const { workloads } = setup.cluster
  const members = workloads.filter(workload => isSameWorkload(applicationIdOf(workload), application))
  const zone = zoneReport ?? auditSite(setup, site)
  const line = zone.applications.find(each => isSameWorkload(each, application))!
  if (UNMODELLED_CAUSES.includes(line.cause) || line.dependsOn?.length) return drawMembers(setup, zone, line)
  // Nor does a scene know that running pods may be useless without the API, or without a label.
  const { isController, pods } = members[0]
  if ((isController && zone.api === 'down') || (!productOf(members[0]) && pods.some(pod => pod.isLeader)))
    return drawMembers(setup, zone, line)
  const isPlainWorkload = members.length === 1 && !productOf(members[0])
  // The Kubernetes scene shows customers who are served as soon as a pod runs.
  if (isPlainWorkload && (isStopped(line) || line.caveats.every(caveat => subjectOf(caveat) === 'new-pods')))
    return animatePods(setup, site, members[0])
  return animateInOwnScene(setup, site, members, line) ?? drawMembers(setup, zone, line)
}

/** The scene assumes settings, and has no voting-only master or data tier, so it may disagree with the verdict. */
function animateInOwnScene(setup: Setup, site: string, members: readonly Workload[], line: ApplicationReport) {
  const world = members[0].membership?.product.world
  const layout = world && findLayout(setup, members, site)
  if (!layout || line.caveats.includes('replication-setting')) return undefined
  const { animation, obstacle } = animateProduct(world, layout, site)
  const agrees = obstacle ? !isSafe(line) : !isStopped(line)
  return agrees ? animation : undefined
}

function animatePods(setup: Setup, site: string, target?: Workload): LossAnimation {
  const { workloads } = setup.cluster
  const loss = { site, blocked: findBlockedWorkloads(setup, site) }
  const index = target && workloads.indexOf(target)
  const order = index === undefined ? { index: 0 } : findWorstOrder(setup, loss, index)
  const simulation = startSimulation(setup, loss, order, index)
  const { state, kernel } = simulation.engine
  const steps: AnimationStep<PlatformView>[] = []
  function captureStep(isLast = false): void {
    const clusterView = platform.view(state, kernel)
    const view = {
      ...clusterView,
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
  const drawn = steps.map(step => ({ ...step, view: keepNodes(step.view, usedNodes) }))
  return {
    world: platform.id,
    assumption: isWitnessAssumed(setup) ? 'La scène suppose le témoin du stockage sur un troisième site.' : undefined,
    steps: withShortNames(drawn, drawn[0].view),
  }
}

/** The ready pods of a Kafka or Elasticsearch cluster. Undefined if its own scene cannot show it as it is. */
function findLayout(setup: Setup, members: readonly Workload[], lostSite: string): Layout | undefined {
  const siteByNode = indexSites(setup)
  // The dialog's title has the cluster's name, which every pod repeats.
  const prefix = `${members[0].membership?.installation}-`
  const machines = members.map(({ pods }) =>
    pods.map(({ name, node }) => ({
      name: name.startsWith(prefix) ? name.slice(prefix.length) : name,
      site: siteByNode.get(node)!,
    })),
  )
  const [voters, copies] = (['isVoter', 'holdsData'] as const).map(part =>
    machines.filter((_, i) => members[i].membership?.[part]).flat(),
  )
  const fits = (group: typeof voters, limit: number) =>
    group.length > 0 && group.every(({ site }) => group.filter(machine => machine.site === site).length <= limit)
  const used = new Set([lostSite, ...machines.flat().map(({ site }) => site)])
  // A site's position gives its colour, so an empty one is drawn too if there is room.
  const sites = rankedSiteNames(setup).filter((site, _, all) => all.length <= MAX_DRAWN.sites || used.has(site))
  const isDrawable =
    members.every(({ pods, desired, name }) => pods.length === desired && !name.endsWith('-zookeeper')) &&
    used.size <= MAX_DRAWN.sites &&
    fits(voters, MAX_DRAWN.votersPerSite) &&
    fits(copies, MAX_DRAWN.copiesPerSite)
  return isDrawable ? { sites, voters, copies } : undefined
}

function findWorstOrder(setup: Setup, loss: Loss, workload: number) {
  const { runs } = searchOrders(setup, loss)
  return runs.toSorted((a, b) => compareWorstFirst(a.results[workload], b.results[workload]))[0].order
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

/** A step is kept only if its caption is new, so the caption must change whenever the API's status does. */
function describeView(view: PlatformView): string {
  const { controlPlane, workloads, pods, service } = view
  if (isApiShownDisrupted(view)) return 'L’API est perturbée : des requêtes échouent ou attendent.'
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
