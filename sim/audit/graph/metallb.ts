/** Finds the nodes from which MetalLB may announce a Service, as its speakers do (`speaker/layer2_controller.go`). */
import type { Labels, LabelSelector } from '../../worlds/platform/kubernetes/api-types.ts'
import { matchesLabels, requirementsOf, toLabelMap } from '../../worlds/platform/kubernetes/selectors.ts'
import type { Dump } from '../input/dump.ts'
import { unknownFieldsOf } from '../input/known-fields.ts'
import { POOL_ANNOTATIONS } from '../input/network-objects.ts'
import type { ObjectOf } from '../input/objects.ts'
import type { Restriction } from '../model/types.ts'
import { hasSetting } from '../workloads/owners.ts'
import type { Inventory } from './services.ts'

const EXCLUSION_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers'

type Service = ObjectOf<'Service'>

const selects = (selectors: readonly (LabelSelector | undefined)[], labels: Labels) =>
  selectors.some(each => matchesLabels(requirementsOf(each ?? {}), toLabelMap(labels)))

/** @param key that of the Service @param speakers their positions */
export function findRestrictions(inventory: Inventory, key: string, speakers: readonly number[]): Restriction[] {
  const { dump, imported, workloads, backends } = inventory
  const service = dump.Service.get(key)!
  const nodesOf = (positions: readonly number[]) => positions.flatMap(i => workloads[i].pods.map(pod => pod.node))
  const labelsOf = (node: string) => dump.Node.get(node)!.metadata.labels
  const ignoresLabel = speakers.every(i => hasSetting(imported[i], 'ignoresExclusionLabel'))
  const eligible = nodesOf(speakers).filter(node => ignoresLabel || !(EXCLUSION_LABEL in labelsOf(node)))
  const exclusion = eligible.length < nodesOf(speakers).length ? [`label ${EXCLUSION_LABEL}`] : []
  if (dump.L2Advertisement.size + dump.BGPAdvertisement.size === 0)
    return exclusion.length > 0 ? [{ nodes: eligible, sources: exclusion, isCertain: true }] : []

  const advertisements = listAdvertisements(dump, service)
  // With this policy, only a node that has a pod of the Service announces it.
  const local = service.spec.externalTrafficPolicy === 'Local' ? nodesOf(backends.get(key)!) : []
  function restrict(applied: typeof advertisements, isCertain: boolean): Restriction[] {
    const isSelected = (node: string) =>
      applied.some(({ nodeSelectors }) => nodeSelectors.length === 0 || selects(nodeSelectors, labelsOf(node)))
    const nodes = eligible.filter(isSelected)
    const names = nodesOf(speakers).every(isSelected) ? [] : applied.map(({ name }) => name)
    const unknownFields = advertisements.flatMap(each => each.unknownFields)
    const sources = [...names, ...unknownFields, ...exclusion]
    const hasMutePods = local.some(node => !nodes.includes(node))
    if (sources.length === 0) return []
    return [
      { nodes, sources, isCertain: isCertain && nodes.length > 0 },
      ...(hasMutePods ? [{ nodes: nodes.filter(node => local.includes(node)), sources, isCertain: false }] : []),
    ]
  }
  const sure = advertisements.filter(each => each.isSure && each.unknownFields.length === 0)
  if (sure.length > 0) return restrict(sure, sure.length === advertisements.length)
  if (advertisements.length === 0) return [{ nodes: [], sources: [`Service ${key}`], isCertain: false }]
  // Any one of them may be the only one that applies.
  return advertisements.flatMap(each =>
    each.unknownFields.length > 0 ? { sources: each.unknownFields, isCertain: false } : restrict([each], false),
  )
}

/** Those that may apply to a Service. One `isSure` if the dump shows that it selects the Service's pool. */
function listAdvertisements(dump: Dump, service: Service) {
  const poolName = POOL_ANNOTATIONS.map(name => service.metadata.annotations?.[name]).find(Boolean)
  const [poolKey = '', pool] = [...dump.IPAddressPool].find(([, { metadata }]) => metadata.name === poolName) ?? []
  return (['L2Advertisement', 'BGPAdvertisement'] as const).flatMap(kind =>
    [...dump[kind]].flatMap(([key, { spec }]) => {
      const { ipAddressPools: names, ipAddressPoolSelectors: selectors, serviceSelectors, nodeSelectors } = spec
      if (serviceSelectors.length > 0 && !selects(serviceSelectors, service.metadata.labels)) return []
      const isSure =
        names.length + selectors.length === 0 ||
        names.includes(poolName ?? '') ||
        (pool !== undefined && selects(selectors, pool.metadata.labels))
      const isRuledOut = !isSure && poolName !== undefined && (selectors.length === 0 || pool !== undefined)
      const unknownFields = [...unknownFieldsOf(dump, kind, key), ...unknownFieldsOf(dump, 'IPAddressPool', poolKey)]
      return isRuledOut ? [] : { name: `${kind} ${key}`, nodeSelectors, isSure, unknownFields }
    }),
  )
}
