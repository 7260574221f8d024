import { afterEach, it, vi } from 'vitest'
import { formatProblem, ROOT } from '../../../scripts/deck/deck.ts'
import { emptyReport } from '../../../scripts/build/privacy/build-report.ts'
import { closingLines } from '../../../scripts/build/privacy/closing-lines.ts'
import { findUnpublishable } from '../../../scripts/build/privacy/refusals.ts'
import { failOnProblems } from '../report.ts'

afterEach(() => vi.unstubAllEnvs())

it.each(['', '20'])('a public build has nothing to refuse or to report (cut: %j)', async cut => {
  vi.stubEnv('DECK_PUBLIC', '1')
  vi.stubEnv('DECK_CUT', cut)
  failOnProblems(
    [
      ...(await findUnpublishable(ROOT)).map(formatProblem),
      ...(await closingLines(emptyReport())).filter(line => line.includes('écartés')),
    ],
    'A scenario that the project itself ships is listed until npm run release has recorded it.',
  )
})
