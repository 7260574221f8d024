/**
 * Random client load for a fuzz case: puts, deletes, transactions, linearizable, serializable and historical reads,
 * leases, watches and compactions. Few keys are used, to cause conflicts. Each seed has its own mix.
 */
import type { Call } from '../clients/calls.ts'
import type { RandomChoices } from '../../../kernel/random-choices.ts'
import type { FuzzTargets, ScheduledAction } from './fuzz-types.ts'

export const ALL_KEYS = { key: 'k', end: '\0' } as const

const FIRST_LEASE_ID = 100

/** What has been generated so far, used to pick plausible revisions and lease ids. */
interface LoadState {
  readonly random: RandomChoices
  readonly keys: readonly string[]
  /** Writes generated so far; the store's revision is at most this plus two. */
  writeCount: number
  leaseCount: number
}

type CallGenerator = (load: LoadState) => Call

const randomPut: CallGenerator = ({ random, keys, writeCount, leaseCount }) => ({
  kind: 'put',
  key: random.pick(keys),
  value: random.chance(0.8) ? `v${writeCount}` : random.pick(['same', 'other']),
  prevKv: random.chance(0.2),
  ...(leaseCount > 0 && random.chance(0.3)
    ? { lease: FIRST_LEASE_ID + random.between(Math.max(0, leaseCount - 3), leaseCount - 1) }
    : {}),
})

const randomDelete: CallGenerator = ({ random, keys }) =>
  random.chance(0.9)
    ? { kind: 'delete', key: random.pick(keys), prevKv: random.chance(0.3) }
    : { kind: 'delete', ...ALL_KEYS }

const randomTxn: CallGenerator = ({ random, keys, writeCount }) => {
  const [key, otherKey = key] = random.shuffle(keys)
  const target = random.pick(['version', 'mod', 'create', 'value'] as const)
  const operand = target === 'value' ? random.pick(['same', `v${writeCount - 1}`]) : random.pick([0, 1, writeCount])
  const deleteOtherKey = otherKey === key ? [] : [{ kind: 'delete', key: otherKey } as const]
  return {
    kind: 'txn',
    compare: [{ key, target, result: random.pick(['=', '!=', '<', '>'] as const), operand }],
    success: [{ kind: 'put', key, value: `t${writeCount}` }, ...deleteOtherKey],
    failure: [
      random.chance(0.5) ? { kind: 'range', key: otherKey } : { kind: 'put', key: otherKey, value: `f${writeCount}` },
    ],
  }
}

const randomRead: CallGenerator = ({ random, keys }) =>
  random.chance(0.7)
    ? { kind: 'range', key: random.pick(keys) }
    : { kind: 'range', ...ALL_KEYS, limit: random.pick([0, 0, 2]) }
const randomSerializableRead: CallGenerator = load => ({ ...randomRead(load), serializable: true }) as Call
const randomHistoricalRead: CallGenerator = ({ random, writeCount }) => ({
  kind: 'range',
  ...ALL_KEYS,
  revision: random.between(1, writeCount + 1),
})
const randomCompaction: CallGenerator = ({ random, writeCount }) => ({
  kind: 'compact',
  revision: random.between(1, Math.max(1, Math.floor(writeCount / 2))),
})
const randomLeaseGrant: CallGenerator = load => ({
  kind: 'lease-grant',
  id: FIRST_LEASE_ID + load.leaseCount++,
  ttl: load.random.between(1, 6),
})
const leaseCall =
  (kind: 'lease-revoke' | 'lease-keep-alive' | 'lease-time-to-live'): CallGenerator =>
  ({ random, leaseCount }) => ({ kind, id: FIRST_LEASE_ID + random.between(Math.max(0, leaseCount - 3), leaseCount) })
const randomWatch: CallGenerator = ({ random, keys, writeCount }) => ({
  kind: 'watch',
  ...(random.chance(0.5) ? ALL_KEYS : { key: random.pick(keys) }),
  revision: random.chance(0.5) ? 0 : random.between(1, writeCount + 1),
  requireLeader: random.chance(0.3),
})
const callWithoutArguments =
  (kind: 'status' | 'health' | 'hash' | 'alarm-list' | 'alarm-disarm' | 'member-list'): CallGenerator =>
  () => ({ kind })

const weightedGenerators: readonly (readonly [CallGenerator, number])[] = [
  [randomPut, 400],
  [randomDelete, 80],
  [randomTxn, 120],
  [randomRead, 200],
  [randomSerializableRead, 120],
  [randomHistoricalRead, 40],
  [randomCompaction, 4],
  [randomLeaseGrant, 15],
  [leaseCall('lease-revoke'), 8],
  [leaseCall('lease-keep-alive'), 40],
  [leaseCall('lease-time-to-live'), 8],
  [randomWatch, 8],
  [callWithoutArguments('status'), 5],
  [callWithoutArguments('health'), 5],
  [callWithoutArguments('hash'), 5],
  [callWithoutArguments('alarm-list'), 2],
  [callWithoutArguments('alarm-disarm'), 2],
  [callWithoutArguments('member-list'), 5],
]

export function randomClientLoad(
  random: RandomChoices,
  { initialMembers, spares, clients, durationUs }: FuzzTargets,
): ScheduledAction[] {
  const load: LoadState = {
    random,
    keys: ['k1', 'k2', 'k3', 'k4'].slice(0, random.between(1, 4)),
    writeCount: 0,
    leaseCount: 0,
  }
  // Puts are always enabled; every other kind may be disabled or boosted.
  const weights = weightedGenerators.map(([generator, weight]) =>
    generator === randomPut ? weight : weight * random.pick([0, 1, 1, 3]),
  )
  const totalWeight = weights.reduce((a, b) => a + b, 0)
  const randomCall = (): Call => {
    let roll = random.between(0, totalWeight - 1)
    const index = weights.findIndex(weight => {
      roll -= weight
      return roll < 0
    })
    return weightedGenerators[index][0](load)
  }
  const intervalUs = random.pick([60_000, 100_000, 200_000])
  // Watches on all keys reveal the outcome of most unanswered writes.
  const watchAllKeys: Call = { kind: 'watch', ...ALL_KEYS, revision: 1 }
  const scheduled: ScheduledAction[] = [1, 20, 40].map(sixtieths => ({
    at: Math.floor((durationUs * sixtieths) / 60),
    action: { type: 'ask', client: random.pick(clients), call: watchAllKeys },
  }))
  for (let at = random.between(0, 1_000_000); at < durationUs; at += random.between(intervalUs / 10, 2 * intervalUs)) {
    const call = randomCall()
    if (call.kind === 'put' || call.kind === 'delete' || call.kind === 'txn') load.writeCount++
    const member = random.chance(0.3) ? { member: random.pick([...initialMembers, ...spares]) } : {}
    scheduled.push({ at, action: { type: 'ask', client: random.pick(clients), call, ...member } })
  }
  return scheduled
}
