/**
 * Test projects (see docs/testing.md). They do not use Slidev's Vite configuration, which needs a whole deck.
 *
 * `unit` and `mutants` run in Node, `dom` mounts components in happy-dom, `e2e` opens the fixture deck in a browser,
 * `talk` opens the real talk, `editorial` checks its wording and layout, and `published` opens the site that Pages
 * deploys. `maxWorkers` is set because Vitest would leave one core idle.
 */
import process from 'node:process'
import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { compileDrawings } from './scripts/deck/drawings/plugin.ts'
import { TEST_TIMEOUT_MS, TIMEOUT_MS } from './tests/support/deadline.ts'
import { frozenScenarios } from './tests/support/frozen-scenarios-plugin.ts'
import { withoutSlidev } from './tests/support/slidev-alias.ts'
import { filesForSuite } from './tests/tools/slow-tests.ts'

const SUITE = process.env.DECK_TESTS
const IS_LONG = SUITE === 'long'

const LONG = IS_LONG ? [] : ['**/*.long.test.ts']

const PUBLISHED = 'tests/editorial/published.test.ts'

const SHARED = {
  environment: 'node',
  testTimeout: TEST_TIMEOUT_MS,
  hookTimeout: TEST_TIMEOUT_MS,
  expect: { poll: { timeout: TIMEOUT_MS } },
  maxWorkers: '100%',
  // Starting a process takes longer than most test files. `dom-setup.ts` resets what components keep between them.
  isolate: false,
}

/** Vitest turns each use of an import into a getter call, which slows the simulator. Node loads these files itself. */
const NATIVE_SIMULATOR = {
  server: {
    deps: {
      external: [
        /(?<!\/support)\/sim\/(?:kernel|raft|topology|check|run|worlds|study|formats|audit)\/(?!.*test).*\.ts$/,
        /\/support\/sim\/(?:check|study)\/(?!.*test).*\.ts$/,
      ],
    },
  },
}

/** Where nothing is mocked or frozen, Node loads the catalogue and the build's modules too, and only once. */
const NATIVE_BUILD = { server: { deps: { external: [/\/(?:sim|scripts|core)\/(?!.*test).*\.ts$/] } } }

/** These slow tests of the checkers replace modules of the simulator, so Vitest must load it. Long suite only. */
const MUTANTS = [
  'sim/**/mutants.test.ts',
  'sim/commands/fuzz.test.ts',
  'sim/worlds/etcd/verification/invariants.test.ts',
  'sim/worlds/noquorum/fuzz.test.ts',
]

const BROWSER_TESTS = {
  ...SHARED,
  ...NATIVE_SIMULATOR,
  // Runs after the unit tests, so that browsers do not compete with them for CPU.
  sequence: { groupOrder: 1 },
  // Browser tests spend about half of their time waiting for animations.
  maxWorkers: '150%',
}

/** The slowest browser tests start first, so that the workers finish together. */
const LONGEST = [
  ...[
    'package',
    'edited-deck',
    'edited-talk',
    'released-talk',
    'public-url',
    'links',
    'single-file',
    'replay',
    'rates',
  ].map(name => `${name}.long`),
  ...['talk', 'clicker', 'lockstep'],
]

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const first = LONGEST.flatMap(name =>
      sorted.filter(({ moduleId }) => new RegExp(`/(e2e|editorial)/${name}.test.ts$`).test(moduleId)),
    )
    return [...first, ...sorted.filter(file => !first.includes(file))]
  }
}

/** With a sequencer of ours, `--sequence.shuffle` would leave the files in order. */
const IS_SHUFFLED = process.argv.some(argument => argument.startsWith('--sequence.shuffle'))

export default defineConfig({
  test: {
    sequence: IS_SHUFFLED ? {} : { sequencer: LongestFirst },
    projects: [
      {
        plugins: [frozenScenarios()],
        resolve: withoutSlidev,
        test: {
          ...SHARED,
          ...NATIVE_SIMULATOR,
          name: 'unit',
          ...filesForSuite(SUITE, {
            include: [
              '{sim,scripts,core,composables,components,setup}/**/*.test.ts',
              'tests/{bench,compare,explore,release,stored,support,tools}/**/*.test.ts',
            ],
            exclude: ['**/*.dom.test.ts', ...MUTANTS, ...LONG, '**/node_modules/**'],
          }),
        },
      },
      {
        plugins: [frozenScenarios()],
        test: { ...SHARED, name: 'mutants', include: MUTANTS, exclude: IS_LONG ? [] : MUTANTS },
      },
      {
        plugins: [vue(), frozenScenarios(), compileDrawings()],
        resolve: withoutSlidev,
        test: {
          ...SHARED,
          // Some tests mock a module of `sim/run`.
          server: {
            deps: { external: [/(?<!\/support)\/sim\/(?:kernel|raft|topology|check|worlds|study)\/(?!.*test).*\.ts$/] },
          },
          name: 'dom',
          environment: 'happy-dom',
          setupFiles: ['tests/support/dom-setup.ts'],
          ...filesForSuite(SUITE, {
            include: ['{composables,components,layouts,setup,tests/stored,tests/support}/**/*.dom.test.ts'],
          }),
        },
      },
      {
        plugins: [frozenScenarios()],
        test: {
          ...BROWSER_TESTS,
          name: 'e2e',
          ...filesForSuite(SUITE, { include: ['tests/e2e/**/*.test.ts'], exclude: LONG }),
        },
      },
      {
        test: {
          ...BROWSER_TESTS,
          ...NATIVE_BUILD,
          name: 'talk',
          ...filesForSuite(SUITE, { include: ['tests/editorial/*.test.ts'], exclude: [PUBLISHED, ...LONG] }),
        },
      },
      { test: { ...BROWSER_TESTS, name: 'published', include: [PUBLISHED] } },
      {
        plugins: [vue(), compileDrawings()],
        resolve: withoutSlidev,
        test: {
          ...SHARED,
          ...NATIVE_BUILD,
          name: 'editorial',
          sequence: { groupOrder: 2 },
          include: ['tests/editorial/*/*.test.ts'],
          // Filming the whole talk takes minutes, and could only warn in CI.
          exclude: SUITE === 'rest' ? [...LONG, 'tests/editorial/text/motion.test.ts'] : LONG,
        },
      },
    ],
  },
})
