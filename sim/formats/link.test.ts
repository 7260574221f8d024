/**
 * Tests share links, which pack a simulation run into a URL fragment: scenario, seed, settings, user actions and
 * playback position (`at` in µs, and `cue`, the index of a cue).
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { decodeLink } from '../../tests/support/links.ts'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { stating, type Fact } from '../../tests/support/stating.ts'
import type { EtcdDescription } from '../worlds/etcd/description.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { randomInt } from '../kernel/random.ts'
import { countForSuite } from '../../tests/support/amount.ts'
import { ACTIONS, mutationStream, pick } from '../../tests/support/mutate.ts'
import { checksum, fromBase64url, toBase64url } from './bytes.ts'
import { ENGINE_VERSION, LINK_LIMIT, LOG_LIMIT } from '../run/limits.ts'
import { encodeLink, playedScenario, type SharedRun } from './link.ts'
import { openRun, playStory, dryRunAction, forkRun, withAction, type TimedAction } from '../run/run.ts'
import { cuesOf, type Scenario } from '../run/scenario.ts'
import { openLink } from './share.ts'
import { runHash } from '../../tests/support/sim/run-hash.ts'

const scenarios = scenariosOfWorld('etcd')

fc.configureGlobal({ seed: 20_261_121 })

const findScenario = (id: string) => scenarios.find(s => s.id === id)
const decode = (fragment: string) => decodeLink(fragment, findScenario, etcd)
const election = scenarios.find(s => s.id === 'election')!
const baseRun: SharedRun = { scenario: election, seed: election.seed, settings: {}, log: [], at: 0 }
const withDecodedIds = (log: readonly TimedAction[]) => log.map((entry, i) => ({ ...entry, id: `lien-${i + 1}` }))
const logOf = (...actions: unknown[]) =>
  actions.map((action, i) => ({ at: 1_000_000 * (i + 1), id: `a${i}`, action: action as TimedAction['action'] }))

/** Builds a fragment with a valid checksum from arbitrary bytes. */
function withChecksum(bytes: readonly number[]): string {
  const sum = checksum(bytes, bytes.length)
  return `2${toBase64url([...bytes, sum >> 8, sum & 255])}`
}
/** Bytes of a fragment, without its checksum. */
const bytesOf = (fragment: string) => [...(fromBase64url(fragment.slice(1)) as Uint8Array)].slice(0, -2)

const actionArbitrary = fc.oneof(
  fc.constantFrom(...ACTIONS),
  // Arbitrary strings and numbers within the schemas.
  fc
    .record({
      type: fc.constant('ask'),
      client: fc.constantFrom('c1', 'nobody'),
      call: fc.record({
        kind: fc.constant('put'),
        key: fc.string({ unit: 'grapheme', minLength: 1, maxLength: 30 }),
        value: fc.string({ unit: 'grapheme', maxLength: 100 }),
        lease: fc.nat(),
      }),
    })
    .filter(a => etcd.validateAction(a) === null),
  fc.record({
    type: fc.constant('delay'),
    from: fc.constant('A'),
    to: fc.constant('B'),
    latency: fc.nat(3_600_000_000),
    loss: fc.double({ min: 0, max: 1, noNaN: true }),
  }),
  fc.record({
    type: fc.constant('restore'),
    member: fc.constant('m1'),
    backup: fc.nat(1_000),
    initialCluster: fc.array(fc.constantFrom('m1', '007', 'A-1', '12'), { minLength: 1, maxLength: 20 }),
  }),
)
const sharedRunArbitrary = fc
  .record({
    scenario: fc.constantFrom(...scenarios),
    seed: fc.option(fc.nat(0xffff_ffff)),
    settings: fc.constantFrom(
      {},
      { preVote: true },
      { heartbeatInterval: 50_000, electionTicks: 20 },
      { fsync: 0, fsyncJitter: 12_345, preVote: false },
    ),
    log: fc.array(
      fc.record({
        at: fc.oneof(
          fc.nat(60_000).map(ms => ms * 1_000),
          fc.nat(3_600_000_000),
        ),
        action: actionArbitrary,
      }),
      { maxLength: 30 },
    ),
    at: fc.nat(3_600_000_000),
    cue: fc.option(fc.nat(3), { nil: undefined }),
  })
  .map(({ seed, log: entries, cue, ...rest }): SharedRun => ({
    ...rest,
    seed: seed ?? rest.scenario.seed,
    ...(cue === undefined ? {} : { cue: cue % cuesOf(rest.scenario).length }),
    log: [...entries].sort((a, b) => a.at - b.at).map((entry, i) => ({ ...entry, id: `a${i}` })),
  }))

describe('a link', () => {
  it('round-trips scenario, seed, settings, log, instant and cue, and renumbers actions', () => {
    fc.assert(
      fc.property(sharedRunArbitrary, run => {
        expect(decode(encodeLink(run))).toEqual({
          ok: true,
          run: { ...run, log: withDecodedIds(run.log) },
          notice: null,
        })
      }),
      { numRuns: countForSuite(200, 1_000) },
    )
  })

  it('inlines a scenario that is not in the catalogue', () => {
    fc.assert(
      fc.property(sharedRunArbitrary, run => {
        const customRun = { ...run, scenario: { ...run.scenario, id: 'labo', title: 'Au labo' } }
        const fragment = encodeLink(customRun, { whole: true })
        expect(decode(fragment)).toEqual({
          ok: true,
          run: { ...customRun, log: withDecodedIds(customRun.log) },
          notice: null,
        })
        expect(encodeLink({ ...customRun, log: withDecodedIds(customRun.log) }, { whole: true })).toBe(fragment)
      }),
      { numRuns: 100 },
    )
  })

  it('is made of letters, digits, - and _', () => {
    fc.assert(
      fc.property(sharedRunArbitrary, run => {
        expect(encodeLink(run)).toMatch(/^2[A-Za-z0-9_-]+$/)
      }),
      { numRuns: 100 },
    )
  })

  it('replays to the same trace', () => {
    const [scenario] = scenarios.filter(s => s.id === 'replication')
    const run: SharedRun = {
      scenario,
      seed: 5,
      settings: { preVote: true },
      at: 3_000_000,
      log: [
        { at: 1_234_567, id: 'a', action: { type: 'crash', member: 'm1' } },
        { at: 2_500_000, id: 'b', action: { type: 'write', client: 'c1' } },
      ],
    }
    const decoded = decode(encodeLink(run))
    if (!decoded.ok) throw new Error(decoded.error)
    const [original, reopened] = [run, decoded.run].map(shared => openRun(etcd, playedScenario(shared), shared.log))
    expect(playStory(original)).toBe(playStory(reopened))
    expect(runHash(original)).toBe(runHash(reopened))
  })

  it('changes settings without losing those of the scenario', () => {
    const scenario = {
      ...election,
      description: { ...(election.description as object), settings: { fsync: 9, preVote: false } },
    }
    expect(playedScenario({ ...baseRun, scenario, seed: 3, settings: { preVote: true } })).toEqual({
      ...scenario,
      seed: 3,
      description: { ...scenario.description, settings: { fsync: 9, preVote: true } },
    })
  })

  it('loads its world when opened', async () => {
    expect(await openLink(encodeLink(baseRun), findScenario)).toEqual({ ok: true, run: baseRun, notice: null })
    expect(
      await openLink(
        encodeLink({ ...baseRun, scenario: { ...election, world: 'zoo' } }, { whole: true }),
        findScenario,
      ),
    ).toMatchObject({ ok: false, error: expect.stringContaining('Monde inconnu') })
    expect(await openLink('', findScenario)).toMatchObject({ ok: false })
  })
})

describe('link length for a catalogue scenario', () => {
  /** Twenty random actions that the world accepts in sequence. */
  function randomLog(scenario: Scenario, seed: number, timeStepMicros: number): TimedAction[] {
    const random = mutationStream(seed)
    const { members, sites, clients } = scenario.description as {
      members: { name: string }[]
      sites: { name: string }[]
      clients: { name: string }[]
    }
    const randomName = (list: { name: string }[]) => pick(random, list).name
    const member = () => randomName(members)
    const randomAction = (): TimedAction['action'] =>
      pick<() => TimedAction['action']>(random, [
        () => ({ type: pick(random, ['crash', 'restart', 'pause', 'resume', 'isolate', 'rejoin']), member: member() }),
        () => ({
          type: pick(random, ['cut', 'heal']),
          from: member(),
          to: member(),
          ...(randomInt(random, 2) ? { oneWay: true } : {}),
        }),
        () => ({
          type: pick(random, ['cut', 'heal']),
          from: 'A',
          to: 'B',
          ...(randomInt(random, 2) ? { oneWay: true } : {}),
        }),
        () => ({ type: pick(random, ['lose-site', 'restore-site']), site: randomName(sites) }),
        ...(clients.length === 0
          ? []
          : [1, 2, 3].map(() => () => ({
              type: 'write',
              client: randomName(clients),
              ...(randomInt(random, 3)
                ? { key: pick(random, ['x', 'y', 'clé']), value: String(randomInt(random, 8_000)) }
                : {}),
              ...(randomInt(random, 3) ? {} : { member: member() }),
            }))),
      ])()
    let entries: readonly TimedAction[] = []
    let at = 1_000_000
    let run = openRun(etcd, scenario)
    while (entries.length < 20) {
      at += Math.max(1, randomInt(random, 3_000_000 / timeStepMicros)) * timeStepMicros
      run = forkRun(run, entries)
      let entry = randomAction()
      while (dryRunAction(run, at, entry) !== null) entry = randomAction()
      entries = withAction(run, { at, id: `a${entries.length}`, action: entry })
    }
    return [...entries]
  }
  const linkLength = (scenario: Scenario, seed: number, timeStepMicros: number) => {
    const entries = randomLog(scenario, seed, timeStepMicros)
    const run: SharedRun = {
      scenario,
      seed: 4_000_000_000 + seed,
      settings: { preVote: true },
      log: entries,
      at: entries[19].at + 1_234_567,
      cue: 1,
    }
    const fragment = encodeLink(run)
    expect(decode(fragment)).toEqual({ ok: true, run: { ...run, log: withDecodedIds(entries) }, notice: null })
    return fragment.length
  }

  it.each(scenarios)('$id: at most 350 characters with 20 actions and a changed seed and settings', scenario => {
    for (let seed = 1; seed <= countForSuite(1, 3); seed++) {
      expect(linkLength(scenario, seed, 1_000), 'at whole ms').toBeLessThanOrEqual(350)
      expect(linkLength(scenario, seed, 1), 'at any µs').toBeLessThanOrEqual(350)
    }
  })

  // Ids and client names newer than the frozen codebook are spelled out in the link.
  it('is at most 350 characters with 20 fully specified writes at whole ms', () => {
    for (const scenario of scenarios) {
      const { clients, members } = scenario.description as EtcdDescription
      const [firstClient = 'c1', secondClient = 'c2'] = clients.map(c => c.name).reverse()
      const member = members.at(-1)!.name
      const entries = Array.from({ length: 20 }, (_, i) => ({
        at: 3_000_000 * (i + 1),
        id: `a${i}`,
        action: {
          type: 'write',
          client: i % 2 ? secondClient : firstClient,
          key: i % 2 ? 'x' : 'clé',
          value: String(7_000 + i),
          member,
        },
      }))
      const run: SharedRun = {
        scenario,
        seed: 4_000_000_001,
        settings: { preVote: true },
        log: entries,
        at: 61_234_000,
        cue: 1,
      }
      expect(encodeLink(run).length, scenario.id).toBeLessThanOrEqual(350)
    }
  })

  it('is at most 50 characters at the first cue', () => {
    for (const scenario of scenarios)
      expect(encodeLink({ ...baseRun, scenario, seed: scenario.seed, cue: 0 }).length).toBeLessThanOrEqual(50)
  })
})

describe('an invalid link gives an error message', () => {
  const errorOf = (fragment: string) => {
    const decoded = decode(fragment)
    return decoded.ok ? null : decoded.error
  }
  const crashAndRestart = logOf({ type: 'crash', member: 'm1' }, { type: 'restart', member: 'm1' })
  const validFragment = encodeLink({ ...baseRun, at: 5_000_000, log: crashAndRestart })

  it('when empty, too long, in an unknown format or not base64url', () => {
    expect(errorOf('')).toEqual(stating('vide'))
    expect(errorOf(`1${'A'.repeat(LINK_LIMIT)}`)).toEqual(stating('dépasse', LINK_LIMIT))
    expect(errorOf(`3${validFragment.slice(1)}`)).toEqual(stating('format', '3', '1', '2'))
    expect(errorOf(`<script>${validFragment}`)).toEqual(stating('format', 'inconnu', '1', '2'))
    expect(errorOf(`${validFragment.slice(0, -2)}=+`)).toEqual(stating('abîmé'))
    expect(errorOf(undefined as never)).toEqual(stating('vide'))
  })

  it('when truncated or with one character changed', () => {
    for (let i = 1; i < validFragment.length; i++) {
      expect(errorOf(validFragment.slice(0, i))).toEqual(stating('abîmé'))
      expect(
        errorOf(`${validFragment.slice(0, i)}${validFragment[i] === 'A' ? 'B' : 'A'}${validFragment.slice(i + 1)}`),
        `character ${i}`,
      ).toEqual(stating('abîmé'))
    }
  })

  it('for an unknown or malformed scenario id', () => {
    expect(errorOf(encodeLink({ ...baseRun, scenario: { ...election, id: 'perdu' } }))).toEqual(
      stating('inconnu', 'perdu'),
    )
    expect(errorOf(encodeLink({ ...baseRun, scenario: { ...election, id: '' } }))).toEqual(stating('vide'))
    expect(errorOf(encodeLink({ ...baseRun, scenario: { ...election, id: 'per\ndu' } }))).toEqual(stating('invisible'))
  })

  it.each<[facts: Fact[], change: Partial<SharedRun>]>([
    [['seed', 'dépasse', 4_294_967_295], { seed: 2 ** 32 }],
    [['instant', 'dépasse', 'semaine'], { at: 604_800_000_001 }],
    [['repère', 4], { cue: 4 }],
    [['settings.fsync', 'dépasse', 'heure'], { settings: { fsync: 1e12 } }],
    [['settings.quorum', 'champ connu'], { settings: { quorum: 1 } }],
    [['fsync', 'réglage'], { settings: { fsync: [1] } }],
    [['settings', 'élection', 'plus de', 50], { settings: { heartbeatInterval: 10_000_000 } }],
    [
      ['log.0.at', 'dépasse', 'semaine'],
      { log: [{ at: 604_800_000_001, id: 'a', action: { type: 'crash', member: 'm1' } }] },
    ],
    [[2, 'member', 'manque'], { log: logOf({ type: 'crash', member: 'm1' }, { type: 'crash' }) }],
    [[1, 'type', 'reboot', 'action connue', '…'], { log: logOf({ type: 'reboot', member: 'm1' }) }],
    [
      ['log.0.action.__proto__', 'champ connu'],
      { log: logOf(JSON.parse('{"type":"crash","member":"m1","__proto__":{"x":1}}')) },
    ],
  ])('for an invalid value: %j', (facts, change) => {
    expect(decode(encodeLink({ ...baseRun, ...change }))).toEqual({
      ok: false,
      error: stating(...facts),
      scenario: election,
    })
  })

  it('with too long a log', () => {
    const full = Array.from({ length: LOG_LIMIT }, (_, i) => ({
      at: i * 1_000,
      id: `a${i}`,
      action: { type: 'crash', member: 'm1' },
    }))
    expect(decode(encodeLink({ ...baseRun, log: full })).ok).toBe(true)
    expect(errorOf(encodeLink({ ...baseRun, log: [...full, full[0]].sort((a, b) => a.at - b.at) }))).toEqual(
      stating('plus de', 2000),
    )
  })

  it('preceded by the notice that any link from another engine version gets', () => {
    const noticeFacts = ['version', 99, ENGINE_VERSION]
    expect(decode(encodeLink(baseRun, { engine: 99 }))).toEqual({
      ok: true,
      run: baseRun,
      notice: stating(...noticeFacts),
    })
    expect(errorOf(encodeLink({ ...baseRun, cue: 99 }, { engine: 99 }))).toEqual(stating(...noticeFacts, 'repère', 99))
  })

  it('with extra or missing bytes despite a valid checksum', () => {
    const bytes = bytesOf(validFragment)
    expect(errorOf(withChecksum(bytes))).toBeNull()
    expect(errorOf(withChecksum([...bytes, 0]))).toBe('Ce lien est illisible.')
    for (let i = 0; i < bytes.length; i++)
      expect(errorOf(withChecksum(bytes.slice(0, i))), `${i} bytes`).toMatch(/illisible/)
  })
})
