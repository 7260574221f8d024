/**
 * Replays the sessions of `recorded/` on the simulator and expects real etcd's normalized output. `npm run check:etcd`
 * runs them on a real etcd again.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it, onTestFinished } from 'vitest'
import { DEFAULT_VERSION } from '../../../sim/worlds/etcd/versions.ts'
import { sampleForSuite } from '../../support/amount.ts'
import { Recordings } from './recordings.ts'
import { play } from './play.ts'
import { SEED, SimulatedCluster } from './simulated.ts'
import { firstDifference, readTranscript, writeTranscript, type Transcript } from './transcript.ts'

const recordings = new Recordings()
const sessionsOf = (store: Recordings) =>
  store.sessions().flatMap(name => store.versionsOf(name).map(version => [name, version]))
const simulate = ({ setup, exchanges }: Transcript, seed = SEED) =>
  play(
    new SimulatedCluster(setup, seed),
    exchanges.map(e => e.command),
    setup.members,
  )

/** True for the talk's version (3.4.23), and the default or else the newest version recorded for the session. */
function isAlwaysReplayed([name, version]: string[]): boolean {
  const versions = recordings.versionsOf(name)
  return version === '3.4.23' || version === (versions.includes(DEFAULT_VERSION) ? DEFAULT_VERSION : versions.at(-1))
}
const all = sessionsOf(recordings)

it.each([
  ...all.filter(isAlwaysReplayed),
  // Nine of the other recordings in CI, all of them in the long suite.
  ...sampleForSuite(
    all.filter(recording => !isAlwaysReplayed(recording)),
    9,
  ),
])('session %s gives the output of etcd %s', async (name, version) => {
  const real = recordings.read(name, version)
  expect(await simulate(real)).toEqual(real.exchanges)
})

it('has recordings for the default version', () => {
  expect(recordings.versionsOf('members')).toContain(DEFAULT_VERSION)
})

describe('sessions whose outcome depends on a race', () => {
  const races = new Recordings(new URL('races/', import.meta.url))
  const MAX_SEEDS = 40

  it.each(sessionsOf(races))('%s, on %s: some seeds give the real output, and others do not', async (name, version) => {
    const real = races.read(name, version)
    const matches = new Set<boolean>()
    for (let i = 0; i < MAX_SEEDS && matches.size < 2; i++)
      matches.add(firstDifference(real.exchanges, await simulate(real, SEED + i)) === null)
    expect(matches).toEqual(new Set([true, false]))
  })
})

describe('known differences', () => {
  const differing = new Recordings(new URL('differing/', import.meta.url))

  it.each(sessionsOf(differing))(
    '%s, on %s: only the last output differs, and README.md lists it',
    async (name, version) => {
      const real = differing.read(name, version)
      expect(firstDifference(real.exchanges, await simulate(real))?.line).toBe(real.exchanges.length)
      expect(readFileSync(new URL('README.md', import.meta.url), 'utf8')).toContain(`\`${name}\``)
    },
  )
})

describe('a transcript', () => {
  const text = readFileSync(new URL('recorded/members.txt', import.meta.url), 'utf8')

  it('round-trips through parsing and formatting', () => {
    expect(writeTranscript(readTranscript(text))).toBe(text)
  })

  it('stores only the differing outputs of another version', () => {
    const folder = mkdtempSync(join(tmpdir(), 'recordings-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(join(folder, 'members.txt'), text)
    const store = new Recordings(pathToFileURL(`${folder}/`))
    const session = store.read('members', '3.6.1')
    const played = {
      ...session,
      exchanges: session.exchanges.map((e, i) => (i === 3 ? { ...e, output: ['otherwise'] } : e)),
    }
    store.save('members', played)
    expect(JSON.parse(readFileSync(join(folder, '3.6.1.json'), 'utf8'))).toEqual({ members: { 4: ['otherwise'] } })
    expect(store.versionsOf('members').map(version => store.read('members', version))).toEqual([
      readTranscript(text),
      played,
    ])
  })

  it('reports the first differing output', () => {
    const { exchanges } = readTranscript(text)
    const other = exchanges.map((e, i) => (i === 3 || i === 5 ? { ...e, output: ['otherwise'] } : e))
    expect(firstDifference(exchanges, exchanges)).toBeNull()
    expect(firstDifference(exchanges, other)).toEqual({ line: 4, left: exchanges[3], right: other[3] })
  })
})
