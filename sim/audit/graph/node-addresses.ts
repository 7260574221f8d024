/** An address that belongs to a node dies with that node, whatever program published it. */
import { uniq } from 'es-toolkit/array'
import type { Dump } from '../input/dump.ts'
import { hasReadyCondition } from '../input/objects.ts'
import { groupBy } from '../model/group-by.ts'
import type { NodeAddresses } from '../model/restriction.ts'

/** Returns a function that tells which of the addresses that an object publishes are nodes'. Undefined if none is. */
export function createNodeAddressFinder({ Node: nodes }: Dump) {
  const pairs = [...nodes].flatMap(([node, { status }]) =>
    [node, ...status.addresses.map(each => each.address)].map(address => ({ node, address })),
  )
  // Nodes behind one NAT may share an external address.
  const byAddress = groupBy(pairs, ({ address }) => normalise(address))
  const ownersOf = (address: string) => uniq(byAddress.get(normalise(address))?.map(({ node }) => node) ?? [])
  const isReady = (node: string) => hasReadyCondition(nodes.get(node)!)

  /** @param source the object, as the report names it */
  return (source: string, addresses: readonly string[]): NodeAddresses | undefined => {
    // The address of a node that is already down is no way in.
    const usable = addresses.map(ownersOf).filter(names => names.length === 0 || names.some(isReady))
    const owners = usable.map(names => names.filter(isReady))
    if (owners.every(names => names.length === 0)) return undefined
    return { kind: 'node-address', owners, nodes: uniq(owners.flat()), sources: [source], isCertain: true }
  }
}

/** An IPv6 address has several spellings, and a host name may have capitals or a final dot. */
function normalise(address: string): string {
  const url = `http://[${address}]`
  return URL.canParse(url) ? new URL(url).hostname : address.toLowerCase().replace(/\.$/, '')
}
