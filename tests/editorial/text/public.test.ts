import { it } from 'vitest'
import { formatProblem, readDeck, ROOT } from '../../../scripts/build/deck.ts'
import { findUnshown } from '../../../scripts/build/privacy/unshown.ts'
import { failOnProblems } from '../report.ts'

it.each([undefined, 20])('a public build holds nothing that the talk does not show (cut: %s)', async cut => {
  const problems = await findUnshown((await readDeck(ROOT, cut)).slides, ROOT)
  failOnProblems(
    problems.map(formatProblem),
    'A public build lists these. For scenarios that the project itself ships, run npm run release:scenarios.',
  )
})
