/** The talk says that its Kafka scenes have been played on real Kafka. */
import { isDeepStrictEqual } from 'node:util'
import { it } from 'vitest'
import { listRecordings, readRecording } from '../../compare/kafka/recordings.ts'
import { planSlides } from '../../compare/kafka/slides.ts'
import { failOnProblems } from '../report.ts'

it('has a recording of each Kafka scene as its slide shows it', async () => {
  const stale = (await planSlides()).filter(
    plan =>
      !listRecordings().includes(plan.name) ||
      !isDeepStrictEqual(readRecording(plan.name).plan, JSON.parse(JSON.stringify(plan))),
  )
  failOnProblems(
    stale.map(({ name }) => name),
    'These scenes differ from their last real run. Run “npm run check:kafka -- --slides --runs 8 --record”.',
  )
})
