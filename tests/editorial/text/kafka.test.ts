/** The talk says that its Kafka scenes have been played on real Kafka. */
import { isDeepStrictEqual } from 'node:util'
import { it } from 'vitest'
import type { Plan } from '../../compare/kafka/plan.ts'
import { listRecordings, readRecording } from '../../compare/kafka/recordings.ts'
import { planSlides } from '../../compare/kafka/slides.ts'
import { failOnProblems } from '../report.ts'

/** The same cluster and the same actions at the same times. The real run may go on after the slide's last cue. */
function covers(recorded: Plan, shown: Plan): boolean {
  const { lastSendAt, endAt } = recorded
  const lastsAsLong = lastSendAt >= shown.lastSendAt && endAt >= shown.endAt
  return lastsAsLong && isDeepStrictEqual(recorded, JSON.parse(JSON.stringify({ ...shown, lastSendAt, endAt })))
}

it('has a recording of each Kafka scene as its slide shows it', async () => {
  const stale = (await planSlides()).filter(
    plan => !listRecordings().includes(plan.name) || !covers(readRecording(plan.name).plan, plan),
  )
  failOnProblems(
    stale.map(({ name }) => name),
    'These scenes differ from their last real run. Run “npm run check:kafka -- --slides --runs 8 --record”.',
  )
})
