/**
 * Whether an application's data outlives the members that it loses. Only the dump or the user can settle that. Anything
 * less, even a product's default, is an assumption, and the verdict is conditional.
 */
import { CAVEATS, type Caveat } from './caveats.ts'
import type { ReadyPod, Workload } from './types.ts'

interface Weight {
  readonly isSettled: boolean
  /** Set if one member is lost and the dump says nothing either way. */
  readonly assumption?: string
}

interface Sites {
  readonly site: string
  readonly siteOfPod: (pod: ReadyPod) => string
  readonly isVouchedFor: (member: Workload) => boolean
}

/** For a known product that loses a copy, and whose `setting` then matters. */
export function weighSetting(
  setting: Caveat | undefined,
  members: readonly { readonly workload: Workload }[],
  sites: Sites,
): Weight {
  const workloads = members.map(({ workload }) => workload)
  if (setting === 'storage' && sites.isVouchedFor(workloads[0])) return { isSettled: true }
  if (!setting || !losesOneCopyOfThree(workloads, sites)) return { isSettled: false }
  const declared = workloads.flatMap(({ toleratedLosses }) => toleratedLosses ?? [])
  if (declared.includes(0)) return { isSettled: false }
  // A storage system's default size says nothing of each pool, nor of its failure domain.
  if (declared.length > 0 && setting !== 'storage') return { isSettled: true }
  return { isSettled: false, assumption: CAVEATS[setting].assumption }
}

/** The layout that these products recommend: copies on three sites, of which the lost one has a single member. */
function losesOneCopyOfThree(members: readonly Workload[], { site, siteOfPod }: Sites): boolean {
  const pods = members.flatMap(({ membership, pods }) => (membership?.holdsData ? pods : []))
  // Such a product counts nodes, whatever the number of its daemons on each.
  const countsNodes = members[0].membership?.product.minCopyNodes !== undefined
  const lost = new Set(pods.filter(pod => siteOfPod(pod) === site).map(pod => (countsNodes ? pod.node : pod)))
  return new Set(pods.map(siteOfPod)).size >= 3 && lost.size === 1
}

/** For an unknown program that keeps a majority of its pods, which proves nothing if each has its share of the data. */
export function weighMajority({ replication, toleratedLosses, pods }: Workload, lost: readonly ReadyPod[]): Weight {
  const hasLeader = pods.some(pod => pod.isNamedPrimary)
  if (lost.length > (toleratedLosses ?? Infinity)) return { isSettled: false }
  if (replication === 'fixed-primary')
    return { isSettled: hasLeader || (pods[0].name.endsWith('-0') && !lost.includes(pods[0])) }
  if (toleratedLosses !== undefined) return { isSettled: true }
  if (replication === 'shards') return { isSettled: false }
  if (hasLeader || replication === 'consensus') return { isSettled: true }
  const isUsual = replication === 'peers' && lost.length === 1
  return { isSettled: false, assumption: isUsual ? CAVEATS.quorum.assumption : undefined }
}
