/** Judges a known product on the votes, the copies and the primary that outlive the site. */
import { majorityOf } from '../../worlds/platform/rules.ts'
import type { Caveat } from '../model/codes.ts'
import { isStopped } from '../model/outcomes.ts'
import type { Product } from '../model/product.ts'
import type { ReadyPod } from '../model/types.ts'
import { LONGHORN_DRIVER } from '../products/products.ts'
import { STANDBY_COUNTS } from '../products/setting-rules.ts'
import { applicationIdOf, isEssential } from '../products/traits.ts'
import { isBlocking, subjectOf } from './doubt-rules.ts'
import type { Finding, InstallationFacts, JudgedWorkload, Members, ProductFinding } from './findings.ts'
import { lossesOf, podsOf, sum } from './members.ts'
import { checkPrimary } from './primary.ts'
import { findSettingDoubt } from './setting-doubts.ts'

type ProductResult = Finding<ProductFinding> | undefined

/** The first stop decides, or else the first finding. */
const PRODUCT_RULES: readonly ((facts: InstallationFacts) => ProductResult | ProductResult[])[] = [
  checkCopies,
  checkQuorum,
  checkEssentials,
  checkPrimary,
]

/** In the order in which the report names them, after those of the deciding finding. */
const PRODUCT_DOUBTS: readonly ((facts: InstallationFacts, finding: Finding) => Caveat | false | undefined)[] = [
  // A storage system keeps each of its members on one node.
  ({ product, members }, { kind }) =>
    kind === 'restarts' && !product.csiDriver && caveatsOf(members).includes('local-disk') && 'local-disk',
  ({ product, isSettled }) => !isSettled && (product.ifAnyCopyLost ?? 'quorum'),
  facts => facts.losesMostCopies && !keepsStandbys(facts) && facts.product.ifMostCopiesLost,
  ({ hasUnseenVoters }) => hasUnseenVoters && 'quorum',
  facts => findSettingDoubt(facts) && 'replication-setting',
  ({ members, isSettled }) => isSettled && lossesOf(members) > 0 && findUnreadSettings(members),
]

function findUnreadSettings(members: Members): Caveat | undefined {
  if (members.some(({ workload }) => workload.absentResource)) return 'no-resource'
  return members.some(({ workload }) => workload.signs.hasUnseenSettings) ? 'synchronous' : undefined
}

const caveatsOf = (members: Members) => [...new Set(members.flatMap(({ verdict }) => verdict.caveats))]

/** Whether CloudNativePG's Cluster shows that writes wait for no more standbys than are left. */
function keepsStandbys({ product, members, copies, settings }: InstallationFacts): boolean {
  const demands = settings.flat().filter(({ name, value }) => STANDBY_COUNTS.includes(name) && value !== 0)
  const areMet = demands.length > 0 && demands.every(({ value }) => value < sum(copies, 'afterLoss'))
  return members.every(({ workload }) => workload.isAsynchronous) || (product.promotedBy === 'operator' && areMet)
}

export function judgeProduct(facts: InstallationFacts): Finding<ProductFinding> {
  const findings = PRODUCT_RULES.flatMap(rule => rule(facts)).filter(finding => finding !== undefined)
  const finding = findings.find(isStopped) ?? findings.at(0) ?? findSurvival(facts)
  const inherited = caveatsOf(facts.members)
  if (isStopped(finding) && !inherited.includes('no-site') && !inherited.includes('no-pods')) {
    // These two decide whether tainting the lost nodes is enough, and whether it is needed.
    const open = inherited.filter(each => finding.cause === 'fencing' && ['storage', 'longhorn-policy'].includes(each))
    return { ...finding, caveats: open }
  }
  const doubts = PRODUCT_DOUBTS.flatMap(rule => rule(facts, finding) || [])
  const shared = inherited.filter(caveat => subjectOf(caveat) === 'service')
  const caveats = [...new Set([...(finding.caveats ?? []), ...doubts, ...shared])]
  const blockers = caveats.filter(isBlocking)
  if (blockers.length > 0)
    return { kind: 'not-evaluated', blockers, outcome: 'unknown', cause: 'not-modelled', caveats }
  // A doubt on a product may hide a stop, which matters more than a reduced service.
  const outcome = finding.outcome === 'degraded' && caveats.length > 0 ? 'conditional' : finding.outcome
  return { ...finding, outcome, caveats, assumed: doubts.includes('replication-setting') ? undefined : facts.assumed }
}

function findSurvival({ hasUnseenVoters, copies }: InstallationFacts): Finding<ProductFinding> {
  const mayLackVotes = hasUnseenVoters && sum(copies, 'afterLoss') < majorityOf(sum(copies, 'desired'))
  return { kind: 'holds', outcome: 'serving', cause: 'none', caveats: mayLackVotes ? ['quorum'] : [] }
}

/** If too few members are left: whether enough of them return by themselves, after a person acts, or never. */
function checkCount(group: Members, needed: number, loss: Finding<ProductFinding>): ProductResult {
  if (sum(group, 'before') < needed || sum(group, 'afterLoss') >= needed) return undefined
  const isStorageDown = group.some(({ verdict }) => verdict.cause === 'storage-down')
  const finding = isStorageDown ? ({ kind: 'storage-down', cause: 'storage-down' } as const) : loss
  if (sum(group, 'atEnd') >= needed)
    return { kind: 'restarts', outcome: 'recovers', cause: finding.cause, caveats: ['rejoin'] }
  if (sum(group, 'afterFencing') < needed) return { ...finding, outcome: 'down' }
  // Copies that return once their nodes are tainted were not lost.
  return { ...finding, outcome: 'manual', cause: finding.cause === 'copies' ? 'fencing' : finding.cause }
}

function checkCopies({ product: { minCopyNodes = 0 }, copies, site: { site, siteOfPod } }: InstallationFacts) {
  const countNodes = (pods: readonly ReadyPod[]) => new Set(pods.map(pod => pod.node)).size
  const left = countNodes(podsOf(copies).filter(pod => siteOfPod(pod) !== site))
  const total = countNodes(podsOf(copies)) + sum(copies, 'desired') - sum(copies, 'before')
  return left > 0 && left < minCopyNodes && total > minCopyNodes
    ? checkCount(copies, sum(copies, 'afterLoss') + 1, { kind: 'few-copies', left, total, cause: 'storage-down' })
    : checkCount(copies, 1, { kind: 'no-copy', cause: 'copies' })
}

function checkEssentials({ product: { essentials = [] }, members }: InstallationFacts) {
  return essentials.map(essential => {
    const group = members.filter(({ workload }) => isEssential(essential, workload.traits))
    return checkCount(group, 1, { kind: 'no-essential', essential, cause: essential.cause })
  })
}

function checkQuorum({ product, voters, electorate, lostPrimaries }: InstallationFacts): ProductResult {
  const [total, left] = [sum(electorate, 'desired'), sum(electorate, 'afterLoss')]
  if (total === 0 || left >= majorityOf(total)) return undefined
  if (lossesOf(electorate) === 0) return { kind: 'had-no-quorum', outcome: 'conditional', cause: 'unready' }
  const cause = total - lossesOf(electorate) >= majorityOf(total) ? 'member-down' : (product.quorumCause ?? 'quorum')
  const holder = voters.length === 0 ? applicationIdOf(electorate[0].workload) : undefined
  const loss = { votes: { left, total, holder }, cause, dependsOn: holder && [holder] }
  const stop = { ...loss, kind: 'no-quorum', outcome: 'down' } as const
  // If the quorum is already lost, the loss of the site only makes it worse.
  const finding = checkCount(electorate, majorityOf(total), stop) ?? stop
  if (!isStopped(finding)) return finding
  if (finding.kind === 'no-quorum' && mayHaveOutsideVoter(product, electorate))
    return { ...loss, kind: 'needs-outside-voter', outcome: 'conditional', caveats: ['outside-voter'] }
  if (product.promotedBy === 'voters') {
    const outcome = lostPrimaries.length > 0 ? 'manual' : 'degraded'
    return { kind: 'cannot-promote', votes: loss.votes, outcome, cause: finding.cause }
  }
  if (finding.outcome === 'manual' && electorate.some(mayLoseAllReplicas))
    return { ...finding, outcome: 'down', unless: 'replica-elsewhere' }
  return { ...finding, unless: 2 * left === total ? 'outside-voter' : undefined }
}

function mayHaveOutsideVoter({ hasOutsideArbitrators }: Product, voters: Members) {
  const [total, left] = [sum(voters, 'desired'), sum(voters, 'afterLoss')]
  const listed = Math.max(...voters.map(({ workload }) => workload.listedVoterCount ?? 0))
  if (listed > total) return left + listed - total >= majorityOf(listed)
  return 2 * left === total && listed === 0 && hasOutsideArbitrators
}

/** A voter returns only with its own data, and Longhorn may keep all the replicas of a volume on one site. */
const mayLoseAllReplicas = ({ workload, verdict }: JudgedWorkload) =>
  verdict.caveats.includes('storage') &&
  workload.pods.some(pod => pod.volumes.some(volume => volume.csiDriver === LONGHORN_DRIVER))
