/**
 * Tests the fuzzer on each world, and on mutants: versions with one rule broken on purpose, for which it must report a
 * violated invariant (`finding`). A fuzz case is generated from a seed and a number of seconds.
 */
import { spawnSync } from 'node:child_process'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { sampleForSuite } from '../../tests/support/amount.ts'
import { mutants } from '../../tests/support/sim/etcd/mutants.ts'
import { worldNames } from '../run/worlds.ts'

const { rule, replace: createOverrides } = mutants.find(
  candidate => candidate.caughtBy === 'leader-append-only',
) as (typeof mutants)[number]

afterEach(() => {
  vi.doUnmock('../raft/node.ts')
  vi.resetModules()
})

it(`shrinks a failing case to fewer actions that violate the same property (${rule})`, async () => {
  vi.resetModules()
  vi.doMock('../raft/node.ts', async original => {
    const actual = await original<object>()
    return { ...actual, ...createOverrides(actual) }
  })
  const { loadFuzzer, shrinkFuzzCase } = await import('./fuzz.ts')
  const fuzzCase = (await loadFuzzer('etcd'))(3, 5)
  const { finding } = fuzzCase.play(fuzzCase.actions)
  if (finding === null) throw new Error('the mutant was not detected')
  const actions = shrinkFuzzCase(fuzzCase, finding)
  expect(actions.length).toBeLessThan(fuzzCase.actions.filter(({ at }) => at <= finding.atMs * 1_000).length / 2)
  expect(fuzzCase.actions).toEqual(expect.arrayContaining([...actions]))
  expect(fuzzCase.play(actions).finding?.property).toBe(finding.property)
})

it.each(worldNames)('generates a passing fuzz case for %s', async world => {
  const { loadFuzzer } = await import('./fuzz.ts')
  const fuzzCase = (await loadFuzzer(world))(3, 30)
  expect(fuzzCase.actions.length).toBeGreaterThan(0)
  expect(fuzzCase.play(fuzzCase.actions)).toEqual({ finding: null, undecided: false })
})

it.each([
  ['elasticsearch', '../worlds/elasticsearch/quorum.ts', { canJoin: () => true }, 'one-master-per-term'],
  ['kafka', '../worlds/kafka/isr.ts', { laggingFollowers: () => [] }, 'isr-caught-up'],
  ['noquorum', '../worlds/noquorum/member.ts', { receive: () => {} }, 'calm/one-primary'],
] as const)('finds and shrinks a failure in a mutant of %s', async (world, module, overrides, property) => {
  vi.resetModules()
  vi.doMock(module, async original => ({ ...(await original<object>()), ...overrides }))
  const { loadFuzzer, shrinkFuzzCase } = await import('./fuzz.ts')
  const generate = await loadFuzzer(world)
  const fuzzCase = Array.from({ length: 250 }, (_, i) => generate(i + 1, 30)).find(
    candidate => candidate.play(candidate.actions).finding?.property === property,
  )!
  const { finding } = fuzzCase.play(fuzzCase.actions)
  expect(finding!.atMs).toBeGreaterThan(0)
  const actions = shrinkFuzzCase(fuzzCase, finding!)
  expect(actions.length).toBeLessThan(fuzzCase.actions.length)
  expect(fuzzCase.play(actions).finding?.property).toBe(property)
  vi.doUnmock(module)
})

describe('the fuzz command', () => {
  const root = new URL('../..', import.meta.url)
  /** Runs the CLI. `mutation` replaces the source text `search` with `replacement` in one module. */
  function runCli(
    args: string,
    mutation?: { readonly module: string; readonly search: string; readonly replacement: string },
  ) {
    const hook =
      mutation &&
      `import { registerHooks } from 'node:module'
      registerHooks({ load(url, context, next) {
        const loaded = next(url, context)
        if (!url.endsWith(${JSON.stringify(mutation.module)})) return loaded
        const source = String(loaded.source)
        if (!source.includes(${JSON.stringify(mutation.search)})) throw new Error('no such rule')
        return { ...loaded, source: source.replace(${JSON.stringify(mutation.search)}, ${JSON.stringify(mutation.replacement)}) }
      } })`
    const { stdout, stderr, status } = spawnSync(
      process.execPath,
      [
        ...(hook === undefined ? [] : ['--import', `data:text/javascript,${encodeURIComponent(hook)}`]),
        'sim/cli.ts',
        ...args.split(' '),
      ],
      { cwd: root, encoding: 'utf8' },
    )
    return { stdout, stderr, status }
  }

  it.each(sampleForSuite(worldNames, 3))('fuzzes %s and prints JSON', world => {
    expect(runCli(`fuzz --world ${world} --seeds 1..3 --seconds 10 --json`)).toEqual({
      stdout: '{"seeds":3,"virtualSeconds":30,"violations":[]}\n',
      stderr: '',
      status: 0,
    })
  })

  it('defaults to etcd', () => {
    expect(runCli('fuzz --seeds 1..2 --seconds 5')).toEqual({
      stdout: '2 seeds, 10 virtual seconds, 0 violations\n',
      stderr: '',
      status: 0,
    })
  })

  it('exits with 2 for an unknown world', () => {
    expect(runCli('fuzz --world zeus --seeds 1..2 --seconds 5')).toMatchObject({ stdout: '', status: 2 })
  })

  const ignoreLaggingFollowers = {
    module: '/sim/worlds/kafka/isr.ts',
    search: 'isr.includes(f.broker) && f.logEndOffset !== end',
    replacement: 'false',
  }

  it('exits with 1 on a violation and prints a command that reproduces it', () => {
    const { stdout, status } = runCli('fuzz --world kafka --seeds 4..5 --seconds 25 --json', ignoreLaggingFollowers)
    expect(status).toBe(1)
    const { violations } = JSON.parse(stdout) as {
      violations: { seed: number; atMs: number; property: string; replay: string }[]
    }
    expect(violations.map(v => Object.keys(v))).toEqual(violations.map(() => ['seed', 'atMs', 'property', 'replay']))
    expect(violations[0]).toMatchObject({
      seed: 4,
      property: 'isr-caught-up',
      replay: 'npm run --silent sim -- fuzz --world kafka --seeds 4..4 --seconds 25',
    })
    const replayResult = runCli(`${violations[0].replay.split(' -- ')[1]} --json`, ignoreLaggingFollowers)
    expect(JSON.parse(replayResult.stdout)).toEqual({ seeds: 1, virtualSeconds: 25, violations: [violations[0]] })
  })
})
