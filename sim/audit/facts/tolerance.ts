/**
 * Whether an application's data outlives the members that it loses. Only a row of `proofs.ts` settles that. Anything
 * less, even a product's default, is an assumption, and the verdict is conditional.
 */
import type { Caveat } from '../model/codes.ts'
import type { ReadyPod, Workload } from '../model/types.ts'
import { applicationKeyOf, matches, QUORUM_PROGRAMS } from '../products/traits.ts'
import type { LossFacts } from './facts.ts'

const LEADING_ROLE = /role=(?:master|primary|leader)$|(?:master|primary|leader|-active)=true$/i
export const hasLeadingRole = (pod: ReadyPod) =>
  Object.entries(pod.labels).some(label => LEADING_ROLE.test(label.join('=')))

export interface Weight {
  readonly isSettled: boolean
  /** Set if one member is lost and the dump says nothing either way. */
  readonly assumed?: Caveat
}

/** For an unknown program that keeps a majority of its pods, which proves nothing if each has its share of the data. */
export function weighMajority({ workload, lostPods, cluster: { lostNodes } }: LossFacts): Weight {
  const { proof, traits } = workload
  const primaryNode = primaryNodeOf(workload)
  if (proof && (!proof.needs || primaryNode))
    return { isSettled: lostPods <= proof.losses && !losesPrimary(workload, lostNodes) }
  const isUsual = traits.$replication === 'peers' && lostPods === 1 && !losesPrimary(workload, lostNodes)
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
  const members = all.filter(other => applicationKeyOf(other) === applicationKeyOf(workload))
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
    .filter(other => hasLosses(other) && applicationKeyOf(other) !== applicationKeyOf(workload))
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
