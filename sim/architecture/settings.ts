/** The architecture that a visitor builds in the lab: its settings, and which of them make sense together. */

export const SITE_NAMES = ['A', 'B', 'C'] as const
export type SiteName = (typeof SITE_NAMES)[number]

/** `single` is one load balancer. The others have one per site, behind a virtual IP or a DNS name. */
export const ENTRY_POINTS = ['single', 'vip', 'dns'] as const
export type EntryPoint = (typeof ENTRY_POINTS)[number]

/** A remedy comes after those that it needs. */
export const REMEDIES = ['sameZone', 'synchronous', 'releaseVip', 'stretchedWorkers', 'failoverDelay'] as const
export type Remedy = (typeof REMEDIES)[number]

export interface Architecture {
  /** One cluster per site has no other setting. */
  readonly clusters: 1 | 2
  /** On A, B and C. The database's primary starts on A. */
  readonly controlPlanes: readonly [number, number, number]
  /** The site of the stretched storage's witness; null without stretched storage. */
  readonly witness: SiteName | null
  readonly entryPoint: EntryPoint
  readonly entrySite: 'A' | 'B'
  /** In the order of `REMEDIES`. */
  readonly remedies: readonly Remedy[]
  /** For the article, which shows what `sameZone` does alone. No control or link of the lab sets it. */
  readonly omitsTwoSiteDatabase?: true
}

/** As many as 2/2/1 and 3/2 need. */
const MAX_CONTROL_PLANES = 5
const MAX_PER_SITE = [3, 3, 1]

const TWO_ONE: Architecture = {
  clusters: 1,
  controlPlanes: [2, 1, 0],
  witness: null,
  entryPoint: 'vip',
  entrySite: 'A',
  remedies: [],
}

/** The settings of each file of `scenarios/comparaison`, by its key in the comparison. */
export const COMPARED = {
  single: { ...TWO_ONE, controlPlanes: [1, 0, 0] },
  threeZero: { ...TWO_ONE, controlPlanes: [3, 0, 0] },
  twoOne: TWO_ONE,
  vmFailover: { ...TWO_ONE, witness: 'C' },
  vmFailoverConditions: {
    ...TWO_ONE,
    witness: 'C',
    remedies: ['sameZone', 'releaseVip', 'stretchedWorkers', 'failoverDelay'],
  },
  thirdZone: { ...TWO_ONE, controlPlanes: [1, 1, 1] },
  thirdZoneConditions: { ...TWO_ONE, controlPlanes: [1, 1, 1], remedies: ['sameZone', 'synchronous', 'releaseVip'] },
  twoClusters: { ...TWO_ONE, clusters: 2 },
} as const satisfies Record<string, Architecture>

export type ComparedKey = keyof typeof COMPARED

const textOf = ({ clusters, controlPlanes, witness, entryPoint, entrySite, remedies }: Architecture) =>
  [clusters, controlPlanes, witness, entryPoint, entrySite, remedies].join('/')

export const isSameArchitecture = (a: Architecture, b: Architecture) => textOf(a) === textOf(b)

export const comparedKeyOf = (architecture: Architecture) =>
  (Object.keys(COMPARED) as ComparedKey[]).find(key => isSameArchitecture(COMPARED[key], architecture))

export const hasVoteOnC = ({ controlPlanes }: Architecture) => controlPlanes[2] > 0
export const hasThirdSite = (architecture: Architecture) => hasVoteOnC(architecture) || architecture.witness === 'C'

/**
 * The two-site database file has no remedy of its own, so it comes with `sameZone`. It stays whatever the layout, until
 * another remedy brings another database file.
 */
export const hasTwoSiteDatabase = ({ remedies, omitsTwoSiteDatabase }: Architecture) =>
  !omitsTwoSiteDatabase &&
  remedies.includes('sameZone') &&
  !remedies.includes('synchronous') &&
  !remedies.includes('stretchedWorkers')

/** The site that keeps the stretched storage when the link is cut: the witness's, or else the one with most votes. */
export function preferredSiteOf({ controlPlanes: [a, b], witness }: Architecture): 'A' | 'B' {
  if (witness === 'A' || witness === 'B') return witness
  return b > a ? 'B' : 'A'
}

/** What the architecture lacks for a remedy to apply; null if it applies. */
export function missingFor(architecture: Architecture, remedy: Remedy) {
  const { entryPoint, witness, remedies } = architecture
  if (remedy === 'synchronous' && !hasVoteOnC(architecture)) return 'voteOnC'
  if (remedy === 'releaseVip' && entryPoint !== 'vip') return 'vip'
  if (remedy === 'stretchedWorkers' && witness === null) return 'stretchedStorage'
  // The synchronous database has a volume in each zone, so it excludes stretched volumes.
  if (remedy === 'synchronous' && remedies.includes('stretchedWorkers')) return 'siteVolumes'
  if (remedy === 'stretchedWorkers' && remedies.includes('synchronous')) return 'asynchronous'
  if (remedy === 'failoverDelay' && !remedies.includes('stretchedWorkers')) return 'stretchedWorkers'
  return null
}

/** Applies a change, then drops what no longer makes sense with it. */
export function withSettings(architecture: Architecture, change: Partial<Architecture>): Architecture {
  const wanted = { ...architecture, ...change }
  if (wanted.clusters === 2) return COMPARED.twoClusters
  const witness = wanted.witness !== null && hasVoteOnC(wanted) ? 'C' : wanted.witness
  const remedies: Remedy[] = []
  for (const remedy of REMEDIES)
    if (wanted.remedies.includes(remedy) && !missingFor({ ...wanted, remedies }, remedy)) remedies.push(remedy)
  return { ...wanted, witness, remedies }
}

export function withRemedy(architecture: Architecture, remedy: Remedy, isOn = true): Architecture {
  const others = architecture.remedies.filter(each => each !== remedy)
  const applies = isOn && !missingFor(architecture, remedy)
  return withSettings(architecture, { remedies: applies ? [...others, remedy] : others })
}

/** 1/1/1 or 2/2/1: a third site only helps if no site keeps half of the votes. */
export function withThreeZones(architecture: Architecture): Architecture {
  const [a, b] = architecture.controlPlanes
  return withSettings(architecture, { controlPlanes: a + b > 3 ? [2, 2, 1] : [1, 1, 1] })
}

/** One control plane more or less on a site; null if that makes no sense. C's vote is moved, not added or removed. */
export function withControlPlane(architecture: Architecture, site: SiteName, step: 1 | -1): Architecture | null {
  const [a, b, c] = architecture.controlPlanes
  if (site === 'C' && c === 0 && step === 1) return withThreeZones(architecture)
  const layouts: Record<SiteName, Architecture['controlPlanes']> = {
    A: [a + step, b, c],
    B: [a, b + step, c],
    C: [Math.min(a - step, MAX_PER_SITE[0]), b, c + step],
  }
  return isLayout(layouts[site]) ? withSettings(architecture, { controlPlanes: layouts[site] }) : null
}

/** Whether the lab's controls can lead to these settings. */
export const isSensible = (architecture: Architecture) =>
  isLayout(architecture.controlPlanes) && isSameArchitecture(withSettings(architecture, {}), architecture)

function isLayout(counts: Architecture['controlPlanes']): boolean {
  const [a, b, c] = counts
  const isWithinLimits = counts.every(
    (count, site) => Number.isInteger(count) && count >= 0 && count <= MAX_PER_SITE[site],
  )
  return isWithinLimits && a > 0 && b >= c && a + b + c <= MAX_CONTROL_PLANES
}
