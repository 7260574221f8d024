/** Reads who is behind a Service without a selector, in its Endpoints and its EndpointSlices. */
import type { Dump } from '../input/dump.ts'
import { isUnfinished, type Pod } from '../input/objects.ts'
import { groupBy } from '../model/group-by.ts'

export interface Listed {
  readonly pods: readonly Pod[]
  /** The nodes whose own address is listed, for a program that runs outside any pod. */
  readonly nodes: readonly string[]
}

export const indexNodesByIp = (dump: Dump): Map<string, string> =>
  new Map([...dump.Node].flatMap(([name, { status }]) => status.addresses.map(({ address }) => [address, name])))

/** By `namespace/name` of Service. One that lists nothing of the dump is left out, as is the API's. */
export function indexListedEndpoints(dump: Dump): Map<string, Listed> {
  const services = [...dump.Service].filter(
    ([key, { spec }]) => Object.keys(spec.selector).length === 0 && key !== 'default/kubernetes',
  )
  if (services.length === 0) return new Map()
  const slices = groupBy(dump.EndpointSlice.values(), slice => slice.service)
  const nodesByIp = indexNodesByIp(dump)
  const running = [...dump.Pod.values()].filter(isUnfinished)
  const podsByIp = groupBy(running, ({ spec, status }) => (spec.hostNetwork ? spec.nodeName : status.podIP))
  // A dual-stack pod has a second address.
  for (const pod of running) for (const { ip } of pod.spec.hostNetwork ? [] : pod.status.podIPs) podsByIp.set(ip, [pod])
  const listed = new Map<string, Listed>()
  for (const [key, { metadata }] of services) {
    const groups = [...(dump.Endpoints.get(key)?.subsets ?? []), ...(slices.get(key) ?? [])]
    const [pods, nodes] = [new Set<Pod>(), new Set<string>()]
    for (const { addresses, ports } of groups) {
      const listens = (pod: Pod) =>
        pod.spec.containers.some(each => each.ports.some(own => ports.some(({ port }) => port === own.containerPort)))
      for (const { ip = '', targetRef } of addresses) {
        const named = targetRef && dump.Pod.get(`${targetRef.namespace ?? metadata.namespace}/${targetRef.name}`)
        const node = nodesByIp.get(ip)
        const pod = named ?? (node ? podsByIp.get(node)?.find(listens) : podsByIp.get(ip)?.at(0))
        if (pod) pods.add(pod)
        else if (node) nodes.add(node)
      }
    }
    if (pods.size + nodes.size > 0) listed.set(key, { pods: [...pods], nodes: [...nodes] })
  }
  return listed
}
