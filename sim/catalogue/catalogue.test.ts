/**
 * Plays every frozen scenario and compares its event trace with `golden.json` (etcd) or `golden-<world>.json`. Editing
 * `scenarios/` changes nothing here.
 *
 * After an intended change of the simulator, regenerate these files and review the diff:
 * `UPDATE_GOLDEN=1 npm run test:unit -- sim/catalogue`
 */
import { readFile, writeFile } from 'node:fs/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { runChecked, createMonitor } from '../check/properties.ts'
import { createEngine } from '../kernel/world.ts'
import { loadWorldWithInvariants } from '../commands/tooling.ts'
import { rowOf } from '../run/rows.ts'
import { openRun, playStory, type Run } from '../run/run.ts'
import { cuesOf, validateScenario, type Scenario } from '../run/scenario.ts'
import { scenarios, scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { runHash } from '../../tests/support/sim/run-hash.ts'

interface GoldenTrace {
  readonly hash: string
  /** Number of message-sent events. */
  readonly messages: number
  readonly virtualMs: number
  /** Cue times, µs. */
  readonly cues: readonly number[]
}

const worlds = [...new Set(scenarios.map(s => s.world))]
const goldenFileOf = (world: string) =>
  new URL(world === 'etcd' ? 'golden.json' : `golden-${world}.json`, import.meta.url)

async function play(scenario: Scenario) {
  const run = openRun(await loadWorldWithInvariants(scenario.world), scenario)
  return { run, end: playStory(run) }
}

async function computeGolden(scenario: Scenario): Promise<GoldenTrace> {
  const { run, end } = await play(scenario)
  return { hash: runHash(run), messages: countSentMessages(run), virtualMs: end / 1_000, cues: run.cues.map(c => c.at) }
}

function countSentMessages(run: Run): number {
  const {
    world,
    recorder: {
      kernel: { trace },
    },
  } = run
  // `world.messageSentEvent` names the event of a sent message. An event's code is its index in `eventTypes`.
  const code = world.eventTypes.findIndex(({ name }) => name === world.messageSentEvent)
  if (code < 0)
    throw new Error(`World ${world.id}: \`messageSentEvent\` must name the event that records a sent message.`)
  let count = 0
  for (let position = 0; position < trace.count; position++) if (rowOf(run, position).code === code) count++
  return count
}

describe.each(scenarios)('$id', scenario => {
  it('passes validation', async () => {
    expect(validateScenario(scenario)).toBeNull()
    expect((await loadWorldWithInvariants(scenario.world)).validateDescription(scenario.description)).toBeNull()
  })

  it('resolves every cue, each later than the one before', async () => {
    const { run, end } = await play(scenario)
    expect(run.cues.map(c => c.caption)).toEqual(cuesOf(scenario))
    const cueTimes = run.cues.map(c => c.at)
    expect(cueTimes.every((at, i) => i === 0 || at > cueTimes[i - 1])).toBe(true)
    expect(cueTimes.at(-1)).toBeLessThan(end)
  })

  it('breaks none of the world’s invariants', async () => {
    const { run, end } = await play(scenario)
    const engine = createEngine(run.world, scenario.description, { seed: scenario.seed })
    const monitor = createMonitor(run.world)
    for (const { at, action } of run.actions) {
      expect(runChecked(engine, at, monitor).violations).toEqual([])
      run.world.act(engine.state, engine.kernel, action)
    }
    expect(runChecked(engine, end, monitor).violations).toEqual([])
  })
})

describe.each(worlds)('the golden traces of %s', world => {
  const worldScenarios = scenariosOfWorld(world)
  const readGolden = async () => JSON.parse(await readFile(goldenFileOf(world), 'utf8')) as Record<string, GoldenTrace>

  beforeAll(async () => {
    if (process.env.UPDATE_GOLDEN !== '1') return
    const goldenById: Record<string, GoldenTrace> = {}
    for (const scenario of worldScenarios) goldenById[scenario.id] = await computeGolden(scenario)
    await writeFile(goldenFileOf(world), `${JSON.stringify(goldenById, null, 2)}\n`)
  })

  it('list exactly the scenarios of that world', async () => {
    expect(Object.keys(await readGolden())).toEqual(worldScenarios.map(s => s.id))
  })

  it.each(worldScenarios)('match the trace of $id', async scenario => {
    expect(await computeGolden(scenario)).toEqual((await readGolden())[scenario.id])
  })
})
