/**
 * Decides which workloads are judged together: one installation of a known product, or a set that is split into one
 * workload per site or per member. Sharing a Helm release is never enough, since a release may hold two installations.
 */
import { MEMBER_WORD, PART_WORD, ROLE_SUFFIX, SHARD_LABEL } from '../guesses/names.ts'
import { groupBy } from '../model/group-by.ts'
import type { ClusterNode, Workload, WorkloadId } from '../model/types.ts'
import { keyOf } from '../model/workload-id.ts'
import { COMPONENT, INSTANCE, NAME } from '../products/products.ts'
import { matches, productOf, selectsNodes } from '../products/traits.ts'
import type { Inventory } from './services.ts'

/** With this many voters, a workload is a whole installation unless something else than its name says otherwise. */
const WHOLE_QUORUM = 3

type Group = readonly number[]

/** The application of each workload that is not one by itself, by position. */
export function findApplications(
  inventory: Inventory,
  nodes: readonly ClusterNode[],
  tiebreakers: ReadonlyMap<number, Group>,
) {
  const { workloads } = inventory
  const stemOf = createStemmer(nodes)
  const kinds = groupBy(workloads.keys(), i => kindOf(workloads[i]))
  const { labelled = [], arbitrators = [], others = [] } = Object.fromEntries(kinds)
  const groups = [
    ...[...groupBy(labelled, i => installationKeyOf(workloads[i])).values()].flatMap(group =>
      separateNamesakes(group, workloads, stemOf),
    ),
    // A member without data cannot stand in for one that has some.
    ...[...groupBy(others, i => tiebreakers.has(i)).values()].flatMap(positions =>
      joinSiblings(positions, inventory, nodes),
    ),
  ].filter(group => group.length > 1 || productOf(workloads[group[0]]))

  const ids = groups.map(group => idOf(group.map(i => workloads[i])))
  const grouped = new Set(groups.flat())
  const namesakes = groupBy([...ids, ...workloads.filter((_, i) => !grouped.has(i))], keyOf)
  const applications = new Map<number, WorkloadId>()
  for (const [position, group] of groups.entries()) {
    const id = ids[position]
    const uniqueId = namesakes.get(keyOf(id))!.length > 1 ? { ...id, name: workloads[group[0]].name } : id
    for (const i of group) applications.set(i, uniqueId)
  }
  for (const i of arbitrators) {
    const group = findArbitrated(i, groups, inventory)
    if (group) applications.set(i, applications.get(group[0])!)
  }
  return applications
}

function kindOf(workload: Workload): 'labelled' | 'arbitrators' | 'others' | 'alone' {
  const { membership, traits, kind } = workload
  const product = productOf(workload)
  if (matches(product?.arbitrators, traits)) return 'arbitrators'
  if (product?.nameSuffix ?? product?.groupBy?.some(key => traits[key])) return 'labelled'
  return (membership && !product) || ['DaemonSet', 'Job', 'Node'].includes(kind) ? 'alone' : 'others'
}

/** Two copies of a chart in one release differ by their name label, which is the alias of each. */
function installationKeyOf({ namespace, membership, traits }: Workload): string {
  const { product, installation } = membership!
  return [namespace, product.name, installation, product.groupBy?.includes(INSTANCE) ? traits[NAME] : ''].join('/')
}

/** Where only the release groups workloads, two that have the same role under different names are two installations. */
function separateNamesakes(group: Group, workloads: readonly Workload[], stemOf: (name: string) => string): Group[] {
  if (!productOf(workloads[group[0]])?.groupBy?.includes(INSTANCE)) return [group]
  const stemAt = (i: number) => stemOf(workloads[i].name.replace(ROLE_SUFFIX, ''))
  const roles = [...groupBy(group, i => workloads[i].traits[COMPONENT]).values()]
  return roles.some(role => new Set(role.map(stemAt)).size > 1) ? [...groupBy(group, stemAt).values()] : [group]
}

/** Returns a function that removes from a name what tells members apart: ordinals, zones and racks. */
function createStemmer(nodes: readonly ClusterNode[]) {
  const siteWords = new Set(nodes.flatMap(({ zone }) => zone.toLowerCase().split(/[-_.]/)))
  return (name: string) =>
    name
      .split('-')
      .filter((word, i) => i === 0 || !(siteWords.has(word) || MEMBER_WORD.test(word)))
      .map(word => word.replace(/\d+$/, ''))
      .join('-')
}

/** Groups the workloads that run the same program in the same role, where the dump shows that they belong together. */
function joinSiblings(positions: Group, { imported, servicesOf, namedBy }: Inventory, nodes: readonly ClusterNode[]) {
  const stemOf = createStemmer(nodes)
  const zones = new Map(nodes.map(node => [node.name, node.zone]))
  const named = new Map(positions.map(i => [i, new Set(namedBy(i))]))

  /** Workloads of the same role that have one of these in common are siblings. */
  function tiesOf(i: number): string[] {
    const { workload, controller } = imported[i]
    const { name, traits, release, pods, desired, isStateful, membership } = workload
    const services = servicesOf(i)
    const isConfined = new Set(pods.map(pod => zones.get(pod.node))).size <= 1 || selectsNodes(workload)
    if (!isStateful) return isConfined ? services.map(service => `service ${service} ${stemOf(name)}`) : []
    const peers = [...named.get(i)!].filter(peer => named.get(peer)?.has(i))
    const owner = controller?.metadata.ownerReferences.at(0)
    const isWhole = membership?.isVoter && desired >= WHOLE_QUORUM
    const tiesIfConfined = [
      ...services.map(service => `service ${service}`),
      controller?.spec.serviceName && `service ${workload.namespace}/${controller.spec.serviceName}`,
      owner && `owner ${owner.kind}/${owner.name} ${traits[NAME]} ${traits[INSTANCE]}`,
      !owner && !isWhole && `name ${release} ${traits[NAME]} ${stemOf(name)}`,
    ]
    return [
      ...peers.map(peer => `peers ${Math.min(i, peer)} ${Math.max(i, peer)}`),
      ...(isConfined ? tiesIfConfined.filter(tie => typeof tie === 'string') : []),
    ]
  }

  const groups = new Map(positions.map(i => [i, [i]]))
  const firstByTie = new Map<string, number>()
  for (const i of positions) {
    for (const tie of tiesOf(i)) {
      const key = `${roleKeyOf(imported[i].workload)} ${tie}`
      if (!firstByTie.has(key)) firstByTie.set(key, i)
      const [kept, merged] = [groups.get(firstByTie.get(key)!)!, groups.get(i)!]
      if (kept === merged) continue
      kept.push(...merged)
      for (const member of merged) groups.set(member, kept)
    }
  }
  return [...new Set(groups.values())]
}

function roleKeyOf({ namespace, kind, name, traits }: Workload): string {
  const shards = Object.keys(traits).flatMap(key => (SHARD_LABEL.test(key) ? traits[key] : []))
  const component = (traits[COMPONENT] ?? traits.component ?? '').replace(/-zone-.*/, '')
  return [namespace, kind, traits.$image, component, shards, name.match(PART_WORD)].join('/')
}

function idOf(members: readonly Workload[]): WorkloadId {
  const [workload] = members
  const { namespace, kind, membership } = workload
  const names = members.map(member => member.name)
  const product = productOf(workload)
  const isLabelled = kindOf(workload) === 'labelled' && !membership?.isUnlabelled
  // A name that comes from a variable is shown only if a workload's name shows it already.
  const isPrivate =
    product?.groupBy?.includes('$cluster.name') && !names.some(name => name.includes(membership!.installation))
  const name = isLabelled && !isPrivate ? membership!.installation : commonName(names)
  return { namespace, kind: product?.name ?? kind, name }
}

function commonName(names: readonly string[]): string {
  if (names.length === 1) return names[0]
  const words = names[0].split('-')
  const firstDifference = words.findIndex((word, i) => names.some(name => name.split('-')[i] !== word))
  const common = words.slice(0, firstDifference)
  while (common.length > 1 && MEMBER_WORD.test(common.at(-1)!)) common.pop()
  return common.join('-') || names[0]
}

/** The installation that an arbitrator names, or else the only one of its release, or of its namespace. */
function findArbitrated(arbitrator: number, groups: readonly Group[], { workloads, namedBy }: Inventory) {
  const { namespace, release, membership } = workloads[arbitrator]
  const named = namedBy(arbitrator)
  const candidates = groups.filter(([first]) => productOf(workloads[first])?.name === membership!.product.name)
  const neighbours = candidates.filter(([first]) => workloads[first].namespace === namespace)
  return [
    candidates.filter(group => group.some(i => named.includes(i))),
    neighbours.filter(([first]) => release !== undefined && workloads[first].release === release),
    neighbours,
  ].find(found => found.length === 1)?.[0]
}
