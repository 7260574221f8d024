/** Reads a configuration file line by line, whatever its format, and finds the Services that it names. */
import { findAddresses, isDispensable, type Address } from '../graph/addresses.ts'
import { WATCHED_SECTION } from '../guesses/settings.ts'

/** Larger files are dashboards, scripts or certificates. */
const MAX_CHARACTERS = 100_000
const COMMENT = /^\s*(?:#|;|\/\/|<!--)|\s#\s/
/** `key: value`, `key = value`, `"key": value`, `- key: value` or `<key>value`, but not the scheme of a URL. */
const ENTRY = /^[\s-]*(?:["']?([\w.-]+)["']?\s*(?:=|:(?!\/\/|\d))|<([\w.-]+)>)(.*)/
const INI_SECTION = /^\[+([\w. -]+)\]/
/** Long enough to hold an address. */
const BASE64 = /^[A-Za-z\d+/]{24,}={0,2}$/

export const withoutComments = (file: string) =>
  file
    .slice(0, MAX_CHARACTERS)
    .split('\n')
    .map(line => line.split(COMMENT, 1)[0])

/** An injected agent may get its file as a variable, in base64. Empty for any other value. */
export function decodeFile(value: string): string {
  if (value.length % 4 !== 0 || value.length > MAX_CHARACTERS || !BASE64.test(value)) return ''
  // Compact JSON is one line, whose first key would name all its values.
  return atob(value).replaceAll(/[{,](?=")/g, '\n')
}

/** Each line with the keys that enclose it, which tell `tracing: { endpoint }` from `storage: { endpoint }`. */
export function readLines(file: string): { keys: string[]; value: string }[] {
  let parents: { readonly key: string; readonly indent: number }[] = []
  return withoutComments(file).flatMap(line => {
    const indent = line.search(/[^\s-]/)
    if (indent < 0) return []
    const section = INI_SECTION.exec(line)?.[1]
    const entry = ENTRY.exec(line)
    const key = entry?.[1] ?? entry?.[2]
    parents = section ? [{ key: section, indent: -1 }] : parents.filter(parent => parent.indent < indent)
    if (key) parents.push({ key, indent })
    return { keys: parents.map(parent => parent.key), value: (entry?.[3] ?? line).replaceAll(/<\/?[\w.-]+>/g, ' ') }
  })
}

/** The hosts that a file names as addresses. A bare word is not enough here: a file has too many. */
export function findAddressesInFile(file: string): Address[] {
  const addresses = readLines(file)
    .filter(({ keys }) => !keys.some(key => isDispensable(key) || WATCHED_SECTION.test(key)))
    .flatMap(({ keys, value }) => findAddresses(keys.at(-1) ?? 'file', value))
  return [...new Map(addresses.filter(each => each.isCertain).map(each => [each.host, each])).values()]
}
