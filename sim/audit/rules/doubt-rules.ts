/**
 * What the audit cannot see or simulate about a workload, in the order in which the report names it. A workload with a
 * caveat is never safe. To add one, add a row here, its code in `model/codes.ts`, its words in
 * `wording/caveats.ts`, and a test. `facts/facts.ts` lists what a row can read.
 */
import type { WorkloadFacts } from '../facts/facts.ts'
import { losesPrimary } from '../facts/tolerance.ts'
import type { Caveat } from '../model/codes.ts'
import { SETTING_RULES } from '../products/setting-rules.ts'
import { hasSignOfMajority, needsApi } from '../products/traits.ts'

interface DoubtRule {
  readonly caveat: Caveat
  /**
   * `service`: the pods that are left. `members`: their count, which a known product judges by its own rules.
   * `new-pods`: the replacement of lost pods, which says nothing against the others.
   */
  readonly about: 'service' | 'members' | 'new-pods'
  /** The simulated counts mean nothing, so none is reported. */
  readonly blocks?: true
  readonly when: (facts: WorkloadFacts) => unknown
}

/** A folder alone raises a doubt about the data, but none about a majority. */
const hasOnlyFolder = (f: WorkloadFacts) => f.needsNodeFolder && !hasSignOfMajority(f.workload)
const losesItsPrimary = (f: WorkloadFacts) => f.survivorCount > 0 && losesPrimary(f.workload, f.cluster.lostNodes)
const onlyAwaitsFencing = ({ worst }: WorkloadFacts) => worst.servingAtEnd === 0 && worst.servingAfterFencing > 0
const variesWithOrder = (f: WorkloadFacts) => f.results.some(each => each.servingAtEnd !== f.worst.servingAtEnd)
const keepsACopy = (f: WorkloadFacts) => f.data.holds || (f.data.isProved && f.survivorCount > 0)
const losesUnprovedData = (f: WorkloadFacts) => f.losesPods && !keepsACopy(f) && !f.signs.restartsEmpty
const restsOnSettings = (f: WorkloadFacts) =>
  f.data.holds || (f.workload.membership?.product.name ?? '') in SETTING_RULES
const startsAmiss = (f: WorkloadFacts) => f.results.some(each => each.servingBefore !== f.workload.pods.length)

export const DOUBT_RULES: readonly DoubtRule[] = [
  { caveat: 'failover', about: 'service', when: f => f.data.isAtRisk && losesItsPrimary(f) },
  { caveat: 'one-replica', about: 'service', when: f => f.unplacedVolumes.some(each => each.replicaCount === 1) },
  { caveat: 'storage', about: 'service', when: f => f.unplacedVolumes.length > 0 },
  { caveat: 'no-volume', about: 'service', blocks: true, when: f => f.signs.lacksVolume },
  { caveat: 'local-disk', about: 'new-pods', when: f => f.needsNodeFolder },
  { caveat: 'scheduler', about: 'new-pods', blocks: true, when: f => f.losesPods && f.signs.hasOwnScheduler },
  { caveat: 'operator', about: 'new-pods', when: f => f.needsNewPods && f.signs.hasPodGates },
  { caveat: 'devices', about: 'new-pods', blocks: true, when: f => f.losesPods && f.signs.claimsDevices },
  { caveat: 'local-image', about: 'new-pods', when: f => f.needsNewPods && f.signs.neverPullsImage },
  { caveat: 'selector', about: 'new-pods', blocks: true, when: f => f.losesPods && f.signs.hasUnreadSelector },
  { caveat: 'mixed', about: 'new-pods', when: f => f.needsNewPods && (f.signs.hasMixedPods || f.signs.hasSurplusPods) },
  { caveat: 'no-pods', about: 'service', blocks: true, when: f => f.signs.lacksPods },
  { caveat: 'no-controller', about: 'service', when: f => f.signs.lacksController },
  { caveat: 'unreadable', about: 'new-pods', blocks: true, when: f => f.losesPods && f.signs.hasUnreadField },
  { caveat: 'owner', about: 'new-pods', when: f => f.needsNewPods && f.signs.hasOperator },
  { caveat: 'quorum', about: 'members', when: f => f.data.isAtRisk && !hasOnlyFolder(f) },
  { caveat: 'node-data', about: 'members', when: f => f.data.isAtRisk && hasOnlyFolder(f) },
  { caveat: 'longhorn-policy', about: 'new-pods', when: f => f.signs.lacksLonghornPolicy && onlyAwaitsFencing(f) },
  { caveat: 'unready', about: 'new-pods', when: f => f.needsNewPods && f.signs.hasUnreadyPods },
  { caveat: 'missing-config', about: 'new-pods', when: f => f.needsNewPods && f.signs.hasMissingConfig },
  { caveat: 'start-call', about: 'new-pods', when: f => f.needsNewPods && f.signs.hasUnplacedCall },
  { caveat: 'ephemeral-data', about: 'new-pods', when: f => f.needsNewPods && f.signs.restartsEmpty },
  { caveat: 'scratch-data', about: 'new-pods', when: f => losesUnprovedData(f) && f.signs.hasScratchData },
  { caveat: 'lost-endpoints', about: 'service', when: f => f.losesPods && f.signs.publishesLostPods },
  { caveat: 'no-config', about: 'service', when: f => f.losesPods && f.signs.lacksConfigMap && restsOnSettings(f) },
  { caveat: 'no-service', about: 'service', when: f => f.mayReachLostPods },
  { caveat: 'no-namespace', about: 'service', when: f => f.signs.callsAbsentNamespace },
  { caveat: 'node-address', about: 'service', when: f => f.lostCalledNodes.length > 0 },
  { caveat: 'proxy', about: 'service', when: f => f.signs.hasUnseenTarget },
  { caveat: 'moved-volume', about: 'new-pods', when: f => f.needsNewPods && f.movesPinnedVolume },
  { caveat: 'dns', about: 'service', when: f => f.mayLoseDns },
  { caveat: 'ingress', about: 'service', when: f => f.mayLoseIngress },
  { caveat: 'webhook', about: 'new-pods', when: f => f.needsNewPods && f.mayLoseWebhook },
  { caveat: 'members', about: 'service', when: f => f.mayLoseOtherMembers },
  { caveat: 'primaries', about: 'service', when: f => f.hasSeveralPrimaries },
  { caveat: 'api-down', about: 'service', when: f => f.cluster.api === 'down' && needsApi(f.workload) },
  { caveat: 'partial', about: 'new-pods', when: f => f.mayLackRoom },
  { caveat: 'no-site', about: 'service', blocks: true, when: f => f.cluster.hasUnplacedNodes },
  { caveat: 'api-unknown', about: 'service', when: f => f.cluster.api === 'unknown' },
  { caveat: 'capacity', about: 'new-pods', when: f => f.needsNewPods && f.cluster.lacksCapacity },
  { caveat: 'preemption', about: 'service', when: f => f.risks.includes('preemption') },
  { caveat: 'contention', about: 'new-pods', when: f => f.needsNewPods && f.risks.includes('contention') },
  { caveat: 'search', about: 'new-pods', when: f => f.needsNewPods && f.risks.includes('search') },
  { caveat: 'storage-return', about: 'service', when: f => f.storageReturn?.caveats?.length },
  { caveat: 'start', about: 'new-pods', when: f => f.needsNewPods && f.mayNotStart && !f.mayLoseWebhook },
  { caveat: 'order', about: 'new-pods', when: variesWithOrder },
  { caveat: 'mismatch', about: 'members', blocks: true, when: startsAmiss },
  { caveat: 'parity', about: 'service', when: f => f.data.exceedsParity },
  { caveat: 'default-parity', about: 'service', when: f => f.data.assumesParity },
]

/** Its data does not outlive its pods. */
export const DATA_CAVEATS: readonly Caveat[] = ['ephemeral-data', 'scratch-data']

const RULES_BY_CAVEAT = new Map(DOUBT_RULES.map(rule => [rule.caveat, rule]))

/** The caveats that other rules raise are about the service. */
export const subjectOf = (caveat: Caveat) => RULES_BY_CAVEAT.get(caveat)?.about ?? 'service'
export const isBlocking = (caveat: Caveat) => RULES_BY_CAVEAT.get(caveat)?.blocks === true

export const findDoubts = (facts: WorkloadFacts) =>
  DOUBT_RULES.filter(rule => rule.when(facts)).map(rule => rule.caveat)
