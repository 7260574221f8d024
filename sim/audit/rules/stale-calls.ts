/** Finds the calls that go to lost pods, because these stay behind a Service that has other pods. */
import { matches, needsDns, OPENSHIFT_DNS } from '../facts/traits.ts'
import type { Link } from '../types.ts'
import type { Application, Effect, Members } from './findings.ts'
import { podsOf } from './members.ts'

export interface LinkContext {
  readonly all: Members
  readonly lostNodes: ReadonlySet<string>
  /** The DNS workloads that are left without a pod. Every call by name needs them. */
  readonly lostDns: readonly number[]
  /** Nothing takes the lost pods out of their Services. */
  readonly hasStaleEndpoints: boolean
  /** The lost nodes run again elsewhere, with their pods. */
  readonly doNodesReturn: boolean
  readonly services: readonly Link[]
}

export function createStaleCallFinder(context: LinkContext, providerAt: (position: number) => Application) {
  const { all, lostNodes, hasStaleEndpoints, doNodesReturn } = context

  function staleEffectsOf({ backends, isCertain, endpoints = [] }: Link): Effect[] {
    return endpoints.flatMap(({ pods, keepsLostPods }): Effect[] => {
      if (!hasStaleEndpoints && (!keepsLostPods || doNodesReturn)) return []
      const lost = pods.filter(pod => lostNodes.has(pod.node))
      if (lost.length === 0 || (lost.length === pods.length && hasStaleEndpoints)) return []
      const provider = providerAt(backends.find(i => all[i].workload.pods.some(pod => pod.name === lost[0].name))!)
      return [{ kind: 'stale', provider, outcome: 'conditional', outageSeconds: 0, isProbable: !isCertain }]
    })
  }

  const dns = [...all.keys()].filter(i => all[i].workload.role === 'dns' && !all[i].workload.isNodeLocalDns)
  const openShiftDns = dns.map(i => all[i]).filter(({ workload }) => matches(OPENSHIFT_DNS, workload.traits))
  const otherDns = dns.map(i => all[i]).filter(member => !openShiftDns.includes(member))
  const lookups = staleEffectsOf({
    backends: dns,
    isCertain: true,
    endpoints: [openShiftDns, otherDns].map(each => ({ pods: podsOf(each) })),
  })
  const nodesWithDns = new Set(podsOf(openShiftDns).map(pod => pod.node))
  /** OpenShift's lost DNS pods get no lookup from a node that has its own, even if the caller names their Service. */
  const staysOnNode = ({ members }: Application, { kind, provider }: Effect) =>
    kind === 'stale' &&
    openShiftDns.some(member => provider.members.includes(member)) &&
    podsOf(members).every(({ node }) => lostNodes.has(node) || nodesWithDns.has(node))

  /** Adds to the effects of a caller's links those of its DNS lookups, and drops the calls that stay on their node. */
  function withLookups(caller: Application, links: readonly Link[], effects: readonly Effect[]): Effect[] {
    const own = links.some(link => !link.isByIp) ? lookups.filter(({ provider }) => provider !== caller) : []
    const all = [...effects, ...own.map(each => ({ ...each, isProbable: !needsDns(links) }))]
    return all.filter(effect => !staysOnNode(caller, effect))
  }
  return { staleEffectsOf, withLookups }
}
