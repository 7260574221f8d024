/**
 * Stores real etcd output. `recorded/NAME.txt` is a session with the output of its base version.
 * `recorded/VERSION.json` lists the sessions played on another version, with only the outputs that differ, keyed by
 * command number.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { rulesOf } from '../../../sim/worlds/etcd/versions.ts'
import { differences, readTranscript, writeTranscript, type Transcript } from './transcript.ts'

type OutputOverrides = Record<string, Record<number, readonly string[]>>

export class Recordings {
  private readonly folder: URL

  constructor(folder = new URL('recorded/', import.meta.url)) {
    this.folder = folder
  }

  sessions(): string[] {
    return this.namesOf('.txt')
  }

  versionsOf(name: string): string[] {
    return [
      this.base(name).setup.version,
      ...this.namesOf('.json').filter(version => name in this.readOverrides(version)),
    ]
  }

  /** A session adapted to `version`, with that version's output if it was recorded. */
  read(name: string, version: string): Transcript {
    const base = this.base(name)
    const outputByLine = this.readOverrides(version)[name] ?? {}
    return adaptToVersion(version, {
      ...base,
      exchanges: base.exchanges.map(({ command, output }, i) => ({ command, output: outputByLine[i + 1] ?? output })),
    })
  }

  save(name: string, played: Transcript): void {
    const { version } = played.setup
    const base = this.base(name)
    if (version === base.setup.version) return writeFileSync(this.file(`${name}.txt`), writeTranscript(played))
    const all = {
      ...this.readOverrides(version),
      [name]: Object.fromEntries(
        differences(played.exchanges, base.exchanges).map(({ line, left }) => [line, left.output]),
      ),
    }
    const rows = Object.keys(all)
      .sort()
      .map(session => `  "${session}": ${JSON.stringify(all[session])}`)
    writeFileSync(this.file(`${version}.json`), `{\n${rows.join(',\n')}\n}\n`)
  }

  private file(name: string): URL {
    return new URL(name, this.folder)
  }
  private base(name: string): Transcript {
    return readTranscript(readFileSync(this.file(`${name}.txt`), 'utf8'))
  }

  private readOverrides(version: string): OutputOverrides {
    const file = this.file(`${version}.json`)
    return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as OutputOverrides) : {}
  }

  private namesOf(extension: string): string[] {
    return readdirSync(this.folder)
      .filter(file => file.endsWith(extension))
      .map(file => file.slice(0, -extension.length))
      .sort()
  }
}

export function adaptToVersion(version: string, { title, setup, exchanges }: Transcript): Transcript {
  // `restoredBy` lists the tools that can restore a snapshot in this version.
  const tool = rulesOf(version).restoredBy.at(-1)!
  return {
    title,
    setup: { ...setup, version },
    exchanges: exchanges.map(({ command, output }) => ({
      command: command.replace(/^etcdctl(?= snapshot (?:restore|status))/, tool),
      output,
    })),
  }
}
