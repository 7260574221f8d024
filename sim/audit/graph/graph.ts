/** Builds the graph of who needs whom, and adds to each workload the facts that depend on its neighbours. */
import { restartsEmpty } from '../facts/databases.ts'
import { findProof } from '../facts/find-proofs.ts'
import { findApplications } from '../facts/installations.ts'
import { mayBePublished } from '../facts/interruptions.ts'
import { findAbsentResource, gatherProductSettings, isAsynchronous } from '../facts/product-settings.ts'
import { findTiebreakers } from '../facts/tiebreakers.ts'
import { findApiUse, isDataStore, mayHoldData, roleOf } from '../facts/traits.ts'
import type { Dump } from '../input/dump.ts'
import type { ClusterNode, Workload } from '../types.ts'
import { hasAllEndpoints } from './absent-services.ts'
import { findOperators, findSelections } from './leaders.ts'
import { findLinks } from './links.ts'
import { findPlugins } from './plugins.ts'
import { findPooledReplicas } from './poolers.ts'
import { findEntries, findGates } from './routes.ts'
import { findResolvers, indexBackends, isNodeLocalDns, type ImportedWorkload } from './services.ts'
import { hasUnplacedCall } from './start-calls.ts'
import { findDriverLinks } from './start-links.ts'

const DATALESS_VOLUME = /^(?:configMap|projected|downwardAPI|emptyDir|)$/

/** Adds to each workload its application, what it calls and what publishes it. */
export function relateWorkloads(dump: Dump, imported: readonly ImportedWorkload[], nodes: readonly ClusterNode[]) {
  const backends = indexBackends(dump, imported)
  const tiebreakers = findTiebreakers(imported, backends)
  const applications = findApplications(imported, backends, nodes, tiebreakers)
  const resolvers = findResolvers(
    imported.map(each => each.workload),
    backends,
  )
  const grouped = imported.map((each, i) => {
    const application = applications.get(i)
    // An arbitrator of no known installation is an ordinary workload.
    const membership = application || !each.workload.membership?.isVoter ? each.workload.membership : undefined
    const lacksConfigMaps = each.settings.some(settings => settings.lacksConfigMaps)
    const signs = {
      ...each.workload.signs,
      lacksConfigMap: each.settings.some(settings => settings.usesAbsentConfigMap),
      hasScratchData:
        each.workload.model.kind !== 'pod' &&
        each.workload.kind !== 'Job' &&
        each.settings.some(settings => settings.hasScratchData),
      hasMissingConfig: each.settings.some(settings => settings.hasMissingConfig),
      hasUnplacedCall:
        each.workload.model.kind !== 'pod' && each.settings.some(settings => hasUnplacedCall(settings, backends)),
    }
    const votesFor = tiebreakers.get(i)
    const role = resolvers.includes(i) ? 'dns' : roleOf(each.workload.traits, 'dns')
    return { ...each, workload: { ...each.workload, role, application, membership, votesFor, lacksConfigMaps, signs } }
  })
  const selections = findSelections(dump, grouped, backends)
  const leaderFields = new Map(
    [...selections].flatMap(([service, { pods, followsLeader, namesPrimary }]) =>
      followsLeader
        ? pods.map(
            pod => [`${service.split('/')[0]}/${pod}`, { isLeader: true, isNamedPrimary: namesPrimary }] as const,
          )
        : [],
    ),
  )
  const { entries, possibleEntries, unseenEntries, withLostPods, withUnseenRoutes } = findEntries(
    dump,
    grouped,
    backends,
  )
  const gates = findGates(dump, grouped, backends)
  const { links, startLinks, services, mayLackService, hasUnseenTarget } = findLinks(
    dump,
    grouped,
    backends,
    selections,
    entries,
  )
  const driverLinks = findDriverLinks(dump, grouped)
  const exposed = new Set([...backends.values(), ...links.flat().map(link => link.backends)].flat())
  const called = new Set(links.flat().flatMap(link => (link.isCertain ? link.backends : [])))
  const reached = new Set([
    ...[...links, ...gates.values()].flat().flatMap(link => link.backends),
    ...[...backends].flatMap(([key, positions]) =>
      ['LoadBalancer', 'NodePort'].includes(dump.Service.get(key)?.spec.type ?? '') ? positions : [],
    ),
  ])
  const productSettings = gatherProductSettings(dump, grouped, links)
  const workloads = grouped.map(each => each.workload)
  const related = grouped.map((each, i) => {
    const { namespace, pods } = each.workload
    const mayHaveUnseenRoute = exposed.has(i) && !entries.has(i) && mayBePublished(each.workload)
    const isUnexposed = backends.size > 0 && !exposed.has(i)
    const mayServe = exposed.has(i) || mayLackService.has(i) || each.controller?.spec.serviceName !== undefined
    const calls = [...each.settings.flatMap(settings => settings.services), ...(gates.get(i) ?? [])]
    const workload: Workload = {
      ...each.workload,
      pods: pods.map(pod => ({ ...pod, ...leaderFields.get(`${namespace}/${pod.name}`) })),
      signs: {
        ...each.workload.signs,
        sharesNodeData: mayServe && sharesDataAmongNodes(each),
        restartsEmpty: (mayServe || !isUnexposed) && restartsEmpty(each.workload),
        lacksService: mayLackService.has(i) && !hasAllEndpoints(dump),
        hasUnseenTarget: hasUnseenTarget[i],
        publishesLostPods: withLostPods.has(i),
        hasUnseenRoutes: withUnseenRoutes.includes(i),
        callsUnknownHost: calls.some(call => call.mayBeAlias),
      },
      plugins: findPlugins(dump, each, backends),
      links: [...findPooledReplicas(dump, each.workload, workloads), ...links[i]],
      startLinks: [...startLinks[i], ...driverLinks[i]],
      entries: entries.get(i),
      gates: [
        ...(gates.get(i) ?? []),
        ...(entries.has(i) ? [] : (possibleEntries.get(i) ?? [])),
        ...(mayHaveUnseenRoute ? unseenEntries : []),
      ],
      absentResource: findAbsentResource(dump, each),
      isUnexposed,
      isNodeLocalDns: each.workload.role === 'dns' && isNodeLocalDns(dump, backends, i),
      listedVoterCount: Math.max(0, ...each.settings.map(({ listedVoterCount }) => listedVoterCount)),
      primaryNode: each.settings.at(0)?.primaryNode,
      replicationSettings: productSettings[i],
      isAsynchronous: isAsynchronous(dump, each.workload, productSettings[i].flat()),
    }
    const apiUse = findApiUse(workload, {
      electsLeaderInApi: each.settings.some(settings => settings.electsLeaderInApi),
      readsApi: each.settings.some(settings => settings.readsApi),
      hasOwnToken: each.settings.some(settings => settings.hasOwnToken),
      isCalled: called.has(i),
      isReached: reached.has(i),
    })
    return {
      ...each,
      workload: { ...workload, ...apiUse, hasIndependentPods: hasIndependentPods({ ...each, workload }) },
    }
  })
  const complete = related.map((each, i) => ({
    ...each.workload,
    proof: findProof(i, related),
    operators: each.workload.pods.some(pod => pod.isLeader) ? findOperators(each, related) : undefined,
  }))
  return { workloads: complete, services }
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
    !settings.some(each => each.lacksConfigMaps || each.hasHiddenAddresses)
  )
}
