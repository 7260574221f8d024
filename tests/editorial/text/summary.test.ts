/** The summary sheet and the recovery guide print only commands that have run on real programs. */
import { it } from 'vitest'
import { readCheckedPages } from '../../compare/summary/snippets.ts'
import { FAILURES } from '../../compare/recovery/failures.ts'
import { findUndrilled, readRecoveryRecord } from '../../compare/recovery/record.ts'
import { readGuide, readScript } from '../../compare/recovery/sources.ts'
import { findUntested, readRecord } from '../../compare/summary/record.ts'
import { failOnProblems } from '../report.ts'

it('prints the blocks and versions of its last real run', () => {
  failOnProblems(
    findUntested(readCheckedPages(), readRecord()),
    'A named block of docs/fiche.md or pages/ differs from its last real run. Run “npm run check:kubernetes -- --summary --record”, or check:kafka likewise for a kafka- block.',
  )
})

it('ships the recovery script, commands and versions of the last real drill', () => {
  failOnProblems(
    findUndrilled({ script: readScript(), guide: readGuide(), cases: Object.keys(FAILURES) }, readRecoveryRecord()),
    'public/reprise.sh or docs/reprise.md differs from its last real run. Run “npm run check:kubernetes -- --summary --record”.',
  )
})
