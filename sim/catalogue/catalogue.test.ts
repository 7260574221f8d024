/**
 * Validates every built-in scenario and compares its event trace with `golden.json` (etcd) or `golden-<world>.json`. A
 * scenario runs a `story` on a simulated system (`world`): a list of actions and cues, which are captioned pauses.
 *
 * After an intended change, regenerate these files and review the diff:
 * `UPDATE_GOLDEN=1 npx vitest run --project unit sim/catalogue`
 */
import { readFile, writeFile } from 'node:fs/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { runChecked, createMonitor } from '../check/properties.ts'
import { createEngine } from '../kernel/world.ts'
import { loadWorldWithInvariants } from '../commands/tooling.ts'
import { rowOf } from '../run/rows.ts'
import type { Run } from '../run/run.ts'
import { openRun, playStory, runHash } from '../run/run.ts'
import { cuesOf, validateScenario } from '../run/scenario.ts'
import type { Scenario } from '../run/scenario.ts'
import { scenarios } from './index.ts'

interface GoldenTrace {
  readonly hash: string
  /** Number of message-sent events. */
  readonly messages: number
  readonly virtualMs: number
  /** Cue times, µs. */
  readonly cues: readonly number[]
}

/** The ids of each world's scenarios, in the talk's order. */
const TALK_ORDER: Readonly<Record<string, readonly string[]>> = {
  'etcd': [
    'write-path',
    'election',
    'replication',
    'two-reads',
    'member-replaced',
    'member-added',
    'member-second',
    'member-learner',
    'member-removed',
    'two-one-refused',
    'bootstrap',
    'wrong-token',
    'follower-lost',
    'leader-lost',
    'lease-extended',
    'uncommitted-lost',
    'uncommitted-kept',
    'uncommitted-mute',
    'majority-lost',
    'two-sites-cut',
    'two-two-cut',
    'one-majority',
    'split-brain',
    'asymmetric-cut',
    'flapping-link',
    'slow-disk',
    'vm-snapshot',
    'snapshots-mixed',
    'recovery',
    'recovery-openshift',
    'recovery-kubeadm',
    'add-first',
    'forced-early',
    'forced-loss',
    'revision-back',
    'revision-bumped',
    'three-zones',
    'two-two-one',
    'shop-write',
    'shop-reads',
    'shop-latency',
    'shop-member-replaced',
    'shop-two-one',
    'shop-bootstrap',
    'shop-follower-lost',
    'shop-leader-lost',
    'shop-write-lost',
    'shop-quorum-lost',
    'shop-partition',
    'shop-one-quorum',
    'shop-vm-snapshot',
    'shop-force-new-cluster',
    'shop-restore',
    'shop-regrow',
    'shop-learner',
  ],
  'platform': [
    'cold-open',
    'active-passive-backup',
    'active-passive-mirror',
    'active-active',
    'mono-cp-lost',
    'mono-cp-local',
    'mono-cp-replicated',
    'mono-cp-stretched',
    'three-zero',
    'site-loss',
    'spread-trap',
    'spread-honor',
    'spread-anyway',
    'third-zone',
    'active-passive-backup-copy',
    'active-passive-mirror-copy',
    'active-active-balanced',
  ],
  'platform-etcd': [
    'leader-machine-lost',
    'replica-among-members',
    'three-zero-raft',
    'site-loss-raft',
    'topology-trap',
    'topology-honor',
    'two-one-failover',
    'each-zone-lost',
    'topology-third-zone',
    'third-zone-raft',
    'two-two-witness',
  ],
  'noquorum': ['split-brain-no-quorum', 'shop-split-brain'],
  'kafka': [
    'kafka-two-two',
    'kafka-min-three-saturated',
    'kafka-min-three',
    'kafka-two-one',
    'kafka-three-sites',
    'kafka-defaults',
    'kafka-controllers-lost',
    'kafka-mirror',
  ],
  'elasticsearch': [
    'es-no-tiebreaker',
    'es-tiebreaker',
    'es-collision',
    'es-crowded',
    'es-two-one',
    'es-two-two-b',
    'es-two-two-a',
    'es-all-at-once',
    'es-one-by-one',
    'es-minimum-master-nodes',
  ],
  'fleet': ['two-clusters', 'stretched-lost', 'edge-probe', 'edge-fencing', 'edge-arbiter'],
}

const worlds = [...new Set(scenarios.map(s => s.world))]
const scenariosOf = (world: string) => scenarios.filter(s => s.world === world)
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

describe('the catalogue', () => {
  it('has unique, URL-safe ids', () => {
    const ids = scenarios.map(s => s.id)
    expect(new Set(ids).size).toBe(ids.length)
    for (const id of ids) expect(id).toMatch(/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/)
  })

  it('lists scenarios in the order of the talk', () => {
    expect(Object.fromEntries(worlds.map(world => [world, scenariosOf(world).map(s => s.id)]))).toEqual(TALK_ORDER)
  })

  it('survives a JSON round trip', () => {
    expect(JSON.parse(JSON.stringify(scenarios))).toEqual(scenarios)
  })
})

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

  it('has a French sentence of at most two lines for every cue', () => {
    for (const caption of cuesOf(scenario)) {
      expect(caption.trim()).toBe(caption)
      expect(caption.length).toBeGreaterThan(10)
      expect(caption.length).toBeLessThanOrEqual(140)
      expect(caption).toMatch(/[.!?]$/)
    }
  })

  it('never acts at the same time as the preceding cue, so that the cue shows the state before the action', () => {
    scenario.story.forEach((step, i) => {
      const previousStep = scenario.story[i - 1]
      if ('act' in step && previousStep !== undefined && 'cue' in previousStep) {
        expect(step.event !== undefined || (step.plus ?? 0) > 0, `step ${i + 1}`).toBe(true)
      }
    })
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
  const worldScenarios = scenariosOf(world)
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
