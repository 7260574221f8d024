import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { countForSuite } from '../../amount.ts'
import { createRandom, randomInt, happens, streamOf } from '../../../../sim/kernel/random.ts'
import { checkLinearizable, STEP_BUDGET, type Model, type Operation } from './linearizability.ts'

/** A register. Input null is a read and a number is a write. */
const register: Model<number, number | null, number> = {
  initial: 0,
  step: (state, input, output) => (input !== null ? [input] : output === null || output === state ? [state] : []),
  key: state => state,
}
type Op = Operation<number | null, number>
/**
 * `call` and `end` are times. An `end` of Infinity makes an unknown write: it may take effect at any later time, or
 * never.
 */
const write = (client: number, call: number, end: number, value: number): Op => ({
  client,
  call,
  return: end,
  input: value,
  output: end === Infinity ? null : value,
})
const read = (client: number, call: number, end: number, value: number): Op => ({
  client,
  call,
  return: end,
  input: null,
  output: value,
})

const verdictOf = (history: readonly Op[]) => checkLinearizable(register, history).verdict

describe('a linearizable history of a register', () => {
  it.each<[string, Op[]]>([
    ['an empty history', []],
    ['one after the other', [write(1, 0, 1, 5), read(2, 2, 3, 5)]],
    ['a read during a write sees the old value', [write(1, 0, 10, 5), read(2, 2, 3, 0)]],
    ['a read during a write sees the new value', [write(1, 0, 10, 5), read(2, 2, 3, 5)]],
    ['two reads during a write, old then new', [write(1, 0, 10, 5), read(2, 2, 3, 0), read(2, 4, 5, 5)]],
    ['two concurrent writes, either last', [write(1, 0, 10, 5), write(2, 0, 10, 6), read(3, 11, 12, 5)]],
    ['a call at the instant of a return is concurrent', [write(1, 0, 2, 5), read(2, 2, 3, 0)]],
    ['an unknown write never happened', [write(1, 0, Infinity, 5), read(2, 10, 11, 0)]],
    ['an unknown write happened at once', [write(1, 0, Infinity, 5), read(2, 10, 11, 5)]],
    ['an unknown write becomes visible later', [write(1, 0, Infinity, 5), read(2, 10, 11, 0), read(2, 12, 13, 5)]],
    ['unknown writes only', [write(1, 0, Infinity, 5), write(2, 0, Infinity, 6)]],
    ['operations listed out of time order', [read(3, 11, 12, 6), write(2, 5, 8, 6), write(1, 0, 4, 5)]],
  ])('%s', (_, history) => {
    expect(verdictOf(history)).toBe('linearizable')
  })
})

describe('a history of a register that is not linearizable', () => {
  it.each<[string, Op[]]>([
    ['a stale read after an acknowledged write', [write(1, 0, 1, 5), read(2, 2, 3, 0)]],
    ['a value that nobody wrote', [write(1, 0, 1, 5), read(2, 2, 3, 6)]],
    ['a value from the future', [read(2, 0, 1, 5), write(1, 2, 3, 5)]],
    ['new then old during one write', [write(1, 0, 10, 5), read(2, 2, 3, 5), read(3, 4, 5, 0)]],
    [
      'two readers who disagree on the order of two writes',
      [write(1, 0, 9, 5), write(2, 0, 9, 6), read(3, 10, 11, 5), read(4, 12, 13, 6)],
    ],
    ['an unknown write that is visible before its call', [read(2, 0, 1, 5), write(1, 2, Infinity, 5)]],
    [
      'an unknown write that is visible and then vanishes',
      [write(1, 0, Infinity, 5), read(2, 10, 11, 5), read(2, 12, 13, 0)],
    ],
    [
      'an unknown write that happens twice',
      [write(1, 0, Infinity, 5), read(2, 2, 3, 5), write(2, 4, 5, 6), read(2, 6, 7, 5)],
    ],
  ])('%s', (_, history) => {
    expect(verdictOf(history)).toBe('not linearizable')
  })
})

describe('the witness', () => {
  it('gives the longest valid prefix, the resulting state and the operation that cannot follow', () => {
    const history = [write(1, 0, 1, 5), read(2, 2, 3, 5), write(1, 4, 5, 6), read(2, 6, 7, 5), read(2, 8, 9, 6)]
    expect(checkLinearizable(register, history)).toMatchObject({
      verdict: 'not linearizable',
      witness: { linearized: history.slice(0, 3), state: 6, stuck: history[3] },
    })
  })

  it('is a valid order when the history is linearizable', () => {
    const lateWrite = write(1, 0, Infinity, 5)
    const lostWrite = write(1, 0, Infinity, 9)
    const [before, after] = [read(2, 10, 11, 0), read(2, 12, 13, 5)]
    expect(checkLinearizable(register, [lateWrite, lostWrite, before, after])).toMatchObject({
      order: [before, lateWrite, after],
    })
  })
})

describe('the search', () => {
  it('returns unknown when its budget runs out', () => {
    const writes = Array.from({ length: 12 }, (_, i) => write(i, 0, 100, i + 1))
    const impossible = [...writes, read(20, 101, 102, 99)]
    const result = checkLinearizable(register, impossible, 50)
    expect(result).toMatchObject({ verdict: 'unknown', steps: 50 })
    expect(checkLinearizable(register, impossible)).toMatchObject({ verdict: 'not linearizable' })
  })

  it('memoizes visited states, so it explores n × 2ⁿ of them instead of n!', () => {
    const writes = Array.from({ length: 10 }, (_, i) => write(i, 0, 100, i + 1))
    expect(checkLinearizable(register, [...writes, read(20, 101, 102, 99)]).steps).toBeLessThan(10 * 10 * 1024)
  })

  it('explores every outcome of a nondeterministic step', () => {
    // A coin toss has two possible results.
    const coin: Model<string, 'toss' | 'read', string> = {
      initial: 'none',
      step: (state, input, output) => (input === 'toss' ? ['heads', 'tails'] : state === output ? [state] : []),
      key: state => state,
    }
    const toss = { client: 1, call: 0, return: 1, input: 'toss', output: '' } as const
    const readSide = (call: number, side: string) =>
      ({ client: 1, call, return: call + 1, input: 'read', output: side }) as const
    expect(checkLinearizable(coin, [toss, readSide(2, 'tails'), readSide(4, 'tails')]).verdict).toBe('linearizable')
    expect(checkLinearizable(coin, [toss, readSide(2, 'tails'), readSide(4, 'heads')]).verdict).toBe('not linearizable')
  })

  it('refuses an operation that returns before its call', () => {
    expect(() => checkLinearizable(register, [read(1, 5, 4, 0)])).toThrow('called at 5 cannot return at 4')
  })
})

/** Reference implementation that tries every order. */
function bruteForce(history: readonly Op[]): boolean {
  const canLinearize = (state: number, rest: readonly Op[]): boolean =>
    rest.every(operation => operation.return === Infinity) ||
    rest.some(
      operation =>
        rest.every(other => other.return >= operation.call) &&
        register.step(state, operation.input, operation.output).some(next =>
          canLinearize(
            next,
            rest.filter(other => other !== operation),
          ),
        ),
    )
  return canLinearize(0, history)
}

const operationArbitrary = fc
  .tuple(fc.nat(12), fc.nat(6), fc.nat(3), fc.constantFrom('write', 'read', 'unknown'))
  .map(([call, length, value, kind]) =>
    kind === 'read'
      ? read(0, call, call + length, value)
      : write(0, call, kind === 'unknown' ? Infinity : call + length, value),
  )

it('agrees with brute force', () => {
  // The larger count is for `npm run test:long`.
  const HISTORIES = countForSuite(300, 2_000)
  const verdictCounts = { true: 0, false: 0 }
  fc.assert(
    fc.property(fc.array(operationArbitrary, { maxLength: 7 }), history => {
      const expected = bruteForce(history)
      verdictCounts[`${expected}`]++
      expect(verdictOf(history)).toBe(expected ? 'linearizable' : 'not linearizable')
    }),
    { numRuns: HISTORIES, seed: 7 },
  )
  expect(Math.min(verdictCounts.true, verdictCounts.false)).toBeGreaterThan(HISTORIES / 7)
})

/** Generates a linearizable history of sequential clients. `unknownRate` is the fraction of unknown outcomes. */
function randomHistory(seed: number, count: number, clients: number, unknownRate = 0.05): Op[] {
  const stream = streamOf(createRandom(seed), 'history')
  const freeAt = Array.from({ length: clients }, () => 0)
  const planned = Array.from({ length: count }, (_, i) => {
    const client = randomInt(stream, clients)
    const call = freeAt[client] + 1 + randomInt(stream, 5)
    const effect = call + randomInt(stream, 10)
    freeAt[client] = effect + randomInt(stream, 10)
    const unknown = happens(stream, unknownRate)
    // Half of the writes with an unknown outcome take effect.
    const at = unknown ? (happens(stream, 0.5) ? effect + randomInt(stream, 100) : Infinity) : effect
    return { client, call, end: freeAt[client], at, unknown, value: happens(stream, 0.5) || unknown ? i + 1 : null }
  })
  const answers = new Map<unknown, number>()
  let state = 0
  for (const plan of planned.toSorted((a, b) => a.at - b.at)) {
    if (plan.at < Infinity && plan.value !== null) state = plan.value
    answers.set(plan, state)
  }
  return planned.map(plan =>
    plan.value === null
      ? read(plan.client, plan.call, plan.end, answers.get(plan) as number)
      : write(plan.client, plan.call, plan.unknown ? Infinity : plan.end, plan.value),
  )
}

it('accepts valid histories and detects one corrupted read', () => {
  let detectedCount = 0
  for (let seed = 1; seed <= 60; seed++) {
    const history = randomHistory(seed, 300, 1 + (seed % 5))
    expect(verdictOf(history)).toBe('linearizable')
    const reads = history.filter(operation => operation.input === null)
    const corruptedRead = reads[(seed * 7) % reads.length]
    // Another read's value, or 1,000, which nobody wrote.
    const other =
      reads[(seed * 13) % reads.length].output === corruptedRead.output
        ? 1_000
        : reads[(seed * 13) % reads.length].output
    if (
      verdictOf(
        history.map(operation => (operation === corruptedRead ? { ...operation, output: other } : operation)),
      ) === 'not linearizable'
    )
      detectedCount++
  }
  // A corrupted read can remain valid by chance.
  expect(detectedCount).toBeGreaterThanOrEqual(57)
})

it('finishes long histories of a few clients within its budget', () => {
  const { verdict, steps } = checkLinearizable(register, randomHistory(1, countForSuite(800, 2_000), 4))
  expect(verdict).toBe('linearizable')
  expect(steps).toBeLessThan(STEP_BUDGET)
})

it('takes fewer than five steps per operation when every outcome is known', () => {
  const history = randomHistory(1, 5_000, 4, 0)
  const { verdict, steps } = checkLinearizable(register, history)
  expect(verdict).toBe('linearizable')
  expect(steps).toBeLessThan(5 * history.length)
})
