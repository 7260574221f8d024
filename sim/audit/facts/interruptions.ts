/** Follows what workloads depend on during the loss of a site: controllers, webhooks, DNS and ingress. */
import { union } from 'es-toolkit/array'
import type { Cause } from '../model/codes.ts'
import { groupBy } from '../model/group-by.ts'
import { losesControllers } from '../model/infrastructure.ts'
import { isMet, threatensAddress } from '../model/restriction.ts'
import { nodeNamesOn } from '../model/sites.ts'
import type { Link, Role, Setup, Webhook, Workload } from '../model/types.ts'
import { applicationKeyOf } from '../products/traits.ts'
import { simulateLoss, startSimulation } from '../simulation/site-loss.ts'

const losesAllPods = ({ pods }: Workload, lostNodes: ReadonlySet<string>) => pods.every(pod => lostNodes.has(pod.node))

/** The webhooks that are, or may be, left without a pod. */
export function findInterruptedWebhooks(setup: Setup, site: string): Webhook[] {
  const { workloads, webhooks } = setup.cluster
  const lostNodes = nodeNamesOn(setup, site)
  const isLost = (i: number) => losesAllPods(workloads[i], lostNodes)
  return webhooks.filter(
    ({ backends, areBackendsKnown }) => backends.every(isLost) || (!areBackendsKnown && backends.some(isLost)),
  )
}

/** The workloads whose lost pods nothing can replace even with an API and room, by position, with the reason. */
export function findBlockedWorkloads(setup: Setup, site: string): Map<number, Cause> {
  const { workloads } = setup.cluster
  if (losesControllers(setup, site)) return new Map(workloads.map((_, i) => [i, 'controllers']))
  const blocked = new Map<number, Cause>()
  for (const [i, workload] of workloads.entries()) if (workload.cannotCreatePods) blocked.set(i, 'cannot-create')
  const lostNodes = nodeNamesOn(setup, site)
  const webhooks = findInterruptedWebhooks(setup, site).filter(
    ({ backends, targets }) =>
      backends.length > 0 && targets.length > 0 && backends.every(i => losesAllPods(workloads[i], lostNodes)),
  )
  if (webhooks.length === 0) return blocked
  // A webhook that must admit its own pods never returns.
  for (const { backends, targets } of webhooks)
    for (const i of backends) if (targets.includes(i)) blocked.set(i, 'webhook')
  const podStats = simulateLoss(startSimulation(setup, { site, blocked }, { index: 0 }))
  for (const { backends, targets } of webhooks)
    if (backends.every(i => podStats[i].servingAtEnd === 0))
      for (const i of targets) blocked.set(i, blocked.get(i) ?? 'webhook')
  return blocked
}

/**
 * The workloads of a role that are left without a pod. Several DNS workloads of one kind in one namespace stand in for
 * each other, as do the members of a split set; otherwise each ingress publishes its own routes.
 */
export function findInterrupted(workloads: readonly Workload[], role: Role, lostNodes: ReadonlySet<string>) {
  const providers = workloads.filter(workload => workload.role === role && workload.pods.length > 0)
  const groups = groupBy(providers, each =>
    role === 'dns' ? `${each.namespace}/${each.kind}` : applicationKeyOf(each),
  )
  return [...groups.values()].filter(peers => peers.every(peer => losesAllPods(peer, lostNodes))).flat()
}

/** Requests from outside no longer reach an ingress that loses its pods, nor one that loses its address. */
export function findLostIngresses(workloads: readonly Workload[], lostNodes: ReadonlySet<string>): Workload[] {
  const losesAnnouncers = ({ isNetwork, backends }: Link) => {
    const running = backends.map(i => workloads[i]).filter(({ pods }) => pods.length > 0)
    return isNetwork && running.length > 0 && running.every(each => losesAllPods(each, lostNodes))
  }
  const losesAddress = ({ restrictions = [], gates = [] }: Workload) =>
    gates.some(losesAnnouncers) || restrictions.some(each => threatensAddress(each) && isMet(each, lostNodes))
  const ingresses = workloads.filter(({ role, pods }) => role === 'ingress' && pods.length > 0)
  return union(findInterrupted(workloads, 'ingress', lostNodes), ingresses.filter(losesAddress))
}
