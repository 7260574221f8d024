/**
 * Tests a run: the execution of a scenario's steps (`story`), each an action or a cue (a captioned instant). A user
 * action forks the run, dropping the remaining steps. A frame is what the run shows at one time, in µs.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { countForSuite, sampleForSuite } from '../../tests/support/amount.ts'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { errorStating } from '../../tests/support/stating.ts'
import { decodeEvents, twoSites } from '../../tests/support/sim/etcd/helpers.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { hashOf, checkpointOf } from '../kernel/trace.ts'
import { createEngine, runUntil } from '../kernel/world.ts'
import { digestOf } from './digest.ts'
import { LOG_LIMIT } from './limits.ts'
import {
  cueInstant,
  frameAt,
  openRun,
  playStory,
  recordTo,
  dryRunAction,
  withAction,
  type Frame,
  type Run,
  type TimedAction,
} from './run.ts'
import { KEYFRAME_LIMIT } from './keyframes.ts'
import { DEFAULT_TAIL, type Scenario, type Step } from './scenario.ts'
import { runHash } from '../../tests/support/sim/run-hash.ts'

const scenarios = scenariosOfWorld('etcd')

fc.configureGlobal({ seed: 20_261_120 })

/**
 * An etcd cluster with m1, m2 and client c1 on site A, and m3 on B. A step waits for the `nth` `event` that matches
 * `where`, if it names one, and then for `delay` µs.
 */
const scenarioWith = (...steps: Step[]): Scenario => ({
  id: 'test',
  title: 'Essai',
  world: 'etcd',
  seed: 17,
  description: twoSites(),
  story: steps,
})
const openEtcdRun = (scenario: Scenario, log: readonly TimedAction[] = []) => openRun(etcd, scenario, log)
/** The recorded events. Members appear as numeric ids: m3 is 3. */
const eventsOf = (run: Run) => decodeEvents(run.recorder.kernel.trace)
const userAction = (at: number, action: TimedAction['action'], id = `a${at}`): TimedAction => ({ at, id, action })
const crash = (member: string) => ({ type: 'crash', member })

/** The reference hash: the same actions applied directly to an engine. */
function referenceHash(run: Run, until: number): string {
  const engine = createEngine(etcd, run.scenario.description as never, { seed: run.scenario.seed })
  for (const { at, action } of run.actions) {
    runUntil(engine, at)
    etcd.act(engine.state, engine.kernel, action as never)
  }
  runUntil(engine, until)
  return hashOf(checkpointOf(engine.kernel.trace))
}

/** A story that mixes event waits and delays in quick succession. */
const eventfulScenario = scenarioWith(
  { cue: 'Début.', plus: 10_000 },
  { act: crash('m3'), event: 'role-changed', where: { to: 'leader' } },
  { act: { type: 'write', client: 'c1' }, event: 'committed', plus: 40 },
  { cue: 'Écrit.', event: 'request-ended' },
  { act: { type: 'restart', member: 'm3' }, plus: 300 },
  {
    act: { type: 'isolate', member: 'm2' },
    event: 'message-sent',
    where: { message: 'MsgHeartbeat' },
    nth: 3,
    plus: 1,
  },
  { cue: 'Coupé.', plus: 2_000_000 },
)

describe('a scenario’s steps', () => {
  it('takes each step `plus` µs after its event, or after the previous step', () => {
    const run = openEtcdRun(
      scenarioWith(
        { cue: 'a', plus: 70_000 },
        { cue: 'b', event: 'role-changed', where: { to: 'leader' } },
        { cue: 'c', event: 'committed', where: { member: 'm3' }, plus: 123 },
        { cue: 'd', plus: 50_000 },
      ),
    )
    playStory(run)
    const events = eventsOf(run)
    const leader = events.find(e => e.event === 'role-changed' && e.to === 'leader')?.at as number
    const committed = events.find(e => e.event === 'committed' && e.member === 3)?.at as number
    expect(run.cues.map(c => c.at)).toEqual([70_000, leader, committed + 123, committed + 123 + 50_000])
    expect(run.cues.map(c => c.caption)).toEqual(['a', 'b', 'c', 'd'])
  })

  it('waits for the n-th event that matches, counted from after the step before', () => {
    const heartbeats = { event: 'message-sent', where: { message: 'MsgHeartbeat', to: 'm2' } } as const
    const run = openEtcdRun(scenarioWith({ cue: 'a', ...heartbeats, nth: 3 }, { cue: 'b', ...heartbeats, nth: 2 }))
    playStory(run)
    const at = eventsOf(run)
      .filter(e => e.event === 'message-sent' && e.message === 'MsgHeartbeat' && e.to === 2)
      .map(e => e.at)
    expect(run.cues.map(c => c.at)).toEqual([at[2], at[4]])
  })

  it('gives the same trace as applying its actions directly to an engine', () => {
    for (const scenario of [eventfulScenario, ...scenarios]) {
      const run = openEtcdRun(scenario)
      const end = playStory(run)
      expect(runHash(run), scenario.id).toBe(referenceHash(run, end))
    }
  })

  it('records each action at the instant listed in run.actions', () => {
    const run = openEtcdRun(eventfulScenario)
    playStory(run)
    const stopped = eventsOf(run).find(e => e.event === 'stopped')
    const leader = eventsOf(run).find(e => e.event === 'role-changed' && e.to === 'leader')
    expect(stopped?.at).toBe(leader?.at)
    expect(run.actions[0]).toEqual({ at: leader?.at, action: crash('m3') })
  })

  it('ends `tail` after its last step', () => {
    const steps = [{ cue: 'a', plus: 300_000 }]
    expect(playStory(openEtcdRun(scenarioWith(...steps)))).toBe(300_000 + DEFAULT_TAIL)
    expect(playStory(openEtcdRun({ ...scenarioWith(...steps), tail: 5_000 }))).toBe(305_000)
  })

  it('has no cue beyond its last', () => {
    const run = openEtcdRun(scenarioWith({ cue: 'a', plus: 1000 }))
    expect(cueInstant(run, 0)).toBe(1000)
    for (const cue of [-1, 1]) expect(() => cueInstant(run, cue)).toThrow(errorStating('test', 'repère', cue))
  })

  it('is not played further than asked for', () => {
    const run = openEtcdRun(eventfulScenario)
    recordTo(run, 20_000)
    expect(run.recorder.kernel.now).toBeLessThan(1_000_000)
    expect(run.cues.map(c => c.caption)).toEqual(['Début.'])
  })
})

describe('a frame', () => {
  const allScenarios = [eventfulScenario, ...scenarios]
  const played = allScenarios.map(scenario => ({ scenario, run: openEtcdRun(scenario) }))
  const end = new Map(played.map(({ scenario, run }) => [scenario.id, playStory(run)]))
  const digests = new Map<string, string>()
  /** The digest of a frame from a new run with no earlier seeks. */
  const freshDigest = (scenario: Scenario, at: number, log: readonly TimedAction[] = []): string => {
    const key = `${scenario.id} ${at} ${JSON.stringify(log)}`
    const digest = digests.get(key) ?? digestOf(frameAt(openEtcdRun(scenario, log), at))
    digests.set(key, digest)
    return digest
  }

  it('changes its cue index exactly at the cue, and is the same there in a fresh run as after the whole story', () => {
    for (const { scenario, run } of played)
      for (const [i, { at, caption }] of run.cues.entries()) {
        const [fresh, label] = [openEtcdRun(scenario), `${scenario.id}: ${caption}`]
        expect(frameAt(fresh, at - 1).cue, label).toBe(i - 1)
        const frame = frameAt(fresh, at)
        expect([frame.cue, digestOf(frame)], label).toEqual([i, digestOf(frameAt(run, at))])
      }
  })

  it.each(
    sampleForSuite(
      allScenarios.map(s => [s.id, s] as const),
      30,
    ),
  )('of %s is the same in any order of instants, forward and back', (_, scenario) => {
    const instants = fc.array(fc.nat(end.get(scenario.id)), { minLength: 2, maxLength: 6 })
    fc.assert(
      fc.property(instants, times => {
        const run = openEtcdRun(scenario)
        for (const at of times) expect(digestOf(frameAt(run, at)), `at ${at}`).toBe(freshDigest(scenario, at))
      }),
      { numRuns: countForSuite(3, 12) },
    )
  })

  it('is the same in any order after a fork, too', () => {
    const [scenario] = scenarios.filter(s => s.id === 'replication')
    const at = 1_300_000
    const log = [userAction(at, crash('m1')), userAction(at + 1_500_000, { type: 'restart', member: 'm1' })]
    fc.assert(
      fc.property(fc.array(fc.nat(5_000_000), { minLength: 2, maxLength: 6 }), times => {
        const run = openEtcdRun(scenario, log)
        for (const time of times)
          expect(digestOf(frameAt(run, time)), `at ${time}`).toBe(freshDigest(scenario, time, log))
      }),
      { numRuns: countForSuite(3, 12) },
    )
  })

  it('before a fork is the same as without the fork', () => {
    const [scenario] = scenarios.filter(s => s.id === 'replication')
    const log = [userAction(1_300_000, crash('m1'))]
    for (const at of [0, 700_000, 1_299_999]) expect(freshDigest(scenario, at, log)).toBe(freshDigest(scenario, at))
    expect(freshDigest(scenario, 1_300_000, log)).not.toBe(freshDigest(scenario, 1_300_000))
  })

  it('shows the commit indexes recorded in the trace', () => {
    for (const scenario of allScenarios) {
      const run = openEtcdRun(scenario)
      playStory(run)
      for (const { at } of run.cues) {
        const frame = frameAt<{ members: { name: string; commit: number; status: string }[] }>(run, at)
        const rows = eventsOf(run).slice(0, frame.rows)
        frame.view.members.forEach(({ name, commit, status }, i) => {
          if (status !== 'up') return
          const lastStartIndex = rows.findLastIndex(e => e.event === 'started' && e.member === i + 1)
          const lastCommit = rows.slice(lastStartIndex).findLast(e => e.event === 'committed' && e.member === i + 1)
          if (lastCommit) expect(commit, `${scenario.id}: ${name} at ${at}`).toBe(lastCommit.index)
        })
      }
    }
  })

  it('is frozen', () => {
    const frame: Frame = frameAt(openEtcdRun(eventfulScenario), 500_000)
    expect([Object.isFrozen(frame), Object.isFrozen(frame.view)]).toEqual([true, true])
  })

  it('needs a bounded number of keyframes, however long the run', () => {
    const busy = scenarioWith({ cue: 'a' })
    // `every`: µs between the client's background writes.
    const clients = [{ ...twoSites().clients[0], every: 20_000, from: 1_000_000 }]
    const run = openEtcdRun({ ...busy, description: { ...twoSites(), clients }, tail: 120_000_000 })
    playStory(run)
    expect(run.recorder.kernel.trace.count).toBeGreaterThan(150_000)
    expect(run.keyframes.length).toBeLessThanOrEqual(KEYFRAME_LIMIT)
    expect(run.keyframes[0].keyframe.at).toBe(0)
  })
})

describe('the log of user actions', () => {
  // In this scenario m1 leads, and the only action is a write between the first two cues.
  const [scenario] = scenarios.filter(s => s.id === 'replication')
  const run = openEtcdRun(scenario)
  const end = playStory(run)
  const secondCueAt = run.cues[1].at

  it('forks the run, dropping only the later steps and cues', () => {
    const forked = openEtcdRun(scenario, [userAction(secondCueAt + 10, crash('m3'))])
    playStory(forked)
    expect(forked.cues).toEqual(run.cues.slice(0, 2))
    expect(forked.actions.map(a => a.action.type)).toEqual(['write', 'crash'])
    expect(runHash(forked)).not.toBe(runHash(run))
  })

  it('forks after a step of the same instant', () => {
    const forked = openEtcdRun(scenario, [userAction(secondCueAt, crash('m3'))])
    playStory(forked)
    expect(forked.cues).toHaveLength(2)
  })

  it('does not wait for a story that it has interrupted', () => {
    const forked = openEtcdRun(scenario, [userAction(1_000, { type: 'lose-site', site: 'A' })])
    expect(playStory(forked)).toBe(1_000 + DEFAULT_TAIL)
    expect(forked.cues).toEqual([])
  })

  it('gives the same trace as applying its actions directly to an engine', () => {
    const log = [
      userAction(secondCueAt, crash('m3')),
      userAction(secondCueAt, { type: 'restart', member: 'm3' }, 'b'),
      userAction(secondCueAt + 700_001, { type: 'isolate', member: 'm1' }),
    ]
    const forked = openEtcdRun(scenario, log)
    const until = playStory(forked)
    expect(runHash(forked)).toBe(referenceHash(forked, until))
  })

  it.each([0, 5_000])('applies an action after all other events of its instant (members start at %i µs)', startAt => {
    const members = twoSites().members.map(m => ({ ...m, startAt }))
    // The story waits for the first of the three starts, and its step is due after the fork.
    const starting = {
      ...scenarioWith({ cue: 'm1 démarre.', event: 'started', where: { member: 'm1' }, plus: 100 }),
      description: { ...twoSites(), members },
    }
    expect(dryRunAction(openEtcdRun(starting), startAt, crash('m3'))).toBeNull()
    const forked = openEtcdRun(starting, [userAction(startAt, crash('m3'))])
    const until = playStory(forked)
    expect(forked.actions).toEqual([{ at: startAt, action: crash('m3') }])
    expect(runHash(forked)).toBe(referenceHash(forked, until))
  })

  it('is sorted by time, keeping the order of simultaneous actions', () => {
    const log = [
      userAction(900_000, { type: 'restart', member: 'm3' }, 'late'),
      userAction(800_000, crash('m3'), 'x'),
      userAction(800_000, { type: 'restart', member: 'm3' }, 'y'),
      userAction(850_000, crash('m3'), 'z'),
    ]
    expect(openEtcdRun(scenario, log).log.map(a => a.id)).toEqual(['x', 'y', 'z', 'late'])
  })

  it('drops later actions when one is added', () => {
    const log = [userAction(100, crash('m1')), userAction(300, crash('m2'))]
    const forked = openEtcdRun(scenario, log)
    expect(withAction(forked, userAction(200, crash('m3'))).map(a => a.at)).toEqual([100, 200])
    expect(withAction(forked, userAction(300, crash('m3'))).map(a => a.at)).toEqual([100, 300, 300])
    expect(forked.log).toEqual(log)
  })

  it('is unchanged by dryRunAction, as are the trace and frames', () => {
    const before = { hash: runHash(run), log: run.log, digest: digestOf(frameAt(run, secondCueAt)) }
    expect(dryRunAction(run, secondCueAt, { type: 'restart', member: 'm1' })).toEqual({
      refused: 'already-up',
      subject: 'm1',
    })
    expect(dryRunAction(run, secondCueAt, crash('m1'))).toBeNull()
    expect(dryRunAction(run, 1_000, { type: 'crash', member: 'm9' })).toEqual({
      refused: 'unknown-member',
      subject: 'm9',
    })
    expect({ hash: runHash(run), log: run.log, digest: digestOf(frameAt(run, secondCueAt)) }).toEqual(before)
  })

  it('may hold a refused action, which leaves the trace unchanged', () => {
    const runWithRefusal = openEtcdRun(scenario, [userAction(end, { type: 'restart', member: 'm1' })])
    const until = playStory(runWithRefusal)
    recordTo(run, until)
    expect(runWithRefusal.actions.map(a => a.action.type)).toEqual(['write'])
    expect(runHash(runWithRefusal)).toBe(runHash(run))
  })

  it('refuses actions when full', () => {
    const log = Array.from({ length: LOG_LIMIT }, (_, i) => userAction(1_000 + i, crash('m1')))
    expect(dryRunAction(openEtcdRun(scenario, log), 2_000_000, crash('m2'))).toEqual({
      refused: 'log-full',
      subject: String(LOG_LIMIT),
    })
    expect(dryRunAction(openEtcdRun(scenario, log.slice(1)), 2_000_000, crash('m2'))).toBeNull()
  })
})
