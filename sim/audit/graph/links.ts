/** Finds what each workload calls: the Services that its settings name, and the data stores that it probably uses. */
import { partition } from 'es-toolkit/array'
import { memoize } from 'es-toolkit/function'
import { IMAGE_SCANNER_NAME, STORE_SUFFIX } from '../guesses/names.ts'
import type { NamedService, ServiceAddress } from '../input/dump.ts'
import { hasAllEndpoints } from '../input/locator.ts'
import { groupBy } from '../model/group-by.ts'
import type { Link, Workload } from '../model/types.ts'
import { INSTANCE } from '../products/products.ts'
import {
  applicationIdOf,
  applicationKeyOf,
  isDaemonOf,
  isDataStore,
  isOwnStore,
  matches,
  NETWORK_AGENTS,
  productOf,
} from '../products/traits.ts'
import { createCandidateFinder, indexOrphanEndpoints } from './absent-services.ts'
import type { Selections } from './leaders.ts'
import { findProxyLinks, isProxy } from './proxies.ts'
import { keepsLostPods, type ImportedWorkload, type Inventory } from './services.ts'
import { findUnseenCallers } from './unseen-callers.ts'

/** What each workload needs to serve and to start, by position. The workloads must already have their `application`. */
export function findLinks(inventory: Inventory, selections: Selections, entries: ReadonlyMap<number, readonly Link[]>) {
  const { dump, imported, workloads, backends, applications, exposed, membersOf, where } = inventory
  const keys = workloads.map(applicationKeyOf)

  const targetsOf = ({ service, pod }: ServiceAddress) =>
    (backends.get(service) ?? []).filter(i => !pod || imported[i].pods.some(({ metadata }) => metadata.name === pod))

  const isBalanced = ({ service, pod }: ServiceAddress) =>
    !pod && dump.Service.get(service)?.spec.internalTrafficPolicy !== 'Local'
  const endpointsOf = memoize((service: string) => ({
    pods: targetsOf({ service })
      .flatMap(i => workloads[i].pods)
      .filter(pod => selections.get(service)?.pods.includes(pod.name) ?? true),
    keepsLostPods: keepsLostPods(inventory, service),
  }))

  function linksTo(services: readonly NamedService[], except?: string): Link[] {
    const named = services
      .map(each => ({ ...each, targets: targetsOf(each) }))
      .filter(({ targets }) => targets.length > 0 && !targets.some(i => keys[i] === except))
    const selectsReplicas = ({ service, pod }: ServiceAddress) => !pod && selections.get(service)?.followsReplicas
    // Reads that have a setting of their own do not fall back on the primary.
    const isForReads = (setting: number, key: string) =>
      named.every(each => each.setting !== setting || keys[each.targets[0]] !== key || selectsReplicas(each))
    // The members of one set stand in for each other, as do the servers of one program that one setting lists.
    const alternatives = groupBy(named, ({ targets: [first], setting, isCertain, isMentioned }) =>
      [
        isCertain,
        isMentioned,
        isForReads(setting, keys[first]),
        workloads[first].application ? keys[first] : `${setting} ${workloads[first].traits.$image || first}`,
      ].join(),
    )
    return [...alternatives.values()].map(group => {
      const followsLeader = group.every(({ service, pod }) => !pod && selections.get(service)?.followsLeader)
      const pods = group.map(({ service, pod }) => (pod ? [pod] : selections.get(service)?.pods))
      // The Service of a primary follows it to any member.
      const widen = (i: number) => (followsLeader || productOf(workloads[i])?.primary ? membersOf(i) : i)
      return {
        backends: [...new Set(group.flatMap(({ targets }) => targets.flatMap(widen)))],
        isCertain: group[0].isCertain,
        isMentioned: group[0].isMentioned,
        endpoints: group.filter(isBalanced).map(({ service }) => endpointsOf(service)),
        followsLeader,
        followsReplicas: group.every(selectsReplicas),
        pods: !followsLeader && pods.every(names => names !== undefined) ? pods.flat() : undefined,
      }
    })
  }

  const namedLinks = imported.map(({ workload, settings }, i) => {
    const { role, votesFor } = workload
    const services = settings.flatMap(each => each.services)
    // The files of a shared proxy list what it publishes, and it outlives any of them.
    const isShared = role === 'ingress' || role === 'dns'
    const links = linksTo(isShared ? services.filter(each => !each.isMentioned) : services, keys[i])
    // An agent of the network starts before the DNS, and finds its servers in the API.
    if (matches(NETWORK_AGENTS, workload.traits)) return links.map(link => ({ ...link, isByIp: true }))
    // Those who call a tiebreaker want the data behind it.
    if (votesFor) return [{ backends: votesFor, isCertain: true }]
    // The data does without it, as do the clients that also name the data, unless they ask sentinels for the primary.
    const called = links.flatMap(link => link.backends)
    const isSpare = ({ votesFor: data = [], membership }: Workload) =>
      data.some(member => member === i || (!membership && called.includes(member)))
    return links.filter(link => !link.backends.every(other => isSpare(workloads[other])))
  })
  const candidatesOf = createCandidateFinder(inventory)
  const orphans = new Set([...indexOrphanEndpoints(inventory).values()].flat())
  const absentLinksOf = ({ settings }: ImportedWorkload, position: number): Link[] =>
    [...new Set(settings.flatMap(each => each.services).flatMap(({ service }) => candidatesOf(service)))]
      .filter(members => !members.includes(position))
      .map(members => ({
        backends: members,
        isCertain: false,
        endpoints: [{ pods: members.flatMap(i => workloads[i].pods) }],
        lacksService: !hasAllEndpoints(dump) || members.some(i => orphans.has(i)),
      }))
  const startLinks = imported.map(({ settings }, i) => {
    const services = settings.flatMap(each => each.startServices)
    const proxies = services.flatMap(({ isPublic, isCertain, ...address }) =>
      (isPublic ? targetsOf(address) : [])
        .flatMap(target => entries.get(target) ?? [])
        .map(link => ({ ...link, isCertain: isCertain && link.isCertain })),
    )
    // An init container may name its own set without waiting for it, but a registry may really hold its own image.
    const [registries, awaited] = partition(services, each => each.isPublic !== undefined)
    return [...linksTo(awaited, keys[i]), ...linksTo(registries), ...proxies]
  })
  const stores = groupBy(
    applications.filter(
      ([first]) => !workloads[first].votesFor && (isDataStore(workloads[first]) || isOwnStore(workloads[first])),
    ),
    ([first]) => workloads[first].namespace,
  )

  /** Most charts keep the address of their database in a Secret or a file, which the dump does not show. */
  function probableLinksOf({ workload, settings }: ImportedWorkload, position: number): Link[] {
    const neighbours = stores.get(workload.namespace)
    if (!neighbours || isDataStore(workload) || workload.role === 'controller' || workload.kind === 'DaemonSet')
      return []
    const namedPrograms = namedLinks[position].flatMap(link => link.backends.map(i => workloads[i].traits.$image))
    return neighbours
      .filter(([first]) => {
        const store = workloads[first]
        if (namedPrograms.includes(store.traits.$image)) return false
        if (!isDataStore(store))
          return !workload.isStateful && isInstalledWith(workload, store) && !IMAGE_SCANNER_NAME.test(store.name)
        return (
          belongsWith(imported[position], store) ||
          settings.some(each => each.hasHiddenAddresses || each.mountsSettings)
        )
      })
      .map(members => ({ backends: members, isCertain: false }))
  }

  const storageSystems = applications.filter(([first]) => productOf(workloads[first])?.daemons)
  /** Rook gives its daemons the IP addresses of the monitors, in a Secret. */
  const storageLinksOf = ({ workload }: ImportedWorkload): Link[] =>
    storageSystems
      .filter(([first]) => isDaemonOf(workload, workloads[first]))
      .map(members => ({ backends: members, isCertain: true, isByIp: true }))

  const allStores = [...stores.values()].flat()
  const proxyLinks = workloads.map((each, i) =>
    isProxy(each) ? findProxyLinks(each, namedLinks[i], allStores, workloads) : [],
  )
  const probableLinks = imported.map(probableLinksOf)
  const shownLinks = imported.map((each, i) => [
    ...namedLinks[i],
    ...(proxyLinks[i] ?? []),
    ...probableLinks[i].filter(link => belongsWith(each, workloads[link.backends[0]])),
  ])
  const distantLinks = findUnseenCallers(inventory, shownLinks)
  const links = imported.map((each, i) => [
    ...namedLinks[i],
    ...(proxyLinks[i] ?? []),
    ...probableLinks[i],
    ...distantLinks[i],
    ...absentLinksOf(each, i),
    ...storageLinksOf(each),
  ])
  const unexposed = where((each, i) => !exposed.has(i) && each.isStateful)
  const services = [
    ...[...backends.keys()].flatMap(service => linksTo([{ service, isCertain: false, setting: 0 }])),
    ...links.flat().filter(link => link.lacksService),
    ...(hasAllEndpoints(dump) ? [] : unexposed).map(i => ({ backends: [i], isCertain: false })),
  ]
  const named = [...dump.settings.values()].flatMap(each => [...each.services, ...each.startServices])
  const namedServices = new Set(
    [...named, ...dump.gatedRoutes.flatMap(route => route.gates)].map(({ service }) => service),
  )
  const mayLackService = new Set([...namedServices].flatMap(candidatesOf).flat())
  return { links, startLinks, services, mayLackService, hasUnseenTarget: proxyLinks.map(each => each === null) }
}

/** A release, its own name or that of a Secret ties it to a store of its namespace. */
function belongsWith({ workload, settings }: ImportedWorkload, store: Workload): boolean {
  const { name } = applicationIdOf(store)
  return (
    isInstalledWith(workload, store) ||
    isNamedAfter(workload.name, name.replace(STORE_SUFFIX, '')) ||
    settings.some(({ secrets }) => secrets.some(secret => isNamedAfter(secret, name)))
  )
}

/** They have the same release, or the label with which an operator marks a database and its proxies. */
function isInstalledWith({ release, traits }: Workload, store: Workload): boolean {
  const labels = [INSTANCE, ...(productOf(store)?.groupBy?.slice(0, 1) ?? [])].filter(key => !key.startsWith('$'))
  return (
    (release !== undefined && release === store.release) ||
    labels.some(key => traits[key] && traits[key] === store.traits[key])
  )
}

/** Credentials and clients are often named after their database: `db-app`, `owner.db.credentials`. */
const isNamedAfter = (text: string, name: string) =>
  text.split('.').some(part => part === name || part.startsWith(`${name}-`))
