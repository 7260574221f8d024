/** Removing the zone of some nodes never gives a headline that finds no stop. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { CASES } from '../../tests/support/sim/audit/cases.ts'
import { extend, setupOf } from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster } from './audit.ts'
import { ZONE_LABELS } from './model/sites.ts'
import type { Answers } from './model/types.ts'
import { hasStop } from './wording/stops.ts'
import { listHeadlines, listVerdictDetails, overallVerdict } from './wording/summary.ts'

const RUNS = { seed: 19, numRuns: 60 }
const ANSWERS: Answers[] = [
  {},
  { etcd: 'managed' },
  { etcd: 'stacked', loadBalancer: 'redundant' },
  { failover: 'all' },
]

interface Item {
  readonly kind: string
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> }
}

const isNode = ({ kind }: Item) => kind === 'Node'
/** An export that lacks nodes has no verdict at all. */
const DUMPS = Object.values(CASES).flatMap(({ check, items }) =>
  check.refusal || check.incomplete ? [] : [items as Item[]],
)

function withoutZone(node: Item): object {
  const labels = Object.entries(node.metadata.labels ?? {}).filter(([key]) => !ZONE_LABELS.includes(key))
  return extend(node, 'metadata', { labels: Object.fromEntries(labels) })
}

const trials = fc.constantFrom(...DUMPS).chain(items =>
  fc.record({
    items: fc.constantFrom(items, items, items.filter(isNode)),
    unlabelled: fc.subarray(items.filter(isNode), { minLength: 1, maxLength: 2 }),
    answers: fc.constantFrom(...ANSWERS),
  }),
)

it('names the nodes that have lost their zone, and never says that no stop was found', () => {
  fc.assert(
    fc.property(trials, ({ items, unlabelled, answers }) => {
      const objects = items.map(item => (unlabelled.includes(item) ? withoutZone(item) : item))
      const report = auditCluster(setupOf(objects, answers))
      const verdict = overallVerdict(report)
      expect([verdict.outcome, report.survives]).toEqual([report.zones.some(hasStop) ? 'down' : 'unknown', false])
      for (const lines of [[verdict.summary, ...listVerdictDetails(report)], listHeadlines(report)]) {
        expect(lines.join()).not.toMatch(/aucun arrêt/i)
        for (const { metadata } of unlabelled) expect(lines.join()).toContain(metadata.name)
      }
    }),
    RUNS,
  )
})
