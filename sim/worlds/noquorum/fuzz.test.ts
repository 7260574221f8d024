/**
 * Fuzzes the simulated store without quorum, and checks that fuzzing catches deliberate bugs (mutants). The `calm/…`
 * properties are those checked after all links are restored.
 */
import { afterEach, describe, expect, it, vi } from 'vitest'
import { describeFuzzCases } from '../../../tests/support/fuzz.ts'
import { createCheckedRunner } from '../../commands/fuzz.ts'
import { fuzz, generateFuzzCase } from './fuzz.ts'
import type * as member from './member.ts'
import { noLostWrites, onePrimary } from '../../../tests/support/sim/noquorum/etcd-guarantees.ts'
import type { LogEntry } from './state.ts'
import { noquorum } from './verification.ts'

const DURATION = 15_000_000

describeFuzzCases({
  world: noquorum,
  seeds: 500,
  seconds: DURATION / 1_000_000,
  generate: seed => generateFuzzCase(seed, DURATION),
  fuzz,
})

it('merges logs that have the same length but different entries', () => {
  expect(fuzz(7_016_251, generateFuzzCase(7_016_251, 60_000_000), createCheckedRunner(noquorum))).toBeNull()
})

it.each([onePrimary, noLostWrites])('violates the etcd guarantee $id', invariant => {
  const world = { ...noquorum, invariants: [invariant] }
  const violatedIds = Array.from(
    { length: 20 },
    (_, i) => fuzz(i + 1, generateFuzzCase(i + 1, DURATION), createCheckedRunner(world))?.property,
  )
  expect(violatedIds).toContain(invariant.id)
})

const mutants: readonly {
  readonly rule: string
  readonly caughtBy: string
  readonly replace: (actual: typeof member) => Partial<typeof member>
}[] = [
  {
    rule: 'the last write received wins instead of the newest',
    caughtBy: 'noquorum/newest-stands',
    replace: ({ receive }) => ({
      receive(state, kernel, receiver, envelope) {
        receive(state, kernel, receiver, envelope)
        const { message } = envelope
        const receivedVersions: readonly LogEntry[] = message.kind === 'state' ? message.entries : []
        for (const entry of receivedVersions) receiver.store.set(entry.key, entry)
      },
    }),
  },
  {
    rule: 'a primary never steps down',
    caughtBy: 'calm/one-primary',
    replace: ({ receive }) => ({
      receive(state, kernel, receiver, envelope) {
        if (!receiver.isPrimary || envelope.message.kind === 'state') receive(state, kernel, receiver, envelope)
      },
    }),
  },
  {
    rule: 'logs are never merged',
    caughtBy: 'calm/one-value',
    replace: ({ receive }) => ({
      receive(state, kernel, receiver, envelope) {
        if (envelope.message.kind !== 'state') receive(state, kernel, receiver, envelope)
      },
    }),
  },
  {
    rule: 'queued requests are never retried',
    caughtBy: 'calm/progress',
    replace: ({ receive }) => ({
      receive(state, kernel, receiver, envelope) {
        const { queuedRequestIds } = receiver
        receiver.queuedRequestIds = []
        receive(state, kernel, receiver, envelope)
        receiver.queuedRequestIds = queuedRequestIds
      },
    }),
  },
]

describe('fuzzing catches the mutant in which', () => {
  afterEach(() => {
    vi.doUnmock('./member.ts')
    vi.resetModules()
  })

  it.each(mutants)('$rule: $caughtBy', async ({ replace, caughtBy }) => {
    vi.resetModules()
    vi.doMock('./member.ts', async original => {
      const actual = await original<typeof member>()
      return { ...actual, ...replace(actual) }
    })
    const [{ noquorum: mutatedWorld }, { fuzz }, { createCheckedRunner }] = [
      await import('./verification.ts'),
      await import('./fuzz.ts'),
      await import('../../commands/fuzz.ts'),
    ]
    const violatedIds = Array.from(
      { length: 40 },
      (_, i) => fuzz(i + 1, generateFuzzCase(i + 1, DURATION), createCheckedRunner(mutatedWorld))?.property,
    )
    expect(violatedIds).toContain(caughtBy)
  })
})
