/** Looks for changes that improve the worst ending of a failure. Each candidate is simulated. */
import type { Failure, Outcome } from '../catalogue/outcomes.ts'
import { failuresOf } from './failures.ts'
import { Harm, harmOf, worseningsOf, worstOf, type Worsening } from './harm.ts'
import {
  COMPARED,
  hasTwoSiteDatabase,
  hasVoteOnC,
  isSameArchitecture,
  REMEDIES,
  withRemedy,
  withSettings,
  withThreeZones,
  type Architecture,
} from './settings.ts'

/** The talk's advice comes first, and a change comes after those that it needs. */
const CHANGES = ['threeZones', 'siteStorage', 'witnessOnC', 'vip', ...REMEDIES] as const
export type Change = (typeof CHANGES)[number] | 'oneCluster'

export interface Cure {
  readonly changes: readonly Change[]
  readonly architecture: Architecture
  /** Of the failure that it cures. */
  readonly outcome: Outcome
  /** The other failures that end worse in some way. */
  readonly worsened: readonly { failure: Failure; former: Outcome; outcome: Outcome; parts: readonly Worsening[] }[]
}

type Candidate = Pick<Cure, 'changes' | 'architecture'>
type Trial = Omit<Cure, 'worsened'>
type Measure = (architecture: Architecture, failure: Failure) => Promise<Outcome>

/** What a failure is compared with when it only exists with the third site that the cure adds. */
const UNHARMED: Outcome = { api: 0, shop: 0, lost: 0, losesLag: false, databaseLoss: 'none', manual: false, phases: [] }

/** The best that settings can do, or else the smallest change of architecture that helps. Null if nothing does. */
export async function findCure(architecture: Architecture, failure: Failure, measure: Measure): Promise<Cure | null> {
  let harm = harmOf(await measure(architecture, failure))
  let best: Trial | null = null
  const candidates = candidatesFor(architecture)
  for (const candidate of candidates) {
    if (harm === Harm.None || (best && effortOf(candidate) > 0)) break
    const outcome = await measure(candidate.architecture, failure)
    if (harmOf(outcome) >= harm) continue
    harm = harmOf(outcome)
    best = { ...candidate, outcome }
  }
  if (!best) return null
  // The lab offers no further cure once the harm is gone, so this one must not leave a needless outage.
  if (harm === Harm.None) best = await shortenOutage(best, candidates, failure, measure)
  const worsened = await findWorsened(architecture, best.architecture, measure)
  return { ...best, worsened: worsened.filter(each => each.failure !== failure) }
}

/** Adds the settings that shorten the shop's outage. They may make another failure longer, but no worse otherwise. */
async function shortenOutage(cure: Trial, candidates: readonly Candidate[], failure: Failure, measure: Measure) {
  let best = cure
  for (const candidate of candidates.filter(each => addsOnlySettings(cure, each))) {
    if (worstOf(best.outcome).shop === 0) break
    const outcome = await measure(candidate.architecture, failure)
    const isShorter = worseningsOf(outcome, best.outcome).includes('shop')
    if (!isShorter) continue
    const worsened = await findWorsened(cure.architecture, candidate.architecture, measure)
    const costsOnlyTime = worsened.flatMap(({ parts }) => parts).every(part => part === 'shop' || part === 'api')
    if (costsOnlyTime) best = { ...candidate, outcome }
  }
  return best
}

const isSetting = (change: Change) => REMEDIES.some(remedy => remedy === change)

function addsOnlySettings(cure: Candidate, { changes }: Candidate): boolean {
  const added = changes.filter(change => !cure.changes.includes(change))
  return added.length > 0 && added.every(isSetting) && cure.changes.every(change => changes.includes(change))
}

async function findWorsened(before: Architecture, after: Architecture, measure: Measure): Promise<Cure['worsened']> {
  const worsened = []
  for (const failure of failuresOf(after)) {
    const former = failuresOf(before).includes(failure) ? await measure(before, failure) : UNHARMED
    const outcome = await measure(after, failure)
    const parts = worseningsOf(former, outcome)
    if (parts.length > 0) worsened.push({ failure, former, outcome, parts })
  }
  return worsened
}

/** 0 for settings alone, 1 with other load balancers, 2 with other sites or storage. */
function effortOf({ changes }: Candidate): number {
  const others = changes.filter(change => !isSetting(change))
  return others.some(change => change !== 'vip') ? 2 : others.length
}

/** By effort, then by number of changes. */
function candidatesFor(architecture: Architecture): Candidate[] {
  if (architecture.clusters === 2) return [{ changes: ['oneCluster'], architecture: COMPARED.thirdZoneConditions }]
  const candidates = withOneMoreChange({ changes: [], architecture })
  // The iterator also visits what is added meanwhile.
  for (const candidate of candidates) candidates.push(...withOneMoreChange(candidate))
  return candidates
    .filter(candidate => !addsWrongDatabase(architecture, candidate.architecture))
    .sort((a, b) => effortOf(a) - effortOf(b))
}

/** Three zones have their own database file. A cure may keep the two-site one there, but does not bring it. */
const addsWrongDatabase = (before: Architecture, after: Architecture) =>
  hasTwoSiteDatabase(after) && !hasTwoSiteDatabase(before) && isSameArchitecture(withThreeZones(after), after)

function withOneMoreChange({ changes, architecture }: Candidate): Candidate[] {
  const laterChanges = CHANGES.slice(CHANGES.findLastIndex(change => changes.includes(change)) + 1)
  return laterChanges
    .map(change => ({ changes: [...changes, change], architecture: withChange(architecture, change) }))
    .filter(candidate => !isSameArchitecture(candidate.architecture, architecture))
}

/** Returns the same settings if the change does not apply. */
function withChange(architecture: Architecture, change: (typeof CHANGES)[number]): Architecture {
  switch (change) {
    case 'threeZones':
      return withThreeZones(architecture)
    case 'siteStorage':
      return hasVoteOnC(architecture) ? withSettings(architecture, { witness: null }) : architecture
    case 'witnessOnC':
      return hasVoteOnC(architecture) ? architecture : withSettings(architecture, { witness: 'C' })
    case 'vip':
      return withSettings(architecture, { entryPoint: 'vip' })
    default:
      return withRemedy(architecture, change)
  }
}
