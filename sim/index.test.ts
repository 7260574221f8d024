import { expect, it } from 'vitest'
import {
  openRun,
  rejectScenario,
  scenarios,
  scenarioSchema,
  SimError,
  type EtcdAction,
  type EtcdView,
} from './index.ts'

it('returns the cues, frames and events of a built-in scenario', async () => {
  const run = await openRun('election')
  const cues = run.cues()
  expect(cues.length).toBeGreaterThan(1)
  expect(run.end()).toBeGreaterThan(cues.at(-1)!.ms)
  expect(run.frameAt(cues[1].ms).cue).toBe(1)
  const { events, hash, messages, violations } = run.report()
  expect(events.some(({ event }) => event === 'role-changed')).toBe(true)
  expect(messages).toBeGreaterThan(0)
  expect(violations).toEqual([])
  expect((await openRun('election')).report().hash).toBe(hash)
  expect(run.report(cues[1].ms).events.length).toBeLessThan(events.length)
})

it('returns a new run for an action and leaves the original unchanged', async () => {
  const run = await openRun('replication')
  const crashed = run.act(2_000, { type: 'crash', member: 'm1' })
  const statusOf = (simulation: typeof run) =>
    simulation.frameAt<EtcdView>(2_500).view.members.find(({ name }) => name === 'm1')
  expect(statusOf(crashed)).not.toEqual(statusOf(run))
  expect(() => crashed.act(2_400, { type: 'crash', member: 'm1' })).toThrow(/m1/)
})

it('names the invalid input in error messages', async () => {
  await expect(openRun('nowhere')).rejects.toThrow('« nowhere »')
  await expect(openRun({ ...scenarios[0], seed: -1 })).rejects.toThrow(/seed/)
  const run = await openRun('election')
  for (const ms of [Number.NaN, -1, Infinity]) expect(() => run.frameAt(ms)).toThrow('l’instant')
  expect(() => run.act(0, { type: 'dance' })).toThrow('action connue')
  for (const scenario of scenarios) expect(await rejectScenario(scenario)).toBeNull()
  expect(await rejectScenario({ ...scenarios[0], world: 'nowhere' })).toContain('nowhere')
  expect(await rejectScenario(null)).not.toBeNull()
  expect(scenarioSchema()).toHaveProperty('$schema')
})

it('names the nearest scenarios and actions, not all of them', async () => {
  await expect(openRun('replicaton')).rejects.toThrow('replication')
  const { message } = await openRun('zzz').catch(error => error)
  expect(scenarios.filter(({ id }) => message.split(/[\s,)]/).includes(id))).toHaveLength(5)
  const run = await openRun('election')
  expect(() => run.act(0, { type: 'crahs', member: 'm1' })).toThrow(/crahs.*crash/)
  expect(() => run.act(0, { type: 'crahs' })).toThrow(/crahs.*crash/)
})

it('runs a cluster without a story, with any seed', async () => {
  const members = ['m1', 'm2', 'm3'].map(name => ({ name, site: 'A' }))
  const description = { sites: [{ name: 'A' }], links: [], members, clients: [] }
  const leadersOf = ({ view }: { view: EtcdView }) =>
    view.members.filter(({ role, status }) => role === 'leader' && status === 'up').map(({ name }) => name)
  const firstLeaders = new Set()
  for (const seed of [0, 1, 2, 3, 4, 5, 6, 7, 8, 0xffff_ffff]) {
    const run = await openRun<EtcdView, EtcdAction>({ world: 'etcd', description }, { seed })
    const [member] = leadersOf(run.frameAt(5_000))
    firstLeaders.add(member)
    expect(leadersOf(run.act(5_000, { type: 'crash', member }).frameAt(10_000))).toHaveLength(1)
    expect(run.cues()).toHaveLength(1)
  }
  expect(firstLeaders.size).toBeGreaterThan(1)
})

it('gives every error a code', async () => {
  const run = await openRun('election')
  const { scenario } = run
  const crashUnknown = { type: 'crash', member: 'm9' }
  const failingRun = () => openRun({ ...scenario, story: [{ act: crashUnknown }, { cue: 'Fin.' }] })
  const cases: [string, () => unknown][] = [
    ['unknown-scenario', () => openRun('nowhere')],
    ['unknown-world', () => openRun({ ...scenario, world: 'nowhere' })],
    ['invalid-scenario', () => openRun({ ...scenario, story: [{}] })],
    ['invalid-scenario', () => openRun({ ...scenario, description: {} })],
    ['invalid-scenario', () => openRun(scenario, { seed: -1 })],
    ['invalid-time', () => run.frameAt(-1)],
    ['invalid-time', () => run.report(Number.NaN)],
    ['invalid-action', () => run.act(0, { type: 'dance' })],
    ['action-refused', () => run.act(0, crashUnknown)],
    ['run-stopped', async () => (await failingRun()).cues()],
    ['run-stopped', async () => (await failingRun()).end()],
    ['run-stopped', async () => (await failingRun()).frameAt(10)],
    ['run-stopped', async () => (await failingRun()).report(10)],
    ['run-stopped', async () => (await failingRun()).act(10, crashUnknown)],
  ]
  for (const [code, call] of cases) {
    const result = Promise.resolve().then(call)
    await expect(result, String(call)).rejects.toBeInstanceOf(SimError)
    await expect(result, String(call)).rejects.toMatchObject({ code })
  }
})

it('accepts the times that it returns, even when ms × 1000 is inexact', async () => {
  const { scenario } = await openRun('election')
  const run = await openRun({ ...scenario, story: [{ cue: 'Début.', plus: 1_001 }] })
  const [{ ms }] = run.cues()
  expect(Number.isInteger(ms * 1_000)).toBe(false)
  expect(run.frameAt(ms).cue).toBe(0)
  expect(run.act(ms, { type: 'crash', member: 'm1' }).report(ms).events.at(-1)).toMatchObject({ ms, event: 'stopped' })
})

it('validates a scenario without an id or a story, as it opens one', async () => {
  const { world, description } = (await openRun('election')).scenario
  expect(await rejectScenario({ world, description })).toBeNull()
  for (const invalid of [{}, [], { world }, { world, description, id: 3 }, { world, description, story: null }])
    expect(await rejectScenario(invalid)).not.toBeNull()
})

it.each([
  ['kafka', { topics: [{ 'name': 't', 'min.insync.replicas': 2 }] }, /minInsyncReplicas/],
  ['kafka', { settings: { 'replica.lag.time.max.ms': 30_000 } }, /replicaLagTimeMax.*µs/],
  ['elasticsearch', { indices: [{ name: 'i', number_of_replicas: 1 }] }, /\sreplicas/],
  ['etcd', { settings: { 'pre-vote': false } }, /preVote/],
  ['etcd', { sites: ['A'] }, /sites\.0.*doit être/],
])('says what to write in %s instead of %j', async (world, change, message) => {
  const { description } = scenarios.find(each => each.world === world)!
  const scenario = { world, description: { ...(description as object), ...change } }
  expect(await rejectScenario(scenario)).toMatch(message)
  await expect(openRun(scenario)).rejects.toMatchObject({
    code: 'invalid-scenario',
    message: expect.stringMatching(message),
  })
})
