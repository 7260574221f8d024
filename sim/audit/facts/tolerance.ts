/**
 * Whether an application's data outlives the members that it loses. Only a row of `proofs.ts` settles that. Anything
 * less, even a product's default, is an assumption, and the verdict is conditional.
 */
import type { ReadyPod, Workload } from '../types.ts'
import type { Caveat } from '../wording/caveats.ts'
import { isSameWorkload } from '../workload-id.ts'
import { applicationIdOf, matches, QUORUM_PROGRAMS } from './traits.ts'

const LEADING_ROLE = /role=(?:master|primary|leader)$|(?:master|primary|leader|-active)=true$/i
export const hasLeadingRole = (pod: ReadyPod) =>
  Object.entries(pod.labels).some(label => LEADING_ROLE.test(label.join('=')))

export interface Sites {
  /** The lost one. */
  readonly site: string
  readonly siteOfPod: (pod: ReadyPod) => string
  /** Whether the user said that the storage system of this member survives. */
  readonly isVouchedFor: (member: Workload) => boolean
}

export interface Weight {
  readonly isSettled: boolean
  /** Set if one member is lost and the dump says nothing either way. */
  readonly assumed?: Caveat
}

/** For a known product that loses a copy. `setting` is what decides its number of copies, if anything does. */
export function weighProduct(setting: Caveat | undefined, workloads: readonly Workload[], sites: Sites): Weight {
  const isProved = workloads.every(({ proof }) => proof && proof.losses > 0 && !proof.needs)
  if (!setting) return { isSettled: isProved }
  if (workloads.every(each => each.proof?.needs === 'answer' && sites.isVouchedFor(each))) return { isSettled: true }
  if (!losesOneCopyOfThree(workloads, sites)) return { isSettled: false }
  return { isSettled: isProved, assumed: isProved ? undefined : setting }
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
export function weighMajority(workload: Workload, lostNodes: ReadonlySet<string>): Weight {
  const { proof, traits, pods } = workload
  const lostCount = pods.filter(pod => lostNodes.has(pod.node)).length
  const primaryNode = primaryNodeOf(workload)
  if (proof && (!proof.needs || primaryNode))
    return { isSettled: lostCount <= proof.losses && !losesPrimary(workload, lostNodes) }
  const isUsual = traits.$replication === 'peers' && lostCount === 1 && !losesPrimary(workload, lostNodes)
  return { isSettled: false, assumed: isUsual ? 'quorum' : undefined }
}

/** A label follows a failover, unlike a setting. Either says where the primary is, and not that it has all the data. */
const primaryNodeOf = ({ pods, primaryNode }: Workload) => pods.find(pod => pod.isNamedPrimary)?.node ?? primaryNode

/** A program whose members all have the data, and that needs no primary, elects another leader. */
export function losesPrimary(workload: Workload, lostNodes: ReadonlySet<string>): boolean {
  const { proof } = workload
  const electsLeader = proof?.losses === Infinity && !proof.needs
  return !electsLeader && lostNodes.has(primaryNodeOf(workload) ?? '')
}

/** Several primaries contradict a row by which each member has all the data. */
export function hasSeveralPrimaries(workload: Workload, all: readonly Workload[]): boolean {
  if (workload.proof?.losses !== Infinity) return false
  const members = all.filter(other => isSameWorkload(applicationIdOf(other), applicationIdOf(workload)))
  const pods = members.flatMap(member => member.pods)
  const leaders = pods.filter(hasLeadingRole)
  // A role that every member has may come from their template.
  return leaders.length > 1 && (leaders.length < pods.length || pods[0].isPrimary)
}

/** Without a product's labels, a neighbour that runs the same program may hold its votes, copies or other shards. */
export function mayLoseOtherMembers(workload: Workload, all: readonly Workload[], lostNodes: ReadonlySet<string>) {
  const { membership, namespace, traits } = workload
  const isKnownProgram = membership !== undefined || matches(QUORUM_PROGRAMS, traits)
  if (!isKnownProgram && !workload.pods.some(hasLeadingRole)) return false
  const isLabelled = membership?.isUnlabelled === false
  const countLeft = ({ pods }: Workload) => pods.filter(pod => !lostNodes.has(pod.node)).length
  const hasLosses = (each: Workload) => countLeft(each) < each.pods.length
  return all
    .filter(other => !isLabelled || other.membership?.isUnlabelled)
    .filter(other => other.namespace === namespace && other.isStateful && other.traits.$program === traits.$program)
    .filter(other => isKnownProgram || mayShareCluster(workload, other))
    .filter(other => hasLosses(other) && !isSameWorkload(applicationIdOf(other), applicationIdOf(workload)))
    .some(
      other =>
        hasLosses(workload) || 2 * countLeft(other) <= other.desired - (other.votesFor ? workload.pods.length : 0),
    )
}

/** Charts label a lone database as a primary too, so a single pod needs another tie with its neighbour. */
function mayShareCluster({ desired, release, traits }: Workload, neighbour: Workload): boolean {
  if (desired > 1 || traits.$replication === 'shards') return true
  return release === neighbour.release && (release !== undefined || Boolean(neighbour.traits.$replication))
}
