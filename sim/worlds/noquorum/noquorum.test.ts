/**
 * Tests split brain in a simulated store without quorum. Members m1 (the initial primary) and m2 and client c1 are on
 * site A; m3 and client c2 are on site B. Requests use the key x.
 */
import { describe, expect, it } from 'vitest'
import { stating } from '../../../tests/support/stating.ts'
import type { EtcdView } from '../etcd/view/view.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'
import { checkLinearizable, type Model, type Operation } from '../../../tests/support/sim/check/linearizability.ts'
import { findSharedMutation } from '../../../tests/support/sim/check/keyframes.ts'
import { runChecked, createMonitor } from '../../check/properties.ts'
import { createEngine, runUntil, type Engine, type Invariant } from '../../kernel/world.ts'
import { openRun, playStory } from '../../run/run.ts'
import type { Action } from './actions.ts'
import type { Description } from './description.ts'
import { Code, modelLimits, NOT_ETCD_WARNING } from './events.ts'
import { lastWriteWins } from './invariants.ts'
import { noLostWrites, onePrimary } from '../../../tests/support/sim/noquorum/etcd-guarantees.ts'
import type { State } from './state.ts'
import { view } from './view.ts'
import { noquorum } from './verification.ts'

const splitBrainWithoutQuorum = frozenScenario('split-brain-no-quorum')

const description = splitBrainWithoutQuorum.description as Description
const startEngine = (seed = 3) => createEngine(noquorum, description, { seed, keepTrace: true })

function act({ state, kernel }: Engine<State>, action: Action): void {
  expect(noquorum.act(state, kernel, action)).toBeNull()
}
const advance = (engine: Engine<State>, micros: number) => runUntil(engine, engine.kernel.now + micros)
const valuesOfX = ({ state }: Engine<State>) => state.members.map(m => m.store.get('x')?.value ?? null)
const primaries = ({ state }: Engine<State>) => state.members.filter(m => m.isPrimary).map(m => m.name)

/** Replays the actions of the built-in split-brain scenario and returns the ids of the violated invariants. */
function violationsOf(...invariants: Invariant<State>[]): readonly string[] {
  const run = openRun(noquorum, splitBrainWithoutQuorum)
  const end = playStory(run)
  const engine = startEngine(splitBrainWithoutQuorum.seed)
  const monitor = createMonitor({ ...noquorum, invariants })
  const violatedIds: string[] = []
  for (const { at, action } of run.actions) {
    violatedIds.push(...runChecked(engine, at, monitor).violations.map(v => v.invariant))
    noquorum.act(engine.state, engine.kernel, action as Action)
  }
  violatedIds.push(...runChecked(engine, end, monitor).violations.map(v => v.invariant))
  return violatedIds
}

/** Cuts the link and writes a different value on each side. */
function createSplitBrain(): Engine<State> {
  const engine = startEngine()
  act(engine, { type: 'write', client: 'c1', value: '1' })
  advance(engine, 300_000)
  act(engine, { type: 'cut', from: 'A', to: 'B' })
  advance(engine, 2_500_000)
  act(engine, { type: 'write', client: 'c1', value: '9' })
  advance(engine, 100_000)
  act(engine, { type: 'write', client: 'c2', value: '7' })
  advance(engine, 100_000)
  return engine
}

describe('a store without quorum', () => {
  it('acknowledges conflicting writes on both sides of a partition', () => {
    const engine = createSplitBrain()
    expect(primaries(engine)).toEqual(['m1', 'm3'])
    expect(valuesOfX(engine)).toEqual(['9', '9', '7'])
    expect(engine.state.requests.every(r => r.answeredAt >= 0)).toBe(true)
  })

  it('discards the older acknowledged write when the partition heals', () => {
    const engine = createSplitBrain()
    act(engine, { type: 'heal', from: 'A', to: 'B' })
    advance(engine, 500_000)
    expect([primaries(engine), valuesOfX(engine)]).toEqual([['m3'], ['7', '7', '7']])
    const [, , m3] = view(engine.state, engine.kernel).members
    expect(m3.log.map(cell => [cell.label, cell.committed])).toEqual([
      ['x=1', true],
      ['x=7', true],
      ['x=9', false],
    ])
    act(engine, { type: 'read', client: 'c1' })
    advance(engine, 100_000)
    expect(engine.state.requests.at(-1)?.foundValue).toBe('7')
  })

  it('queues a request on an isolated replica until that replica promotes itself', () => {
    const engine = startEngine()
    act(engine, { type: 'cut', from: 'A', to: 'B' })
    act(engine, { type: 'write', client: 'c2', value: '7' })
    advance(engine, 500_000)
    expect(engine.state.requests[0].answeredAt).toBe(-1)
    advance(engine, 2_000_000)
    expect([primaries(engine), engine.state.requests[0].answeredAt > 0]).toEqual([['m1', 'm3'], true])
  })

  it('rejects invalid actions and descriptions', () => {
    const { state, kernel } = startEngine()
    const refusalCodeOf = (action: Action) => noquorum.act(state, kernel, action)?.refused
    expect(refusalCodeOf({ type: 'heal', from: 'A', to: 'B' })).toBe('not-cut')
    expect(refusalCodeOf({ type: 'cut', from: 'A', to: 'C' })).toBe('unknown-link')
    expect(refusalCodeOf({ type: 'write', client: 'c9' })).toBe('unknown-client')
    for (const type of ['crash', 'etcdctl'])
      expect(noquorum.validateAction({ type })).toContain('n’est pas une action connue')
    expect(noquorum.validateDescription(description)).toBeNull()
    expect(
      noquorum.validateDescription({ ...description, clients: [{ name: 'c1', site: 'A', endpoints: ['m9'] }] }),
    ).toContain('membre inconnu')
  })

  it('says that it is not etcd in the view, the event log and the note on model limits', () => {
    const { state, kernel } = startEngine()
    for (const text of [NOT_ETCD_WARNING, view(state, kernel).note]) expect(text).toEqual(stating('pas', 'etcd'))
    expect(noquorum.narrate(state, Code.Began, [])).toContain(NOT_ETCD_WARNING)
    expect(modelLimits).toContain(NOT_ETCD_WARNING)
  })

  it('has a view compatible with the etcd scene', () => {
    const { state, kernel } = createSplitBrain()
    const etcdView: EtcdView = view(state, kernel)
    expect(etcdView.members.map(m => [m.role, m.log.map(c => c.label)])).toEqual([
      ['leader', ['x=1', 'x=9']],
      ['follower', ['x=1', 'x=9']],
      ['leader', ['x=1', 'x=7']],
    ])
  })

  it('never mutates the state that snapshots share instead of copying', () => {
    const run = openRun(noquorum, splitBrainWithoutQuorum)
    const end = playStory(run)
    expect(run.actions).toHaveLength(4)
    expect(findSharedMutation(startEngine(), run.actions, end, 1)).toBeNull()
  })

  it('narrates every event except message-sent', () => {
    const { state } = createSplitBrain()
    const narrated = noquorum.eventTypes
      .filter((_, code) => noquorum.narrate(state, code, [1, 1, 1, 0, 0]) !== null)
      .map(e => e.name)
    expect(narrated).toEqual(noquorum.eventTypes.map(e => e.name).filter(name => name !== 'message-sent'))
  })
})

describe('the checkers detect violations of', () => {
  it.each([onePrimary, noLostWrites])('$id', invariant => {
    expect(violationsOf(invariant)).toContain(invariant.id)
  })

  it('linearizability', () => {
    const run = openRun(noquorum, splitBrainWithoutQuorum)
    playStory(run)
    const { requests } = (run.recorder as unknown as Engine<State>).state
    const scenarioHistory: Operation<string | null, string | null>[] = requests.map(r => ({
      client: r.clientIndex,
      call: r.sentAt,
      return: r.answeredAt,
      input: r.value,
      output: r.foundValue,
    }))
    const register: Model<string | null, string | null, string | null> = {
      initial: null,
      key: value => String(value),
      step: (value, written, found) => (written !== null ? [written] : found === value ? [value] : []),
    }
    // Reading on both sides during the partition returns 9 after 7 was acknowledged.
    const engine = createSplitBrain()
    for (const client of ['c2', 'c1']) act(engine, { type: 'read', client })
    advance(engine, 100_000)
    const historyWithReads = engine.state.requests.map((r): Operation<string | null, string | null> => ({
      client: r.clientIndex,
      call: r.sentAt,
      return: r.answeredAt,
      input: r.value,
      output: r.foundValue,
    }))
    expect(checkLinearizable(register, historyWithReads).verdict).toBe('not linearizable')
    // The scenario itself has no read that reveals the lost write.
    expect(checkLinearizable(register, scenarioHistory).verdict).toBe('linearizable')
  })

  it('last-write-wins, when a member stores an older value', () => {
    expect(violationsOf(lastWriteWins)).toEqual([])
    const { state, kernel } = createSplitBrain()
    state.members[2].store.set('x', state.members[2].log[0])
    expect(lastWriteWins.start()(state, kernel)).toContain('m3 holds 1 for x')
  })
})

it('loses a request that is crossing the link when it is cut', () => {
  // c2 asks m3, on its own site, which forwards the write to m1.
  const engine = startEngine()
  advance(engine, 1_000_000)
  act(engine, { type: 'write', client: 'c2', key: 'x', value: '1' })
  advance(engine, 1_000)
  act(engine, { type: 'cut', from: 'A', to: 'B' })
  advance(engine, 100_000)
  expect(valuesOfX(engine)).toEqual([null, null, null])
})
