/** The files of `public/reglages`, as they are or with settings taken out. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'

/**
 * `one-vip` is the mistake that keepalived.conf warns of: the API's address follows the database's probe.
 * `default-probe` lacks `livenessProbeTimeout`, to show that the other settings are not enough.
 */
export type Variant = 'files' | 'defaults' | 'one-vip' | 'default-probe'

export interface DatabaseSpec {
  readonly instances: number
  readonly postgresql?: {
    readonly synchronous: { method: string; number: number; failoverQuorum: boolean }
    readonly parameters: Readonly<Record<string, string>>
  }
  readonly livenessProbeTimeout?: number
  readonly smartShutdownTimeout?: number
  readonly affinity: { readonly topologyKey: string; readonly tolerations?: readonly object[] }
}

export interface Settings {
  readonly haproxy: string
  readonly keepalived: string
  readonly shop: string
  readonly database: DatabaseSpec
  /** The kubectl commands of the files' headers, as a shell script. */
  readonly commands: string
}

const read = (name: string) => readFileSync(new URL(`../../../public/reglages/${name}`, import.meta.url), 'utf8')

/** A header sets its commands off with three spaces, and their next lines with more. */
const commandsOf = (text: string) =>
  (text.match(/^# {3}kubectl .*(?:\r?\n# {4}.*)*/gm) ?? []).join('\n').replaceAll(/^# {3}/gm, '')

const prerequisitesOf = (text: string) => /^# Il faut\s:.*(?:\r?\n# {3}.*)*/m.exec(text)?.[0] ?? ''

/**
 * The commands in the order that a reader follows: a file comes after the one that it names under « Il faut ».
 *
 * @throws Error if the headers give no order, or contradict each other
 */
export function orderedCommands(readFile = read): string {
  const names = ['base-trois-zones.yaml', 'boutique.yaml']
  const orders = [names, names.toReversed()].filter(([first, next]) => prerequisitesOf(readFile(next)).includes(first))
  if (orders.length !== 1) throw new Error(`Exactly one of ${names.join(' and ')} must require the other.`)
  return orders[0].map(name => commandsOf(readFile(name))).join('\n')
}

/** @throws Error if the file no longer has the setting, since the variant would then test nothing */
function replace(text: string, pattern: RegExp, replacement = ''): string {
  if (text.search(pattern) < 0) throw new Error(`No file of public/reglages matches ${pattern} any more.`)
  return text.replace(pattern, replacement)
}

export function settingsOf(variant: Variant): Settings {
  const files = {
    haproxy: read('haproxy.cfg'),
    keepalived: read('keepalived.conf'),
    shop: read('boutique.yaml'),
    database: (parse(read('base-trois-zones.yaml')) as { spec: DatabaseSpec }).spec,
    commands: orderedCommands(),
  }
  if (variant === 'files') return files
  if (variant === 'default-probe') return { ...files, database: { ...files.database, livenessProbeTimeout: undefined } }
  if (variant === 'one-vip')
    return { ...files, keepalived: replace(files.keepalived, /^ +sonde_api$/m, 'sonde_boutique') }
  return {
    haproxy: replace(files.haproxy, /on-marked-down shutdown-sessions$/m),
    keepalived: replace(replace(files.keepalived, /^ +garp_master_refresh.*/gm), /^ +fall \d+$/gm, '$&\nweight -2'),
    shop: replace(files.shop, /^ +trafficDistribution:.*/m),
    database: { instances: 2, affinity: { topologyKey: files.database.affinity.topologyKey } },
    // Null removes the field that an earlier case has set.
    commands: replace(files.commands, /PreferSameZone/, 'null'),
  }
}

/** Comments and blank lines do not count. */
export function hashOf(variant: Variant): string {
  const { database, ...texts } = settingsOf(variant)
  const lines = Object.values(texts).flatMap(text => text.split(/\r?\n/).filter(line => !/^\s*(?:#|$)/.test(line)))
  return createHash('sha256')
    .update(JSON.stringify([lines, database]))
    .digest('hex')
    .slice(0, 12)
}
