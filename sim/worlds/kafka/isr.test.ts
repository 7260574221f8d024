import { expect, it } from 'vitest'
import { describeCluster, applyAction, runFor, startCluster } from '../../../tests/support/sim/kafka/helpers.ts'
import { maybeExpandIsr } from './alter-partition.ts'

it.each([
  { missingRecords: 1, joins: false },
  { missingRecords: 0, joins: true },
])('a follower $missingRecords below the high watermark joins the ISR: $joins', ({ missingRecords, joins }) => {
  const engine = startCluster(describeCluster({ brokers: [1, 1, 1], controllers: [0, 0, 1] }))
  // B still reaches the controller, so only its lag keeps it out of the ISR.
  applyAction(engine, { type: 'cut', from: 'A', to: 'B' })
  applyAction(engine, { type: 'produce', client: 'p' })
  runFor(engine, 60)
  const { state, kernel } = engine
  const [leader] = state.brokers
  const [replica] = leader.replicas
  const leaderState = replica.leaderState!
  expect(replica.highWatermark).toBeGreaterThan(leaderState.epochStartOffset)

  const follower = { ...leaderState.followers[0], logEndOffset: replica.highWatermark - missingRecords }
  maybeExpandIsr(state, kernel, leader, replica, follower)
  expect(leaderState.pendingIsrChange?.isr.includes(follower.broker) ?? false).toBe(joins)
})
