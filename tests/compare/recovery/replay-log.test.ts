/** Step 3 of `reprise.sh` may do without etcd's log only when etcd says that it is shorter than the database. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readScript } from './sources.ts'

const [DEFINITIONS] = readScript().split(/^main "\$@"$/m)

const REPLAY = `
PATH=$PWD:$PATH work=$PWD data_folder=$PWD database=original my_name=m3
manifest_flag() { true; }
sleep() { command sleep 0.01; }
replay_log
echo "copies $database"
`

const fatal = (error: string) => JSON.stringify({ level: 'fatal', msg: 'discovery failed', error })

/** Runs `replay_log` with an etcd that prints `message` and fails. */
function replayLog(message: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'deck-recovery-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  mkdirSync(join(cwd, 'member/wal'), { recursive: true })
  writeFileSync(join(cwd, 'member/wal/0.wal'), '')
  writeFileSync(join(cwd, 'etcd'), `#!/bin/sh\necho '${message}' >&2\nexit 1\n`, { mode: 0o755 })
  writeFileSync(join(cwd, 'reprise.sh'), DEFINITIONS + REPLAY)
  return spawnSync('bash', ['reprise.sh'], { cwd, encoding: 'utf8' })
}

// The script needs GNU grep and a recent bash, as on a control plane.
describe.runIf(process.platform === 'linux')('reprise.sh copier', () => {
  it.each([
    ['3.6.5', 'panic: 8e9e05c52164694d state.commit 54 is out of range [0, 41]'],
    ['3.7.5', fatal('adjusted commit index 54 exceeds the last WAL entry index 41')],
  ])('warns and takes the database alone when etcd %s finds the log too short', (_, message) => {
    const { status, stdout } = replayLog(message)
    expect(status).toBe(0)
    expect(stdout).toMatch(/^Attention.*54.*41.*\ncopies original$/m)
  })

  it('stops on any other error, and quotes it', () => {
    const { stdout, stderr } = replayLog(fatal('walpb: crc mismatch'))
    expect(stdout).not.toContain('copies')
    expect(stderr).toMatch(/^STOP[^]*crc mismatch/)
  })
})
