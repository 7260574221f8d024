/** Checks that a member's revision never decreases, except when its data is restored from a snapshot. */

export interface RevisionSample {
  readonly member: number
  /** Instant at which the member's store was at this revision. */
  readonly at: number
  readonly revision: number
  /** The first one seen after the member's data was restored from a snapshot. */
  readonly restored?: boolean
}

/** Describes the first decrease, or returns null. Observations with equal times keep their order. */
export function checkRevisions(samples: readonly RevisionSample[]): string | null {
  const latestByMember = new Map<number, RevisionSample>()
  for (const sample of samples.toSorted((a, b) => a.at - b.at)) {
    const previous = latestByMember.get(sample.member)
    if (previous && !sample.restored && sample.revision < previous.revision) {
      return `member ${sample.member} was at revision ${previous.revision} at ${previous.at}, and at revision ${sample.revision} at ${sample.at}`
    }
    latestByMember.set(sample.member, sample)
  }
  return null
}
