/**
 * Keeps old share links and trace files playable after a built-in scenario is edited. They name the revision that was
 * shared, and `sim/catalogue/revisions.json` holds the released ones with the instants of its steps (its `story`).
 *
 * A revision covers what determines a run: world, description, seed, and each step's wait and action. Editing a title
 * or a caption does not create one.
 */
import type { Micros } from '../kernel/time.ts'
import { checksum } from './bytes.ts'
import { withFixedDelay, type Scenario } from '../run/scenario.ts'

export interface Revision {
  readonly scenario: Scenario
  /** Instant of each step under the engine version that archived the revision, µs. */
  readonly at: readonly Micros[]
}

/** A 16-bit checksum of everything that can change a scenario's run. */
export function revisionOf({ world, description, seed, story, tail }: Scenario): number {
  const steps = story.map(({ event, where, nth, plus, ...step }) => ({
    event,
    where,
    nth,
    plus,
    act: 'act' in step ? step.act : undefined,
  }))
  const bytes = new TextEncoder().encode(canonicalJson({ world, description, seed, steps, tail }))
  return checksum(bytes, bytes.length)
}

function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part !== 'object' || part === null || Array.isArray(part)
      ? part
      : Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))),
  )
}

/**
 * Replaces each step's wait with its archived instant, for when the awaited events no longer occur in this engine
 * version.
 */
export function withFixedTimes({ scenario, at: stepTimes }: Revision): Scenario {
  const story = scenario.story.map((step, i) => withFixedDelay(step, stepTimes[i] - (stepTimes[i - 1] ?? 0)))
  return { ...scenario, story }
}

let archive: readonly Revision[] = []

/** Loads the archive on demand. Each scenario's revisions are listed oldest first. */
export async function loadRevisions(): Promise<readonly Revision[]> {
  const { default: revisions } = await import('../catalogue/revisions.json', { with: { type: 'json' } })
  archive = revisions as readonly Revision[]
  return archive
}

export function findRevision(revisions: readonly Revision[], scenario: Scenario): Revision | undefined {
  const revision = revisionOf(scenario)
  // The newest is the likeliest, and a checksum is slow.
  return revisions.findLast(({ scenario: other }) => other.id === scenario.id && revisionOf(other) === revision)
}

/** Whether the scenario came from the archive, in which case a link can refer to it by id and revision. */
export function isArchived(scenario: Scenario): boolean {
  return archive.some(entry => entry.scenario === scenario)
}
