/** Builds the graph of who needs whom, and adds to each workload the facts that depend on its neighbours. */
import { CONTROLLER_NAME, PROXY_NAME } from '../guesses/names.ts'
import type { Dump } from '../input/dump.ts'
import { hasAllEndpoints } from '../input/locator.ts'
import type { ClusterNode } from '../model/types.ts'
import { restartsEmpty } from '../products/databases.ts'
import { anyTrait, COMPONENT } from '../products/products.ts'
import { API_CLIENTS, isDataStore, matches, mayBePublished, mayHoldData, roleOf } from '../products/traits.ts'
import { hasSetting } from '../workloads/owners.ts'
import { createAddressFinder } from './addresses.ts'
import { findPlugins, findPooledReplicas } from './cloudnative-pg.ts'
import { findGates } from './gates.ts'
import { findApplications } from './installations.ts'
import { findOperators, findSelections, indexLeaders } from './leaders.ts'
import { findLinks } from './links.ts'
import { findNodeLinks, findPodNetworkLinks } from './network.ts'
import {
  findAbsentResource,
  gatherProductSettings,
  hasUnseenPatroniSettings,
  isAsynchronous,
} from './product-settings.ts'
import { findProof } from './proof.ts'
import { findEntries } from './routes.ts'
import { createInventory, findResolvers, isNodeLocalDns, type ImportedWorkload, type Inventory } from './services.ts'
import { findDriverLinks } from './start-links.ts'
import { findTiebreakers } from './tiebreakers.ts'
import { findWebhooks } from './webhooks.ts'

const DATALESS_VOLUME = /^(?:configMap|projected|downwardAPI|emptyDir|)$/
const CONTROLLER_NAMES = anyTrait(['$name', COMPONENT], CONTROLLER_NAME)

/** Adds to each workload its application, what it calls and what publishes it. */
export function relateWorkloads(dump: Dump, imported: readonly ImportedWorkload[], nodes: readonly ClusterNode[]) {
  const inventory = groupWorkloads(createInventory(dump, imported), nodes)
  const { backends, servicesOf } = inventory
  const selections = findSelections(inventory)
  const leaders = indexLeaders(selections)
  const { entries, possibleEntries, unseenEntries, withLostPods, withUnseenRoutes } = findEntries(inventory)
  const { gates, restrictionsAt } = findGates(inventory, entries)
  const { links, startLinks, services, mayLackService, hasUnseenTarget } = findLinks(inventory, selections, entries)
  const driverLinks = findDriverLinks(inventory)
  const networkLinks = findPodNetworkLinks(inventory, links)
  const findAddresses = createAddressFinder(inventory, entries)
  const exposed = new Set([...inventory.exposed, ...links.flat().flatMap(link => link.backends)])
  const called = new Set(links.flat().flatMap(link => (link.isCertain ? link.backends : [])))
  const linked = new Set([...links, ...gates.values()].flat().flatMap(link => link.backends))
  const isOpen = (service: string) => ['LoadBalancer', 'NodePort'].includes(dump.Service.get(service)!.spec.type ?? '')
  const productSettings = gatherProductSettings(inventory, links)
  const related = inventory.imported.map((each, i) => {
    const { namespace, settings, workload: own } = each
    const mayHaveUnseenRoute = exposed.has(i) && !entries.has(i) && mayBePublished(own)
    const isUnexposed = backends.size > 0 && !exposed.has(i)
    const mayServe = exposed.has(i) || mayLackService.has(i) || each.controller?.spec.serviceName !== undefined
    const calls = [...settings.flatMap(source => source.services), ...(gates.get(i) ?? [])]
    const onNodes = findNodeLinks(inventory, each)
    const possibleProxies = [
      ...(entries.has(i) ? [] : (possibleEntries.get(i) ?? [])),
      ...(mayHaveUnseenRoute ? unseenEntries : []),
    ]
    const addresses = findAddresses(i, possibleProxies)
    const workload = {
      ...own,
      pods: own.pods.map(pod => ({ ...pod, ...leaders.get(`${namespace}/${pod.name}`) })),
      signs: {
        ...own.signs,
        sharesNodeData: mayServe && sharesDataAmongNodes(each),
        restartsEmpty: (mayServe || !isUnexposed) && restartsEmpty(own),
        lacksService: mayLackService.has(i) && !hasAllEndpoints(dump),
        hasUnseenTarget: hasUnseenTarget[i],
        hasUnseenSettings: hasUnseenPatroniSettings(dump, each),
        hasUnplacedCall: own.model.kind !== 'pod' && hasUnplacedCall(each, inventory),
        publishesLostPods: withLostPods.has(i),
        hasUnseenRoutes: withUnseenRoutes.includes(i),
        callsAbsentNamespace: calls.some(call => call.absentNamespace),
        callsUnknownHost: calls.some(call => call.mayBeAlias),
      },
      plugins: findPlugins(inventory, own),
      links: [
        ...findPooledReplicas(inventory, own),
        ...links[i],
        ...onNodes.links.filter(link => !link.backends.includes(i)),
      ],
      calledNodes: onNodes.calledNodes,
      startLinks: [...startLinks[i], ...driverLinks[i], ...networkLinks[i]],
      entries: entries.get(i),
      gates: [...(gates.get(i) ?? []), ...addresses.announcers, ...possibleProxies],
      restrictions: [...addresses.restrictions, ...restrictionsAt(i)],
      lacksConfigMaps: hasSetting(each, 'lacksConfigMaps'),
      absentResource: findAbsentResource(dump, each),
      isUnexposed,
      isNodeLocalDns: own.role === 'dns' && isNodeLocalDns(inventory, i),
      listedVoterCount: Math.max(0, ...settings.map(({ listedVoterCount }) => listedVoterCount)),
      primaryNode: settings.at(0)?.primaryNode,
      replicationSettings: productSettings[i],
      isAsynchronous: isAsynchronous(dump, own, productSettings[i].flat()),
    }
    const isReached = linked.has(i) || servicesOf(i).some(isOpen)
    const apiUse = findApiUse({ ...each, workload }, { isCalled: called.has(i), isReached })
    return { ...each, workload: { ...workload, ...apiUse } }
  })
  const workloads = related.map((each, i) => ({
    ...each.workload,
    hasIndependentPods: hasIndependentPods(each),
    proof: findProof(i, related),
    operators: each.workload.pods.some(pod => pod.isLeader) ? findOperators(each, related) : undefined,
  }))
  return { workloads, services, webhooks: findWebhooks(inventory) }
}

/** Gives each workload its application and its role, on which links depend. */
function groupWorkloads(inventory: Inventory, nodes: readonly ClusterNode[]): Inventory {
  const tiebreakers = findTiebreakers(inventory)
  const applications = findApplications(inventory, nodes, tiebreakers)
  const resolvers = findResolvers(inventory)
  const grouped = inventory.imported.map(({ workload, ...group }, i) => {
    const application = applications.get(i)
    // An arbitrator of no known installation is an ordinary workload.
    const membership = application || !workload.membership?.isVoter ? workload.membership : undefined
    const role = resolvers.includes(i) ? 'dns' : roleOf(workload.traits, 'dns')
    return { ...group, workload: { ...workload, role, application, membership, votesFor: tiebreakers.get(i) } }
  })
  return createInventory(inventory.dump, grouped, inventory.listed, inventory.backends)
}

/**
 * A controller is named, elects its leader or reads the API as controllers do, and nothing shows that it serves
 * requests or keeps data. A token alone only raises a doubt, because most charts create one whether it is used or not.
 * `isCalled`: a certain link leads to it. `isReached`: any link does, or a Service that is open to the outside.
 */
function findApiUse(group: ImportedWorkload, { isCalled, isReached }: Record<'isCalled' | 'isReached', boolean>) {
  const { namespace, role, kind, name, traits, membership, entries, pods } = group.workload
  const readsApi = hasSetting(group, 'readsApi')
  if (['dns', 'ingress'].includes(role) || ['DaemonSet', 'Job', 'Node'].includes(kind) || membership) return {}
  if (entries || pods.some(pod => pod.volumes.length > 0)) return { mayNeedApi: readsApi }
  if (role === 'controller') return { isController: true }
  const isSystemClient = namespace === 'kube-system' && matches(API_CLIENTS, traits)
  const looksLikeOne = hasSetting(group, 'electsLeaderInApi') || matches(CONTROLLER_NAMES, traits)
  const actsAsOne =
    (looksLikeOne && !(role === 'application' && isCalled)) || ((readsApi || isSystemClient) && !isReached)
  return {
    // A proxy keeps its last routes without the API, even if it is called a controller.
    isController: actsAsOne && !PROXY_NAME.test(name),
    mayNeedApi: readsApi || (hasSetting(group, 'hasOwnToken') && !isReached && !isDataStore(group.workload)),
  }
}

/** Whether a new pod calls something that no pod of the dump serves, and whose site is therefore unknown. */
function hasUnplacedCall({ settings }: ImportedWorkload, { backends }: Inventory): boolean {
  const hasNoPod = (service: string) => service !== 'default/kubernetes' && !backends.get(service)?.length
  return settings.some(each => each.callsOutsideAtStart || each.startServices.some(({ service }) => hasNoPod(service)))
}

function sharesDataAmongNodes({ workload, settings }: ImportedWorkload): boolean {
  const { membership, role, desired, application, signs, traits } = workload
  if (membership || role === 'ingress' || role === 'dns' || (desired === 1 && !application)) return false
  const claimsHostPath = signs.claimsNodeFolder && !traits.$volume.includes('hostPath')
  return claimsHostPath || settings.some(each => each.keepsFilesOnNode)
}

/** Settings that the dump does not show, in a Secret or a missing ConfigMap, could still describe a quorum. */
function hasIndependentPods({ workload, settings }: ImportedWorkload): boolean {
  const { kind, application, membership, traits, pods } = workload
  return (
    kind === 'StatefulSet' &&
    !(application ?? membership ?? traits.$replication) &&
    !mayHoldData(workload) &&
    !isDataStore(workload) &&
    !pods.some(pod => pod.isLeader) &&
    traits.$volume.split('\n').every(type => DATALESS_VOLUME.test(type)) &&
    !settings.some(each => each.lacksConfigMaps || each.hiddenTargets.includes('any'))
  )
}
