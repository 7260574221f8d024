/** The files of `public/reglages`, as they are or with settings taken out. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { patchesOf } from './existing.ts'
import type { Site } from './layout.ts'
import { printedCheckOf } from './printed-check.ts'

/**
 * `one-vip` is the mistake that keepalived.conf warns of: the API's address follows the database's probe.
 * `one-operator` does not double the operator. `vm` and `two-sites` take their database from base-bascule-vm.yaml and
 * base-deux-sites.yaml.
 */
export type Variant = 'files' | 'defaults' | 'one-vip' | 'one-operator' | 'vm' | 'two-sites'

/** Delays are in seconds. */
interface DatabaseSpec {
  readonly instances: number
  readonly postgresql?: { readonly synchronous?: object }
  readonly failoverDelay?: number
  readonly primaryLease?: { readonly renewDeadlineSeconds: number; readonly leaseDurationSeconds: number }
  readonly smartShutdownTimeout?: number
  readonly storage: Storage
}

export interface Storage {
  readonly storageClass: string
  readonly size: string
}

export interface Settings {
  readonly haproxy: string
  readonly keepalived: string
  readonly shop: string
  readonly database: string
  /** The set-up commands of the files' headers, as a shell script. */
  readonly commands: string
  /** The commands that bring the primary back, one per line. */
  readonly switchover: string
}

export const databaseSpecOf = ({ database }: Pick<Settings, 'database'>) =>
  (parse(database) as { spec: DatabaseSpec }).spec

const read = (name: string) => readFileSync(new URL(`../../../public/reglages/${name}`, import.meta.url), 'utf8')

/**
 * The set-up commands: not those that only read, or that need the database. A file sets its commands off with three
 * spaces, and their next lines with more.
 */
export const commandsOf = (text: string) =>
  (text.match(/^# {3}kubectl (?!cnpg|get|patch cluster).*(?:\r?\n# {4}.*)*/gm) ?? [])
    .join('\n')
    .replaceAll(/^# {3}/gm, '')

const switchoverOf = (text: string) => [...new Set(text.match(/(?<=^# {3})kubectl cnpg .*/gm))].join('\n')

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

/** haproxy.cfg as its reader edits it for the load balancer of `site`. */
export const withSite = (haproxy: string, site: Site) => replace(haproxy, /(?<=^ +setenv SITE ).*/m, site)

export function settingsOf(variant: Variant): Settings {
  const files = {
    haproxy: read('haproxy.cfg'),
    keepalived: read('keepalived.conf'),
    shop: read('boutique.yaml'),
    database: read('base-trois-zones.yaml'),
    commands: orderedCommands(),
    switchover: switchoverOf(read('base-trois-zones.yaml')),
  }
  if (variant === 'files') return files
  if (variant === 'vm') return { ...files, database: read('base-bascule-vm.yaml') }
  if (variant === 'two-sites') {
    const database = read('base-deux-sites.yaml')
    const commands = [database, files.shop].map(commandsOf).join('\n')
    return { ...files, database, commands, switchover: switchoverOf(database) }
  }
  if (variant === 'one-operator') return { ...files, commands: replace(files.commands, /replicas: 2/, 'replicas: 1') }
  if (variant === 'one-vip')
    return { ...files, keepalived: replace(files.keepalived, /^ +sonde_api$/m, 'sonde_boutique') }
  return {
    ...files,
    haproxy: replace(files.haproxy, /on-marked-down shutdown-sessions$/m),
    keepalived: replace(replace(files.keepalived, /^ +garp_master_refresh.*/gm), /^ +fall \d+$/gm, '$&\nweight -2'),
    shop: replace(files.shop, /^ +trafficDistribution:.*/m),
    database: withDefaults(files.database),
    // Null removes the field that an earlier case has set.
    commands: replace(files.commands, /PreferSameZone/, 'null'),
  }
}

/** One asynchronous replica, on B. */
function withDefaults(database: string): string {
  const { spec, ...rest } = parse(database) as { spec: DatabaseSpec }
  const affinity = { topologyKey: 'topology.kubernetes.io/zone' }
  return JSON.stringify({ ...rest, spec: { instances: 2, affinity, storage: spec.storage } })
}

/** The lines of haproxy.cfg that tell it its site. They act only when it starts, and `haproxy.ts` checks them. */
const SITE_LINES = [
  /^setenv SITE \S+$/,
  /^\.if streq\("\$SITE",A\)$/,
  /^\.elif streq\("\$SITE",B\)$/,
  /^\.alert ".*setenv SITE.*"$/,
]

const choosesSite = (line: string) => SITE_LINES.some(pattern => pattern.test(line.trim()))

/** Without blank lines and comments. */
export const activeLinesOf = (text: string) => text.split(/\r?\n/).filter(line => !/^\s*(?:#|$)/.test(line))

export const hashOfLines = (lines: readonly string[]) =>
  createHash('sha256').update(JSON.stringify(lines)).digest('hex').slice(0, 12)

export const hashOfTexts = (texts: readonly string[]) =>
  hashOfLines(texts.flatMap(activeLinesOf).filter(line => !choosesSite(line)))

/** Comments count only for the commands and the fields that the case takes from them. */
export function hashOf({ variant, before }: { variant: Variant; before?: string }): string {
  const settings = settingsOf(variant)
  const texts: string[] = Object.values(settings)
  if (before === 'conversion')
    texts.push(JSON.stringify([patchesOf(settings.database), printedCheckOf(settings.database)]))
  return hashOfTexts(texts)
}
