/** What MetalLB and k3s's ServiceLB have in common: only some nodes receive the requests to a Service's address. */
import type { Restriction } from '../model/restriction.ts'
import type { Inventory } from './services.ts'

interface Options {
  readonly sources: readonly string[]
  readonly isCertain: boolean
  readonly localNodes?: readonly string[]
}

export const nodesOf = ({ workloads }: Inventory, positions: readonly number[]) =>
  positions.flatMap(i => workloads[i].pods.map(pod => pod.node))

/** With the policy `Local`, only nodes that have a pod of the Service announce it. Undefined with another policy. */
export function findLocalNodes(inventory: Inventory, key: string): string[] | undefined {
  const isLocal = inventory.dump.Service.get(key)!.spec.externalTrafficPolicy === 'Local'
  return isLocal ? nodesOf(inventory, inventory.backends.get(key)!) : undefined
}

/** @param nodes the only ones that are allowed to announce the address */
export function restrictTo(nodes: readonly string[], { sources, isCertain, localNodes = [] }: Options): Restriction[] {
  // An address that no node announces today is not lost with a site.
  const ofNodes = { kind: 'announcement', nodes, sources, isCertain: isCertain && nodes.length > 0 } as const
  const allowedLocalNodes = localNodes.filter(node => nodes.includes(node))
  if (allowedLocalNodes.length === localNodes.length) return [ofNodes]
  // The pods that are left may all be on other nodes, and a new one may go to any node.
  return [ofNodes, { kind: 'announcement', nodes: allowedLocalNodes, sources, isCertain: false }]
}
