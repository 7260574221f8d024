/** Something on a request's way in that may keep it from reaching a workload. */
export type Restriction = AnnouncingNodes | NodeAddresses | LocalPods | UnsureTakeover | UnknownFields | AbsentObject

interface Sourced {
  /** The objects, fields and labels that it comes from, as the report names them. */
  readonly sources: readonly string[]
}

interface NeededNodes extends Sourced {
  readonly nodes: readonly string[]
  /** False if the dump only suggests it, or if the workload has another way in. */
  readonly isCertain: boolean
}

/** The only nodes that announce its address. */
export interface AnnouncingNodes extends NeededNodes {
  readonly kind: 'announcement'
}

/** Some of the addresses that an object publishes are those of `nodes`, and die with them. */
export interface NodeAddresses extends NeededNodes {
  readonly kind: 'node-address'
  /** For each published address, the nodes that have it. The list is empty for an address that is no node's. */
  readonly owners: readonly (readonly string[])[]
}

/** With the policy `Local`, only `nodes` answer: they both receive the requests and have a pod. */
export interface LocalPods extends NeededNodes {
  readonly kind: 'local-policy'
  /** The nodes that have a pod or may get one, and that receive no request. */
  readonly unreachedHosts: readonly string[]
}

/** One of `nodes` may hold its address. If that node is lost, only `successors` are sure to take over. */
export interface UnsureTakeover extends Sourced {
  readonly kind: 'memberlist' | 'interfaces' | 'peers'
  readonly nodes: readonly string[]
  readonly successors: readonly string[]
}

interface UnknownFields extends Sourced {
  readonly kind: 'unknown-field'
}

/** Another object names it, and the dump lacks it: either it was not exported, or it no longer exists. */
interface AbsentObject extends Sourced {
  readonly kind: 'absent-object'
  /** It is the pool of the address, so the dump may not show which nodes announce that address. */
  readonly isPool?: boolean
}

/** An address that no node announces today is not surely lost with a site. */
export const announcedBy = (nodes: readonly string[], sources: readonly string[], isSure = true): AnnouncingNodes => ({
  kind: 'announcement',
  nodes,
  sources,
  isCertain: isSure && nodes.length > 0,
})

export function isMet(restriction: Restriction, lostNodes: ReadonlySet<string>): boolean {
  const isLost = (node: string) => lostNodes.has(node)
  switch (restriction.kind) {
    case 'unknown-field':
    case 'absent-object':
      return true
    case 'announcement':
      return restriction.nodes.every(isLost)
    case 'node-address':
      return countLostAddresses(restriction, lostNodes) === restriction.owners.length
    case 'local-policy':
      return restriction.nodes.every(isLost) && !restriction.unreachedHosts.every(isLost)
    default:
      return restriction.nodes.some(isLost) && restriction.successors.every(isLost)
  }
}

export const countLostAddresses = ({ owners }: NodeAddresses, lostNodes: ReadonlySet<string>) =>
  owners.filter(nodes => nodes.length > 0 && nodes.every(node => lostNodes.has(node))).length

/** Whether an address may be lost once it is met. The others only name something that the audit cannot weigh. */
export function threatensAddress(restriction: Restriction): boolean {
  if (restriction.kind === 'absent-object') return restriction.isPool === true
  return ['announcement', 'node-address', 'local-policy', 'memberlist'].includes(restriction.kind)
}
