/** Divides the test files between `npm test` and `npm run test:rest`. A file that is not listed is in `npm test`. */
import { globSync } from 'node:fs'

/** List a file here if it takes more than a second or two. */
export const SLOW_TESTS = [
  // Browsers
  'tests/e2e/**/*.test.ts',
  'tests/editorial/talk.test.ts',
  // Random inputs and statistics
  'components/windows/concurrent-changes.test.ts',
  'sim/**/*fuzz.test.ts',
  'sim/check/statistics.test.ts',
  'sim/formats/link.test.ts',
  'sim/kernel/trace.test.ts',
  'sim/raft/conformance/random-walk.test.ts',
  'sim/study/*.test.ts',
  'sim/worlds/elasticsearch/election-attempts.test.ts',
  'sim/worlds/*/verification/*.test.ts',
  'sim/worlds/etcd/{member/message-faults,store/model,view/inspect}.test.ts',
  'sim/worlds/kafka/durability.test.ts',
  'tests/support/sim/**/*.test.ts',
  // Comparisons with real programs
  'sim/worlds/etcd/recorded/*.test.ts',
  'tests/compare/**/*.test.ts',
  // Many scenarios, failures or architectures
  'components/player/card/card.dom.test.ts',
  'components/player/playback/playhead.test.ts',
  'components/scene/{after-failures,application-scenes,exploration,exploration-faults,verdict-agreement}.dom.test.ts',
  'components/scene/etcd/{labels,menu-items}.test.ts',
  'components/scene/{fleet,platform/requests}/messages.dom.test.ts',
  'sim/architecture/**/*.test.ts',
  'sim/audit/**/!(replication).test.ts',
  'sim/catalogue/{challenges,revisions}.test.ts',
  'sim/run/{bad-input,rows,run,tempo}.test.ts',
  'tests/release/api.test.ts',
  // Whole pages, slides and charts
  'components/{article,audit,figure/chart,lab,slide/run}/**/*.dom.test.ts',
  // Commands and build tools
  'scripts/build/{editing,scenarios}/*.test.ts',
  'scripts/build/privacy/selection/*.test.ts',
  'scripts/deck/{drawings,scenarios}/*.test.ts',
  'scripts/build/site/snapshots.test.ts',
  'scripts/editorial/labels/*.test.ts',
  'scripts/lint/*.test.ts',
  'scripts/node-version.test.ts',
  'sim/commands/json-schema.test.ts',
  'tests/support/text/*.test.ts',
  'tests/release/commands.test.ts',
  'tests/stored/audit.test.ts',
]

interface TestFiles {
  include: string[]
  exclude?: string[]
}

/** Narrows the files of a Vitest project to those of `quick` or `rest`. Any other suite has them all. */
export function filesForSuite(suite: string | undefined, { include, exclude = [] }: TestFiles): TestFiles {
  if (suite !== 'quick' && suite !== 'rest') return { include, exclude }
  const slowFiles = new Set(globSync(SLOW_TESTS))
  const files = globSync(include).filter(file => slowFiles.has(file) === (suite === 'rest'))
  return { include: files.map(file => file.replaceAll('\\', '/')), exclude }
}
