/** Display data of what fails over between sites: the stretched storage, the entry point and the database. */
import { runningPrimaries, stoppingPrimaryFor, uncopiedWrites, type RunningContainer } from './database.ts'
import { leaseHolderOf } from './database-operator.ts'
import { DEFAULT_DNS_TTL } from './description.ts'
import { holdersOf } from './entry-point.ts'
import { findPod } from './kubernetes/api-objects.ts'
import { answersOn, canReachApi, isEntryPointDown, siteOf, vmOfNode } from './reachability.ts'
import { findReadyContainer } from './services.ts'
import type { Address, ManagedDatabase, PlatformState } from './state.ts'
import { isStoragePaused } from './stretched-storage.ts'
import { endpointsFor, followRequest } from './traffic.ts'
import type { EntryPointView, ManagedDatabaseView, RequestPathView, StretchedStorageView } from './view.ts'

export function stretchedStorageView(state: PlatformState): StretchedStorageView {
  const { dataSites, preferred, staleSite, staleSince, resyncEndsAt, soleVoter } = state.stretchedStorage
  const nameOf = (site: number) => state.sites[site] ?? ''
  return {
    sites: dataSites.map(nameOf),
    preferred: nameOf(preferred),
    staleSite: nameOf(staleSite),
    staleSince,
    isResyncing: resyncEndsAt >= 0,
    isPaused: isStoragePaused(state),
    soleVoter: nameOf(soleVoter),
  }
}

export function entryPointView(state: PlatformState): EntryPointView {
  const entryPoint = state.description.entryPoint!
  const { api, service } = state.addresses!
  const addressView = (address: Address, routes = address.clientRoutes) => ({
    kind: address.kind,
    sites: [...new Set(routes.map(route => state.sites[route.value]))],
    holders: holdersOf(state, address).map(site => state.sites[site]),
    failingChecks: state.sites.filter((_, site) => !address.isHealthy[site].next),
  })
  const subnets = state.description.sites.filter(site => entryPoint.sites.includes(site.name)).map(site => site.subnet)
  return {
    sites: entryPoint.sites,
    api: addressView(
      api,
      api.clientRoutes.filter((_, site) => !state.isSiteLost[site]),
    ),
    service: addressView(service),
    ttl: entryPoint.ttl ?? DEFAULT_DNS_TTL,
    isOneSubnet: new Set(subnets).size === 1,
    isDown: isEntryPointDown(state),
    releasesVip: entryPoint.releaseVip ?? false,
    paths: state.description.service?.workload === undefined ? [] : requestPaths(state, service),
  }
}

function requestPaths(state: PlatformState, address: Address): RequestPathView[] {
  const entries = address.clientRoutes.map(route => route.value)
  return [...new Set(entries)].flatMap((site): RequestPathView[] => {
    const entry = state.sites[site]
    const share = entries.filter(each => each === site).length / entries.length
    const pods = answersOn(state, address, site) ? endpointsFor(state, site) : []
    if (pods.length === 0) return [{ entry, podSite: '', databaseSite: '', share, failsAt: 'entry' }]
    return pods.map(pod => {
      const podSite = siteOfPod(state, pod)
      const databaseSite = podSite < 0 ? -1 : siteOfPod(state, databasePodFor(state, podSite, pod))
      const outcome = followRequest(state, site, pod)
      return {
        entry,
        podSite: state.sites[podSite] ?? '',
        databaseSite: state.sites[databaseSite] ?? '',
        share: share / pods.length,
        failsAt: typeof outcome === 'string' ? outcome : '',
      }
    })
  })
}

const databasePodFor = (state: PlatformState, site: number, client: number) =>
  stoppingPrimaryFor(state, site, findReadyContainer(state, client)?.container)?.pod ?? state.routes[site].databasePod

/** Where a pod runs, or else where the API has it; -1 if it is gone. */
function siteOfPod(state: PlatformState, id: number): number {
  const pod = findPod(state.objects, id)
  const vm = findReadyContainer(state, id)?.vm ?? (pod && vmOfNode(state, pod.node))
  return vm ? siteOf(state, vm) : -1
}

export function managedDatabaseView(state: PlatformState, database: ManagedDatabase): ManagedDatabaseView {
  const nameOf = ({ container }: RunningContainer) => state.podNames[container.pod]
  const primaries = runningPrimaries(state, database)
  const leader = leaseHolderOf(state, database)
  return {
    isSynchronous: state.description.database!.synchronous ?? false,
    primaries: primaries.map(nameOf),
    stopping: primaries.filter(({ container }) => container.stoppingSince >= 0).map(nameOf),
    operatorLeader: leader ? nameOf(leader) : '',
    promotionCount: database.promotionCount,
    lastPrimary: `${state.workloads[database.workload].name}-${state.objects.primaryOrdinal}`,
    successor: database.promotion ? state.podNames[database.promotion.pod] : '',
    uncopied: Math.round(uncopiedWrites(state, database) / 1e9),
    lostBeforeSynchronous: Math.round(database.lostBeforeSynchronous / 1e9),
    erased: Math.round(database.erasedRequests / 1e9),
  }
}

/** Whether one of the operator's pods has exited for lack of an API, and no other reaches it. */
export function isOperatorBlocked(state: PlatformState): boolean {
  const { database } = state
  if (database === null) return false
  const operatorsOn = (hasApi: boolean) =>
    state.vms
      .filter(vm => canReachApi(state, siteOf(state, vm)) === hasApi)
      .flatMap(vm => vm.containers.filter(({ workload }) => workload === database.operatorWorkload))
  return operatorsOn(true).length === 0 && operatorsOn(false).some(({ ready, exitCount }) => !ready && exitCount > 0)
}
