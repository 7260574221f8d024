/**
 * Tests the export and import of a simulation run as JSON. An import replays the scenario's steps and the user's
 * actions up to `at` µs, then compares the hash of the events with the one in the file.
 */
import { describe, expect, it, vi } from 'vitest'
import { stating } from '../../tests/support/stating.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { hashOf, checkpointOf } from '../kernel/trace.ts'
import { createEngine, runUntil } from '../kernel/world.ts'
import { ENGINE_VERSION } from '../run/limits.ts'
import type { SharedRun } from './link.ts'
import { cueInstant, playStory, recordTo } from '../run/run.ts'
import {
  eventsOf,
  hashAt,
  openShared,
  readTrace,
  TRACE_FORMAT,
  verifyTrace,
  writeTrace,
  type TraceReadResult,
  type TraceFile,
} from './trace-file.ts'

const findScenario = (id: string) => scenarios.find(s => s.id === id)
const election = scenarios.find(s => s.id === 'election')!
const withCrash: SharedRun = {
  scenario: election,
  seed: election.seed,
  settings: {},
  at: 6_000_000,
  log: [{ at: 3_000_000, id: 'a1', action: { type: 'crash', member: 'm1' } }],
}
const storyOnly: SharedRun = { scenario: election, seed: election.seed, settings: {}, log: [], at: 2_000_000, cue: 1 }

const exportTrace = (run: SharedRun) => writeTrace(run, openShared(run, etcd))
/** A trace file with some fields overridden. */
const editedTrace = (fields: object, run = withCrash) =>
  JSON.stringify({ ...(JSON.parse(exportTrace(run)) as TraceFile), ...fields })
async function importTrace(file: string): Promise<Extract<TraceReadResult, { ok: true }>> {
  const trace = await readTrace(file, findScenario)
  if (!trace.ok) throw new Error(trace.error)
  return trace
}
const replayWarning = (trace: Extract<TraceReadResult, { ok: true }>) => verifyTrace(trace, openShared(trace.run, etcd))

describe('a trace file', () => {
  it.each([
    ['a story', storyOnly],
    ['a run with a user action', withCrash],
  ])('round-trips %s and replays to the same hash', async (_, run) => {
    const trace = await importTrace(exportTrace(run))
    expect(trace.run).toEqual(run)
    expect(trace.notice).toBeNull()
    expect(replayWarning(trace)).toBeNull()
  })

  it('opens when its scenario is not in the catalogue', async () => {
    const customRun = { ...storyOnly, scenario: { ...election, id: 'mine', title: 'Le mien' } }
    const trace = await importTrace(exportTrace(customRun))
    expect(trace).toMatchObject({ run: customRun, notice: null })
    expect(replayWarning(trace)).toBeNull()
  })

  it('keeps a changed seed and changed settings', async () => {
    const run: SharedRun = { ...withCrash, seed: 99, settings: { preVote: true }, at: 1_500_000, log: [] }
    const trace = await importTrace(exportTrace(run))
    expect(trace.run).toEqual(run)
    expect(replayWarning(trace)).toBeNull()
    expect(trace.hash).not.toBe(JSON.parse(exportTrace({ ...run, seed: 98 })).hash)
  })

  it('lists every event up to its instant by name, one per line', () => {
    const text = exportTrace(storyOnly)
    const { events } = JSON.parse(text) as TraceFile
    expect(events!.length).toBeGreaterThan(10)
    expect(events!.every(event => Number(event.ms) * 1_000 <= storyOnly.at)).toBe(true)
    expect(events!.some(event => event.event === 'message-sent')).toBe(true)
    expect(text.split('\n').filter(line => line.startsWith('    {"ms":'))).toHaveLength(events!.length)
  })
})

it('the hash at an instant ignores events recorded after it', () => {
  const engine = createEngine(etcd, election.description, { seed: election.seed })
  const at = cueInstant(openShared(storyOnly, etcd), 0)
  runUntil(engine, at)
  const expected = hashOf(checkpointOf(engine.kernel.trace))
  const fresh = openShared(storyOnly, etcd)
  expect(hashAt(fresh, at)).toBe(expected)
  const longerRun = openShared(storyOnly, etcd)
  recordTo(longerRun, playStory(longerRun) + 5_000_000)
  expect(hashAt(longerRun, at)).toBe(expected)
  expect(eventsOf(longerRun, at)).toEqual(eventsOf(fresh, at))
})

describe('an edited trace file', () => {
  it.each([
    ['its hash', { hash: 'ffffffffffffffff' }],
    ['its seed', { seed: 7 }],
    ['an action', { log: [{ at: 3_000_000, id: 'a1', action: { type: 'crash', member: 'm2' } }] }],
    ['its instant', { at: 5_000_000 }],
  ])('is detected on replay: %s', async (_, fields) => {
    expect(replayWarning(await importTrace(editedTrace(fields)))).toMatch(
      /ne donne pas les mêmes événements : le fichier a été modifié/,
    )
  })

  it('passes if only its event list changed', async () => {
    expect(replayWarning(await importTrace(editedTrace({ events: [{ event: 'anything' }] })))).toBeNull()
  })

  it('gives a notice for another engine version', async () => {
    const trace = await importTrace(editedTrace({ engine: ENGINE_VERSION + 1, hash: '0' }))
    expect(trace.notice).toEqual(stating('version', ENGINE_VERSION + 1, ENGINE_VERSION))
    expect(replayWarning(trace)).toEqual(stating(trace.notice!, 'pas les mêmes'))
  })

  it('reports a story step that never occurs', async () => {
    const stuckScenario = {
      ...election,
      id: 'never',
      story: [{ event: 'role-changed', where: { member: 'm1' }, nth: 900, cue: 'Jamais.' }],
    }
    const valid = JSON.parse(exportTrace(storyOnly)) as TraceFile
    const trace = await readTrace(
      JSON.stringify({ ...valid, scenario: stuckScenario, cue: 0, at: 70_000_000 }),
      findScenario,
    )
    expect(trace.ok ? replayWarning(trace) : trace.error).toMatch(
      /^Scénario «.never.», étape 1.: .*ne survient pas en 60.s/,
    )
  })
})

describe('an invalid trace file', () => {
  const valid = {
    format: TRACE_FORMAT,
    engine: 1,
    scenario: 'election',
    seed: 1,
    settings: {},
    log: [],
    at: 0,
    hash: 'x',
  }
  it.each([
    ['', 'ce n’est pas du JSON'],
    ['<svg onload=alert(1)>', 'ce n’est pas du JSON'],
    ['null', 'son « format » n’est pas'],
    ['[]', 'son « format » n’est pas'],
    ['{"format":"deux-sites-trois-voix/trace/3"}', 'son « format » n’est pas'],
    [JSON.stringify({ ...valid, scenario: 'nowhere' }), 'son scénario, « nowhere », est inconnu'],
    [JSON.stringify({ ...valid, scenario: { id: 'x' } }), 'son scénario'],
    [JSON.stringify({ ...valid, scenario: 3 }), 'nom d’un scénario'],
    [JSON.stringify({ ...valid, seed: -1 }), '« seed » ne peut pas être négatif'],
    [JSON.stringify({ ...valid, seed: undefined }), '« seed » manque'],
    [JSON.stringify({ ...valid, at: 1.5 }), 'l’instant'],
    [JSON.stringify({ ...valid, at: 1e12 }), 'l’instant'],
    [JSON.stringify({ ...valid, cue: 99 }), 'pas de repère 99'],
    [JSON.stringify({ ...valid, log: 'crash' }), '« log » doit être une liste d’actions'],
    [JSON.stringify({ ...valid, log: [{ at: 0, id: 'a', action: { type: 'explode' } }] }), 'l’action 1 du journal'],
    [JSON.stringify({ ...valid, log: Array.from({ length: 2_001 }, () => 0) }), 'compte plus de 2000 actions'],
    [JSON.stringify({ ...valid, settings: { electionTicks: 'many' } }), 'electionTicks'],
    [JSON.stringify({ ...valid, settings: [] }), 'settings'],
    [JSON.stringify({ ...valid, more: 1 }), '« more » n’est pas un champ connu'],
    [`{"format":"${TRACE_FORMAT}","__proto__":{"x":1}}`, 'n’est pas un champ connu'],
    ['x'.repeat(20_000_001), 'millions de caractères'],
  ])('is rejected with the cause: %.60s', async (file, reason) => {
    const trace = await readTrace(file, findScenario)
    expect(trace.ok).toBe(false)
    if (!trace.ok) {
      expect(trace.error).toContain(reason)
      expect(trace.error).toMatch(/^[^:]+ trace [^:]+: .+\.$/)
    }
  })

  it('is rejected before parsing if too deep or too large', async () => {
    const parse = vi.spyOn(JSON, 'parse')
    const files = ['['.repeat(2_000_000), `{"format":"${TRACE_FORMAT}","events":[${'0,'.repeat(2_000_000)}0]}`]
    const results = await Promise.all(files.map(file => readTrace(file, findScenario)))
    expect(parse).not.toHaveBeenCalled()
    parse.mockRestore()
    expect(results).toEqual(
      [stating('imbriqué', 16), stating(1_400_000, 'valeurs')].map(error => ({ ok: false, error })),
    )
  })

  it('is rejected for an unknown world', async () => {
    const trace = await readTrace(JSON.stringify({ ...valid, scenario: { ...election, world: 'mars' } }), findScenario)
    expect(trace).toMatchObject({ ok: false, error: expect.stringContaining('Monde inconnu : « mars »') as string })
  })

  it('never throws when truncated or corrupted', async () => {
    const file = exportTrace(withCrash)
    let rejectedCount = 0
    for (let i = 0; i < 300; i++) {
      const at = (i * 7_919) % Math.min(file.length, 4_000)
      const corrupted =
        i % 3 === 0 ? file.slice(0, at) : file.slice(0, at) + (i % 3 === 1 ? '"' : '9') + file.slice(at + 1)
      const trace = await readTrace(corrupted, findScenario)
      if (trace.ok) expect(typeof (replayWarning(trace) ?? '')).toBe('string')
      else rejectedCount++
    }
    expect(rejectedCount).toBeGreaterThan(100)
  })
})
