/** `record.json` holds the last real run of each case of the recovery drill. */
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { commandsOf } from './sources.ts'

const FILE = new URL('record.json', import.meta.url)

export interface RecoveryRun {
  /** The cases that shared the cluster, joined by `+`. The findings and commands are those of the whole run. */
  readonly cluster: string
  /** See `hashScript`. */
  readonly script: string
  readonly versions: Readonly<Record<string, string>>
  readonly findings: object
  /** The commands of the guide that the case typed. */
  readonly commands: readonly string[]
}

export type RecoveryRecord = Readonly<Record<string, RecoveryRun>>

/** Comment lines, blank lines and line endings do not count. */
export function hashScript(script: string): string {
  const code = script.split(/\r?\n/).filter(line => !/^\s*(#(?!!)|$)/.test(line))
  return createHash('sha256').update(code.join('\n')).digest('hex').slice(0, 8)
}

/**
 * Version 1.2.4 differs from the drilled 1.2.3 only by the confirmation of `rouvrir`, which `reopen.test.ts` runs with
 * mocks. The script's header says so. Delete this once the drill has run again.
 */
const MOCKED_CHANGE = { drilled: '926a4652', shipped: '114166cc' }

/** Whether a run that recorded this hash backs the script. */
export function backsScript(recorded: string | undefined, script: string): boolean {
  const hash = hashScript(script)
  return recorded === hash || (recorded === MOCKED_CHANGE.drilled && hash === MOCKED_CHANGE.shipped)
}

export const readRecoveryRecord = () => JSON.parse(readFileSync(FILE, 'utf8')) as RecoveryRecord

export function saveRecoveryRun(run: RecoveryRun): void {
  const newRuns = Object.fromEntries(run.cluster.split('+').map(name => [name, run]))
  const runs = Object.entries({ ...readRecoveryRecord(), ...newRuns })
  const lines = runs.map(([key, value]) => `  "${key}": ${JSON.stringify(value)}`).sort()
  writeFileSync(FILE, `{\n${lines.join(',\n')}\n}\n`)
}

/** Lists what the recorded runs do not back: a case without a run of this script, a command, or an unnamed version. */
export function findUndrilled(
  { script, guide, cases }: { script: string; guide: string; cases: readonly string[] },
  record: RecoveryRecord,
): string[] {
  const runs = Object.values(record)
  const outdated = cases.filter(name => !backsScript(record[name]?.script, script))
  const untyped = commandsOf(guide).filter(command => !runs.some(run => run.commands.includes(command)))
  const printedVersions: string[] = guide.match(/\d+\.\d+\.\d+/g) ?? []
  const unnamed = runs.flatMap(run => Object.entries(run.versions)).filter(([, v]) => !printedVersions.includes(v))
  return [
    ...outdated.map(name => `${name} has not run with this script`),
    ...untyped.map(command => `no case types "${command}"`),
    ...new Set(unnamed.map(([program, version]) => `the guide does not name ${program} ${version}`)),
  ]
}
