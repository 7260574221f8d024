/** The summary sheet prints only commands that have run on real programs. */
import { it } from 'vitest'
import { readSummary } from '../../scripts/build/summary.ts'
import { findUntested, readRecord } from '../../scripts/compare/summary/record.ts'
import { failOnProblems } from '../report.ts'

it('prints the blocks and versions of its last real run', () => {
  failOnProblems(
    findUntested(readSummary(), readRecord()),
    'docs/fiche.md differs from its last real run. Run “npm run check:kubernetes -- --summary --record”, or check:kafka likewise for a kafka- block.',
  )
})
