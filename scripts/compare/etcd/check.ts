/**
 * `npm run check:etcd [-- NAME…] [--record]` plays the sessions (lists of etcdctl commands and faults) of `recorded/`
 * on a real etcd and on the simulator, and prints the first difference. `--record` saves the real output, which
 * `npm test` replays without needing etcd. `--drawn 1..200` plays random sessions with these seeds instead.
 *
 * `--summary` is the same as `check:kubernetes -- --summary`.
 *
 * Uses `ETCD_BIN`, or `etcd` on the PATH (Debian: apt-get install etcd-server etcd-client). etcdctl must be next to it
 * or on the PATH.
 */
import { execFileSync } from 'node:child_process'
import process from 'node:process'
import { parseArgs } from 'node:util'
import { FULL_VERSION } from '../../../sim/worlds/etcd/versions.ts'
import { exitWithNpm } from '../../exit-with-npm.ts'
import { checkSummary } from '../summary/check.ts'
import { generateSession } from './random-session.ts'
import { RealCluster } from './real.ts'
import { Recordings, adaptToVersion } from './recordings.ts'
import { play } from './play.ts'
import { SEED, SimulatedCluster } from './simulated.ts'
import { firstDifference, type Exchange, type Transcript } from './transcript.ts'

const recordings = new Recordings()
/** Sessions spend most of their time waiting, so several run at once. */
const CONCURRENCY = 4
/** Simulator seeds tried per random session, because elections are not deterministic. */
const SEED_ATTEMPTS = 8

function versionOf(binary: string): string {
  let output: string
  try {
    output = execFileSync(binary, ['--version'], { encoding: 'utf8' })
  } catch {
    throw new Error(
      `No etcd found at « ${binary} »: install it (on Debian: apt-get install etcd-server etcd-client), or set ETCD_BIN to its path.`,
    )
  }
  const version = /etcd Version: (\S+)/.exec(output)?.[1] ?? ''
  if (!FULL_VERSION.test(version)) throw new Error(`« ${binary} » is etcd ${version}; the simulator knows 3.4 to 3.7.`)
  return version
}

function formatOutput({ output }: Exchange, source: string): string {
  return [`  ${source}`, ...(output.length > 0 ? output : ['(nothing)']).map(line => `    ${line}`)].join('\n')
}

/** Null if the simulator matches with some seed; otherwise the first difference of the seed that got furthest. */
async function compareWithSimulator(
  { setup, exchanges }: Transcript,
  seedAttempts: number,
): Promise<ReturnType<typeof firstDifference>> {
  let furthest: ReturnType<typeof firstDifference> = null
  for (let i = 0; i < seedAttempts; i++) {
    const difference = firstDifference(
      exchanges,
      await play(
        new SimulatedCluster(setup, SEED + i),
        exchanges.map(e => e.command),
        setup.members,
      ),
    )
    if (difference === null) return null
    if (furthest === null || difference.line > furthest.line) furthest = difference
  }
  return furthest
}

async function checkSession(
  name: string,
  session: Transcript,
  binary: string,
  version: string,
  { record, seedAttempts }: { record: boolean; seedAttempts: number },
): Promise<boolean> {
  const { setup } = session
  const lines = session.exchanges.map(e => e.command)
  const realSession = { ...session, exchanges: await play(await RealCluster.open(binary, setup), lines, setup.members) }
  const difference = await compareWithSimulator(realSession, seedAttempts)
  if (record) recordings.save(name, realSession)
  if (difference === null) {
    console.log(`${name}: ${lines.length} lines, the same`)
    return true
  }
  const { line, left: real, right: simulated } = difference
  // A random session has no file to look at, so print the preceding commands.
  const precedingCommands =
    seedAttempts > 1
      ? lines
          .slice(0, line - 1)
          .map(command => `  $ ${command}\n`)
          .join('')
      : ''
  console.log(
    `${name}: line ${line} differs\n${precedingCommands}  $ ${real.command}\n${formatOutput(real, `etcd ${version}`)}\n${formatOutput(simulated, 'simulator')}`,
  )
  return false
}

function parseSeeds(text: string): string[] {
  const [from, to] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(text)?.slice(1).map(Number) ?? []
  if (from === undefined || to < from || to - from >= 10_000)
    throw new Error(`--drawn takes seeds such as 1..200, 10,000 at most, not « ${text} ».`)
  return Array.from({ length: to - from + 1 }, (_, i) => String(from + i))
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { record: { type: 'boolean', default: false }, drawn: { type: 'string' }, summary: { type: 'boolean' } },
  })
  if (values.summary) return checkSummary()
  const sessionNames = recordings.sessions()
  const unknown = positionals.find(name => !sessionNames.includes(name))
  if (unknown !== undefined) throw new Error(`No session is called « ${unknown} ». Known: ${sessionNames.join(', ')}.`)
  const binary = process.env.ETCD_BIN || 'etcd'
  const version = versionOf(binary)
  const seeds = values.drawn === undefined ? null : parseSeeds(values.drawn)
  const queue = seeds ?? (positionals.length > 0 ? positionals : sessionNames)
  const sessionCount = queue.length
  let matchCount = 0
  await Promise.all(
    Array.from({ length: CONCURRENCY }, async () => {
      for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
        const session = seeds
          ? adaptToVersion(version, generateSession(Number(name), version))
          : recordings.read(name, version)
        if (
          await checkSession(name, session, binary, version, {
            record: values.record && !seeds,
            seedAttempts: seeds ? SEED_ATTEMPTS : 1,
          })
        )
          matchCount++
      }
    }),
  )
  console.log(`etcd ${version}: ${matchCount} of ${sessionCount} sessions as in the simulator.`)
  process.exitCode = matchCount === sessionCount ? 0 : 1
}

exitWithNpm()
main().catch((error: Error) => {
  console.error(error.message)
  process.exit(1)
})
