/**
 * Fuzzes validation with seeded, almost-valid scenarios, actions and share links. Each must be accepted or rejected
 * with a French message. Engines run a bounded number of events. Past findings are kept below as regression cases.
 * `countForSuite(a, b)` is `a` by default and `b` in the long test suite (100,000 inputs in all).
 */
import { afterAll, describe, expect, it } from 'vitest'
import { decodeLink } from '../../tests/support/links.ts'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { stating, type Fact } from '../../tests/support/stating.ts'
import type { EtcdDescription } from '../worlds/etcd/description.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { randomInt, type Stream } from '../kernel/random.ts'
import { rowAt } from '../kernel/trace.ts'
import { createEngine, stepEngine, type Engine } from '../kernel/world.ts'
import { countForSuite } from '../../tests/support/amount.ts'
import { ACTIONS, mutationStream, mutate, pick, sampleScenario } from '../../tests/support/mutate.ts'
import { validateForWorld, validateLog, validateRun } from './validate.ts'
import { checksum, fromBase64url, toBase64url } from '../formats/bytes.ts'
import { encodeLink, playedScenario } from '../formats/link.ts'
import { compileEventMatcher } from './match.ts'
import { frameAt, openRun, dryRunAction, withAction, type Run, type TimedAction } from './run.ts'
import type { Scenario, Step } from './scenario.ts'

const scenarios = scenariosOfWorld('etcd')

/** A French message. An English one from valibot means that a rule lacks its own message. */
const FRENCH_MESSAGE = /^(?!.*(?:Invalid|Expected|Received))\S[^\n]{5,500}$/u
const findScenario = (id: string) => scenarios.find(scenario => scenario.id === id)
const counts: Record<string, Record<string, number>> = {}
const countOutcome = (inputKind: string, outcome: string) => {
  ;(counts[inputKind] ??= {})[outcome] = (counts[inputKind][outcome] ?? 0) + 1
}

/** Runs at most that many events. */
function stepEvents(engine: Engine, events: number): void {
  for (let n = 0; n < events && stepEngine(engine, Infinity); n++);
}

/** Builds the view and narrates every event, to check that neither fails. */
function expectRenderable({ world, state, kernel }: Engine): void {
  JSON.stringify(world.view(state, kernel))
  for (let rowIndex = 0; rowIndex < kernel.trace.count; rowIndex++) {
    const { code, fields } = rowAt(kernel.trace, rowIndex)
    if (world.narrate(state, code, fields)?.includes('undefined'))
      throw new Error(`event ${code} has "undefined" in its sentence`)
  }
}

function playBriefly(scenario: Scenario, events: number): void {
  const engine = createEngine(etcd, scenario.description as EtcdDescription, { seed: scenario.seed, keepTrace: true })
  for (const step of scenario.story) {
    tryCompile(engine, step)
    if (!('act' in step)) continue
    stepEvents(engine, events)
    const refusal = etcd.act(engine.state, engine.kernel, step.act as never)
    if (refusal) expect(etcd.explainRefusal(refusal)).toMatch(FRENCH_MESSAGE)
  }
  stepEvents(engine, events)
  expectRenderable(engine)
}

/** A step's condition must compile or throw a French message. */
function tryCompile(engine: Engine, step: Step): void {
  if (step.event === undefined) return
  try {
    compileEventMatcher(etcd, engine.state, step)
  } catch (error) {
    expect((error as Error).message).toMatch(/^(?:l’événement|«)/)
  }
}

const SCENARIO_COUNT = countForSuite(1_200, 25_000)
const DESCRIPTION_COUNT = countForSuite(1_000, 20_000)
const ACTION_COUNT = countForSuite(1_200, 25_000)
const LINK_COUNT = countForSuite(1_500, 30_000)
const TOTAL_COUNT = SCENARIO_COUNT + DESCRIPTION_COUNT + ACTION_COUNT + LINK_COUNT

// The last test reads what the others have counted.
describe(`${TOTAL_COUNT} inputs`, { shuffle: false }, () => {
  afterAll(() => expect(Object.keys(Object.prototype)).toEqual([]))

  it(`${SCENARIO_COUNT} scenario files are each playable or rejected in French`, () => {
    const random = mutationStream(1)
    for (let i = 0; i < SCENARIO_COUNT; i++) {
      const candidate = mutate(random, sampleScenario(random))
      const errorMessage = validateForWorld(etcd, candidate)
      countOutcome('scenarios', errorMessage === null ? 'accepted' : 'refused')
      if (errorMessage !== null) expect(errorMessage).toMatch(FRENCH_MESSAGE)
      else if (i % 6 === 0) playBriefly(candidate as Scenario, 60)
      if (i % 15 === 0) expect(canOpenRun(candidate as Scenario, [])).toBe(errorMessage === null)
    }
  })

  it(`${DESCRIPTION_COUNT} cluster descriptions are each playable or rejected in French`, () => {
    const random = mutationStream(2)
    for (let i = 0; i < DESCRIPTION_COUNT; i++) {
      const description = mutate(random, sampleScenario(random).description)
      const errorMessage = etcd.validateDescription(description)
      countOutcome('descriptions', errorMessage === null ? 'accepted' : 'refused')
      if (errorMessage !== null) expect(errorMessage).toMatch(FRENCH_MESSAGE)
      else if (i % 4 === 0) {
        const engine = createEngine(etcd, description as EtcdDescription, { seed: i, keepTrace: true })
        stepEvents(engine, 150)
        expectRenderable(engine)
      }
    }
  })

  it(`${ACTION_COUNT} actions on running clusters are each accepted or refused in French`, () => {
    const random = mutationStream(3)
    const runs = scenarios.map(scenario => openRun(etcd, scenario))
    for (let i = 0; i < ACTION_COUNT; i++) {
      const run = pick(random, runs)
      const at = randomInt(random, 12) > 0 ? randomInt(random, 40) * 100_000 : pick<unknown>(random, INVALID_TIMES)
      const action = mutate(random, pick(random, ACTIONS)) as TimedAction['action']
      const refusal = dryRunAction(run, at as number, action)
      countOutcome('actions', refusal === null ? 'accepted' : refusal.refused === 'malformed' ? 'malformed' : 'refused')
      if (refusal) expect(etcd.explainRefusal(refusal)).toMatch(FRENCH_MESSAGE)
      if (i % 40 === 0) tryFork(run, { at: at as number, id: pick(random, IDS) as string, action })
    }
  })

  it(`${LINK_COUNT} links each decode to a valid run or are rejected in French`, () => {
    const random = mutationStream(4)
    for (let i = 0; i < LINK_COUNT; i++) {
      const fragment = mutatedFragment(random)
      const link = decodeLink(fragment, findScenario, etcd)
      countOutcome(
        'links',
        link.ok ? 'accepted' : /incomplet|format|vide|dépasse/.test(link.error) ? 'damaged' : 'refused',
      )
      if (!link.ok) expect(link.error).toMatch(FRENCH_MESSAGE)
      else {
        expect(validateRun(etcd, playedScenario(link.run), link.run.log)).toBeNull()
        if (i % 20 === 0) openRun(etcd, playedScenario(link.run), link.run.log)
      }
    }
  })

  it('cover every outcome for each kind of input', () => {
    const outcomeCounts = Object.values(counts).flatMap(outcomes => Object.values(outcomes))
    expect(
      outcomeCounts.reduce((a, b) => a + b),
      JSON.stringify(counts),
    ).toBe(TOTAL_COUNT)
    expect(Math.min(...outcomeCounts), JSON.stringify(counts)).toBeGreaterThan(TOTAL_COUNT / 100)
    expect(Object.entries(counts).map(([inputKind, outcomes]) => [inputKind, Object.keys(outcomes).sort()])).toEqual([
      ['scenarios', ['accepted', 'refused']],
      ['descriptions', ['accepted', 'refused']],
      ['actions', ['accepted', 'malformed', 'refused']],
      ['links', ['accepted', 'damaged', 'refused']],
    ])
  })
})

describe('regression cases: rejects', () => {
  const election = scenarios.find(scenario => scenario.id === 'election')!
  const run = () => openRun(etcd, election)
  const refusalFor = (at: unknown, action: unknown) => dryRunAction(run(), at as number, action as never)
  const crash = { type: 'crash', member: 'm1' }

  it.each<[what: string, facts: Fact[], change: object]>([
    [
      'a step with a field « act » that holds nothing',
      ['story.0.act', 'manque'],
      { story: [{ cue: 'Début.', act: undefined }] },
    ],
    [
      'a list for settings',
      ['settings', 'objet'],
      { description: { ...(election.description as object), settings: [] } },
    ],
    ['a list for conditions', ['story.0.where', 'objet'], { story: [{ cue: 'Début.', event: 'started', where: [] }] }],
    ['an id that is an object with a broken toString', ['id', 'texte'], { id: { toString: 'no' } }],
    ['a field named to reach a prototype', ['__proto__', 'champ connu'], JSON.parse('{"__proto__": {"seed": 1}}')],
    ['a field with an invisible name', ['a\ufffdb', 'champ connu'], { 'a\nb': 1 }],
    ['a field with a long name', [`${'k'.repeat(80)}…`, 'champ connu'], { ['k'.repeat(500)]: 1 }],
    ['a caption that has a bidirectional override', ['story.0.cue', 'invisible'], { story: [{ cue: '\u202eDébut.' }] }],
    [
      'an infinite condition',
      ['story.0.where.index', 'nombre', 'fini'],
      { story: [{ cue: 'Début.', event: 'committed', where: { index: Infinity } }] },
    ],
    ['another world’s name', ['world', 'kafka', 'etcd'], { world: 'kafka' }],
    [
      'a story’s action without its member',
      [2, 'member', 'manque'],
      { story: [{ cue: 'Début.' }, { act: { type: 'crash' } }] },
    ],
  ])('%s', (_, facts, change) => {
    // `assign` would set a prototype instead of copying the field.
    const scenario = Object.defineProperties({ ...election }, Object.getOwnPropertyDescriptors(change)) as Scenario
    expect(validateForWorld(etcd, scenario)).toEqual(stating(...facts))
    expect(() => openRun(etcd, scenario)).toThrow(validateForWorld(etcd, scenario)!)
  })

  it('a cyclic or oversized scenario', () => {
    const cyclic: Record<string, unknown> = { ...election }
    cyclic.description = cyclic
    expect(validateForWorld(etcd, cyclic)).toEqual(stating('…', 'imbriqué', 16))
    expect(validateForWorld(etcd, { ...election, story: new Array(200_000).fill({ cue: 'x' }) })).toEqual(
      stating('plus de', 100_000),
    )
  })

  it.each([NaN, Infinity, -1, 0.5, 604_800_000_001, '5', null])('an action at the invalid instant %s', at => {
    expect(refusalFor(at, crash)).toMatchObject({ refused: 'malformed', subject: expect.stringMatching(/^l’instant /) })
  })

  it.each<[what: string, action: unknown, facts: Fact[]]>([
    ['nothing', null, ['objet']],
    ['an object with a broken toString', { type: 'crash', member: { toString: 'no' } }, ['member', 'texte']],
    ['an object without a prototype', { type: 'lose-site', site: Object.create(null) }, ['site', 'texte']],
    ['a link between objects', { type: 'cut', from: { valueOf: 1, toString: 1 }, to: 'm2' }, ['from', 'texte']],
    ['a function', { type: 'crash', member: () => 'm1' }, ['member', 'donnée']],
    ['inherited fields', Object.create(crash), ['donnée simple']],
    ['of a type inherited from Object', { type: 'toString' }, ['type', 'toString', 'action connue', '…']],
    ['a flag that is a text', { type: 'cut', from: 'A', to: 'B', oneWay: 'false' }, ['oneWay', 'vrai ou faux']],
  ])('an action that is %s', (_, action, facts) => {
    expect(refusalFor(1_000, action)).toEqual({ refused: 'malformed', subject: stating(...facts) })
    expect(() => openRun(etcd, election, [{ at: 0, id: 'a', action: action as never }])).toThrow(
      /^Scénario « election » : /,
    )
  })

  it.each([NaN, Infinity, -5, 1e300, '1000'])('a log with an action at %s', at => {
    expect(() => openRun(etcd, election, [{ at: at as number, id: 'a', action: crash }])).toThrow(
      '«\u00a0log.0.at\u00a0»',
    )
  })

  it('a link whose field names are objects', () => {
    // A valid link without its last seven bytes: settings, four zeros (anchor, instant, cue, log) and checksum.
    const bytes = [
      ...(fromBase64url(
        encodeLink({ scenario: election, seed: 17, settings: {}, log: [], at: 0 }).slice(1),
      ) as Uint8Array),
    ].slice(0, -7)
    // Settings with one new field (0, 1) whose name is an object (11) with one new field (0, 1), named by a text of
    // eight bytes (7, 8) and set to null (1). Then the four zeros again. `../formats/pack.ts` defines these codes.
    const forged = [...bytes, 0, 1, 11, 0, 1, 7, 8, ...new TextEncoder().encode('toString'), 1, 0, 0, 0, 0]
    const sum = checksum(forged, forged.length)
    expect(decodeLink(`2${toBase64url([...forged, sum >> 8, sum & 255])}`, findScenario, etcd)).toMatchObject({
      ok: false,
      error: 'Ce lien est illisible.',
    })
  })
})

const INVALID_TIMES = [NaN, Infinity, -Infinity, -1, 0.5, 604_800_000_001, 1e300, '5', null, undefined, {}, [5], 10n]
const IDS: readonly unknown[] = ['a', 'a', 'a', '', 'x'.repeat(61), 7, null, undefined, '\ud800']

/** Whether the run opens. If not, checks that the error names the scenario. */
function canOpenRun(scenario: Scenario, log: readonly TimedAction[]): boolean {
  try {
    openRun(etcd, scenario, log)
    return true
  } catch (error) {
    expect((error as Error).message).toMatch(/^Scénario « [^]*\.$/)
    return false
  }
}

/** Adds the action to the log unvalidated, as if it came from another window. */
function tryFork(run: Run, entry: TimedAction): void {
  const log = withAction(run, entry)
  const errorMessage = validateLog(etcd, log)
  expect(canOpenRun(run.scenario, log)).toBe(errorMessage === null)
  if (errorMessage !== null) expect(errorMessage).toMatch(FRENCH_MESSAGE)
  else JSON.stringify(frameAt(openRun(etcd, run.scenario, log), entry.at))
}

/** A random link: intact, truncated, mistyped, or with mutated bytes and a recomputed checksum. */
function mutatedFragment(random: Stream): string {
  const scenario = sampleScenario(random) as unknown as Scenario
  const log = Array.from({ length: randomInt(random, 8) }, (_, i) => ({
    at: i * 100_000 + randomInt(random, 2_000),
    id: 'a',
    action: mutate(random, pick(random, ACTIONS), { json: true }) as TimedAction['action'],
  })).filter(({ action }) => typeof action?.type === 'string')
  const base = findScenario(scenario.id) as Scenario
  const fragment = encodeLink(
    {
      scenario: randomInt(random, 4) === 0 ? scenario : base,
      seed: randomInt(random, 2) === 0 ? scenario.seed : randomInt(random, 0xffff_ffff),
      settings: pick<object>(random, [
        {},
        { preVote: true },
        { electionTicks: 20 },
        { fsync: 1e10 },
        { nothing: 'x' },
      ]) as Record<string, unknown>,
      log: randomInt(random, 2) === 0 ? log : log.filter(({ action }) => etcd.validateAction(action) === null),
      at: randomInt(random, 5_000_000),
      ...(randomInt(random, 2) === 0 ? {} : { cue: randomInt(random, 5) }),
    },
    { whole: randomInt(random, 4) === 0, engine: pick(random, [1, 1, 1, 2, 2 ** 40]) },
  )
  switch (randomInt(random, 6)) {
    case 0:
      return fragment.slice(0, randomInt(random, fragment.length))
    case 1:
      return replaceAt(
        fragment,
        randomInt(random, fragment.length),
        pick(random, ['A', '-', '%', '\u0000', '😀', 'é', '', '<b>']),
      )
    case 2:
      return fragment
    default: {
      const bytes = [...(fromBase64url(fragment.slice(1)) as Uint8Array)].slice(0, -2)
      for (let n = randomInt(random, 4); n > 0; n--) {
        const at = randomInt(random, bytes.length)
        // Flip a bit, write a type code or a varint boundary, delete a byte, insert one, or repeat a range.
        const kind = randomInt(random, 5)
        if (kind === 0) bytes[at] ^= 1 << randomInt(random, 8)
        else if (kind === 1) bytes[at] = pick(random, [0, 1, 7, 9, 11, 127, 128, 255])
        else if (kind === 2) bytes.splice(at, 1)
        else if (kind === 3) bytes.splice(at, 0, randomInt(random, 256))
        else bytes.splice(at, 0, ...bytes.slice(at, at + randomInt(random, 30)))
      }
      const sum = checksum(bytes, bytes.length)
      return `2${toBase64url([...bytes, sum >> 8, sum & 255])}`
    }
  }
}

const replaceAt = (text: string, at: number, replacement: string) =>
  text.slice(0, at) + replacement + text.slice(at + 1)
