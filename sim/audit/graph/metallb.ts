/**
 * Finds what may keep MetalLB from announcing a Service (`speaker/layer2_controller.go`). A node announces it if the
 * node has a speaker, is not excluded from load balancers, and is selected by an advertisement of the Service's pool.
 */
import type { Labels, LabelSelector } from '../../worlds/platform/kubernetes/api-types.ts'
import { matchesLabels, requirementsOf, toLabelMap } from '../../worlds/platform/kubernetes/selectors.ts'
import type { Dump } from '../input/dump.ts'
import { unknownFieldsOf } from '../input/known-fields.ts'
import { POOL_ANNOTATIONS } from '../input/network-objects.ts'
import type { ObjectOf } from '../input/objects.ts'
import { announcedBy, type Restriction } from '../model/restriction.ts'
import { qualifiedName } from '../model/workload-id.ts'
import { hasSetting } from '../workloads/owners.ts'
import { findLocalPolicy, keepAnswering, restrictToLocalPods, type LocalPolicy } from './local-policy.ts'
import { nodesOf, type Inventory } from './services.ts'

const EXCLUSION_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers'

/** A dump does not show which nodes have the interfaces, or reach the routers, that an advertisement names. */
const REQUIREMENTS = ['interfaces', 'peers'] as const

/** An advertisement that may apply to the Service. */
interface Advertisement {
  readonly name: string
  readonly mayBeLayer2: boolean
  /** The dump shows that it selects the Service's pool. */
  readonly isSure: boolean
  /** Those that it selects, among the nodes that have a speaker. */
  readonly nodes: readonly string[]
  readonly requirement?: (typeof REQUIREMENTS)[number]
  readonly unknownFields: readonly string[]
}

/** What is known of one Service. */
interface Context {
  readonly speakerNodes: readonly string[]
  readonly excludedNodes: ReadonlySet<string>
  readonly localPolicy?: LocalPolicy
  readonly advertisements: readonly Advertisement[]
}

/** @param key that of the Service @param speakers their positions */
export function findRestrictions(inventory: Inventory, key: string, speakers: readonly number[]): Restriction[] {
  const { dump, imported, workloads } = inventory
  const speakerNodes = nodesOf(inventory, speakers)
  const service = dump.Service.get(key)!
  const advertisements = listAdvertisements(dump, service, speakerNodes)
  // With no speaker running, the annotation that names a pool is a leftover.
  const ofPool = speakerNodes.length > 0 ? listAbsentPool(dump, service) : []
  if (advertisements.length === 0) return [announcedBy([], [`Service ${key}`]), ...ofPool]
  const ignoresLabel = speakers.every(i => hasSetting(imported[i], 'ignoresExclusionLabel'))
  const excludedNodes = new Set(speakerNodes.filter(node => !ignoresLabel && EXCLUSION_LABEL in labelsOf(dump, node)))
  const context = { speakerNodes, excludedNodes, localPolicy: findLocalPolicy(inventory, key), advertisements }
  const withoutMemberlist = speakers.filter(i => hasSetting(imported[i], 'lacksMemberlist'))
  return [
    ...restrictByAdvertisements(context),
    ...ofPool,
    ...withoutMemberlist.map(i => toMemberlistDoubt(context, `DaemonSet ${qualifiedName(workloads[i])}`)),
  ]
}

function findPool(dump: Dump, service: ObjectOf<'Service'>) {
  const poolName = POOL_ANNOTATIONS.map(name => service.metadata.annotations?.[name]).find(Boolean)
  const [poolKey = '', pool] = [...dump.IPAddressPool].find(([, { metadata }]) => metadata.name === poolName) ?? []
  return { poolName, poolKey, pool }
}

function listAbsentPool(dump: Dump, service: ObjectOf<'Service'>): Restriction[] {
  const { poolName, pool } = findPool(dump, service)
  return poolName && !pool ? [{ kind: 'absent-object', sources: [`IPAddressPool ${poolName}`], isPool: true }] : []
}

function restrictByAdvertisements(context: Context): Restriction[] {
  const { advertisements } = context
  // Advertisements add up, so those that surely apply give the nodes that can be counted on.
  const sure = advertisements.filter(each => each.isSure && each.unknownFields.length === 0)
  if (sure.length > 0) {
    const isCertain = sure.length === advertisements.length
    return [...restrictByNodes(context, sure, { isCertain }), ...listRequirementDoubts(context, sure)]
  }
  // Any one of the others may be the only one that applies.
  return advertisements.flatMap((each): Restriction[] => {
    if (each.unknownFields.length > 0) return [{ kind: 'unknown-field', sources: each.unknownFields }]
    return [...restrictByNodes(context, [each], { isCertain: false }), ...listRequirementDoubts(context, [each])]
  })
}

function restrictByNodes(context: Context, applied: readonly Advertisement[], { isCertain }: { isCertain: boolean }) {
  const { speakerNodes, excludedNodes, localPolicy, advertisements } = context
  const selectsAllSpeakers = new Set(applied.flatMap(({ nodes }) => nodes)).size === new Set(speakerNodes).size
  const sources = [
    ...(selectsAllSpeakers ? [] : applied.map(({ name }) => name)),
    ...advertisements.flatMap(each => each.unknownFields),
    ...(excludedNodes.size > 0 ? [`label ${EXCLUSION_LABEL}`] : []),
  ]
  const nodes = listAnnouncingNodes(context, applied)
  // If every speaker announces, the link to the speakers already says which nodes are needed.
  const ofSelection = sources.length > 0 ? [announcedBy(nodes, sources, isCertain)] : []
  return [...ofSelection, ...restrictToLocalPods(localPolicy, nodes)]
}

/** The nodes of the other sites may lack the interface or the router, unless an advertisement names none. */
function listRequirementDoubts(context: Context, applied: readonly Advertisement[]): Restriction[] {
  const unconditional = applied.filter(each => each.requirement === undefined)
  const [all, sure] = [listAnnouncingNodes(context, applied), listAnnouncingNodes(context, unconditional)]
  if (sure.length === all.length) return []
  const [nodes, successors] = [all, sure].map(names => keepAnswering(context.localPolicy, names))
  return applied.flatMap(({ name, requirement }) =>
    requirement ? { kind: requirement, sources: [`${name} (spec.${requirement})`], nodes, successors } : [],
  )
}

/** In layer 2, one node holds the address. Without memberlist, the speakers go on choosing it once it is dead. */
function toMemberlistDoubt(context: Context, speakers: string): Restriction {
  const inLayer2 = context.advertisements.filter(each => each.mayBeLayer2)
  const nodes = keepAnswering(context.localPolicy, listAnnouncingNodes(context, inLayer2))
  return { kind: 'memberlist', sources: [speakers], nodes, successors: [] }
}

function listAnnouncingNodes({ excludedNodes }: Context, advertisements: readonly Advertisement[]): string[] {
  return [...new Set(advertisements.flatMap(({ nodes }) => nodes))].filter(node => !excludedNodes.has(node))
}

function listAdvertisements(
  dump: Dump,
  service: ObjectOf<'Service'>,
  speakerNodes: readonly string[],
): Advertisement[] {
  // Up to 0.12, MetalLB has no such object. Its speakers are then taken to announce from every node.
  if (dump.L2Advertisement.size + dump.BGPAdvertisement.size === 0)
    return [{ name: '', mayBeLayer2: true, isSure: true, nodes: speakerNodes, unknownFields: [] }]
  const { poolName, poolKey, pool } = findPool(dump, service)
  return (['L2Advertisement', 'BGPAdvertisement'] as const).flatMap(kind =>
    [...dump[kind]].flatMap(([key, { spec }]) => {
      const hasPool = selectsPool(spec, poolName, pool?.metadata.labels)
      if (hasPool === false || !allows(spec.serviceSelectors, service.metadata.labels)) return []
      return {
        name: `${kind} ${key}`,
        mayBeLayer2: kind === 'L2Advertisement',
        isSure: hasPool === true,
        nodes: speakerNodes.filter(node => allows(spec.nodeSelectors, labelsOf(dump, node))),
        requirement: REQUIREMENTS.find(field => spec[field].length > 0),
        unknownFields: [...unknownFieldsOf(dump, kind, key), ...unknownFieldsOf(dump, 'IPAddressPool', poolKey)],
      }
    }),
  )
}

/** Undefined if that depends on the name or the labels of the pool, and the dump does not show them. */
function selectsPool(spec: ObjectOf<'L2Advertisement'>['spec'], name?: string, labels?: Labels): boolean | undefined {
  const { ipAddressPools: names, ipAddressPoolSelectors: selectors } = spec
  if (names.length + selectors.length === 0) return true
  if (name === undefined) return undefined
  if (names.includes(name)) return true
  if (selectors.length === 0) return false
  return labels && allows(selectors, labels)
}

/** An empty list of selectors allows everything. */
const allows = (selectors: readonly (LabelSelector | undefined)[], labels: Labels) =>
  selectors.length === 0 || selectors.some(each => matchesLabels(requirementsOf(each ?? {}), toLabelMap(labels)))

const labelsOf = (dump: Dump, node: string) => dump.Node.get(node)!.metadata.labels
