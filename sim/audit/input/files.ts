/** Reads a configuration file line by line, whatever its format, in order to find the Services that it names. */
import { findAddresses, isDispensable } from './addresses.ts'

/** Larger files are dashboards, scripts or certificates. */
const MAX_CHARACTERS = 100_000
const COMMENT = /^\s*(?:#|;|\/\/|<!--)|\s#\s/
/** `key: value`, `key = value`, `"key": value`, `- key: value` or `<key>value`, but not the scheme of a URL. */
const ENTRY = /^[\s-]*(?:["']?([\w.-]+)["']?\s*(?:=|:(?!\/\/|\d))|<([\w.-]+)>)(.*)/
const INI_SECTION = /^\[+([\w. -]+)\]/
/** What a monitoring system watches is not what it needs. */
const WATCHED_SECTION = /scrape|probes?$|^(?:static_configs|monitors)$/i

export const withoutComments = (file: string) =>
  file
    .slice(0, MAX_CHARACTERS)
    .split('\n')
    .map(line => line.split(COMMENT, 1)[0])

/** The hosts that a file names as addresses. A bare word is not enough here: a file has too many. */
export function findHostsInFile(file: string): string[] {
  const hosts = new Set<string>()
  // The keys that enclose the current line tell `tracing: { endpoint }` from `storage: { endpoint }`.
  let parents: { readonly key: string; readonly indent: number }[] = []
  for (const line of withoutComments(file)) {
    const indent = line.search(/[^\s-]/)
    if (indent < 0) continue
    const section = INI_SECTION.exec(line)?.[1]
    const entry = ENTRY.exec(line)
    const key = entry?.[1] ?? entry?.[2]
    parents = section ? [{ key: section, indent: -1 }] : parents.filter(parent => parent.indent < indent)
    if (key) parents.push({ key, indent })
    if (parents.some(parent => isDispensable(parent.key) || WATCHED_SECTION.test(parent.key))) continue
    const value = (entry?.[3] ?? line).replaceAll(/<\/?[\w.-]+>/g, ' ')
    for (const { host, isCertain } of findAddresses(parents.at(-1)?.key ?? 'file', value))
      if (isCertain) hosts.add(host)
  }
  return [...hosts]
}
