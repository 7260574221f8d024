/**
 * Parses flags like spf13/pflag: `--name value`, `--name=value`, `-w value` or `-wvalue`, anywhere before `--`. The
 * etcd server uses Go's flag package, which has different syntax and messages.
 */
import { quote, parseBool, parseDuration, parseInteger } from './go.ts'
import type { Flag } from './grammar.ts'

export interface ParsedFlags {
  readonly args: readonly string[]
  /** Validated values as typed; booleans are normalized to "true" or "false". */
  readonly values: ReadonlyMap<string, string>
}

type FlagsResult = ParsedFlags | { readonly error: string } | { readonly help: true }

interface ParserState {
  readonly flags: readonly Flag[]
  readonly values: Map<string, string>
}

/** Error message if the value does not match the flag's type, otherwise null. */
function validateValue({ name, short, kind }: Flag, value: string): string | null {
  const parsedValue =
    kind === 'bool'
      ? parseBool(value)
      : kind === 'int'
        ? parseInteger(value)
        : kind === 'uint'
          ? parseInteger(value, true)
          : kind === 'duration'
            ? parseDuration(value)
            : null
  if (parsedValue === null || !('error' in parsedValue)) return null
  return `invalid argument ${quote(value)} for ${quote(short ? `-${short}, --${name}` : `--${name}`)} flag: ${parsedValue.error}`
}

function setFlag({ values }: ParserState, flag: Flag, value: string): string | null {
  const error = validateValue(flag, value)
  if (error !== null) return error
  const parsedValue = flag.kind === 'bool' ? parseBool(value) : null
  values.set(flag.name, parsedValue !== null && 'value' in parsedValue ? String(parsedValue.value) : value)
  return null
}

export function parseFlags(words: readonly string[], flags: readonly Flag[]): FlagsResult {
  const parser: ParserState = { flags, values: new Map() }
  const args: string[] = []
  for (let i = 0; i < words.length; i++) {
    const word = words[i]
    if (word === '--') {
      args.push(...words.slice(i + 1))
      break
    }
    if (word.length < 2 || word[0] !== '-') {
      args.push(word)
      continue
    }
    const isLongFlag = word.startsWith('--')
    const equalsIndex = word.indexOf('=')
    const name = isLongFlag ? word.slice(2, equalsIndex < 0 ? undefined : equalsIndex) : word[1]
    if (isLongFlag && (name === '' || name[0] === '-')) return { error: `bad flag syntax: ${word}` }
    if (name === (isLongFlag ? 'help' : 'h')) return { help: true }
    const flag = flags.find(f => (isLongFlag ? f.name : f.short) === name)
    if (!flag)
      return { error: isLongFlag ? `unknown flag: --${name}` : `unknown shorthand flag: ${quoteRune(name)} in ${word}` }
    let value = isLongFlag
      ? equalsIndex < 0
        ? null
        : word.slice(equalsIndex + 1)
      : word.length === 2
        ? null
        : word.slice(word[2] === '=' ? 3 : 2)
    if (value === null && flag.kind === 'bool') value = 'true'
    if (value === null) {
      if (i + 1 >= words.length)
        return {
          error: isLongFlag
            ? `flag needs an argument: --${name}`
            : `flag needs an argument: ${quoteRune(name)} in ${word}`,
        }
      value = words[++i]
    }
    const error = setFlag(parser, flag, value)
    if (error !== null) return { error }
  }
  return { args, values: parser.values }
}

const quoteRune = (rune: string) => `'${rune}'`

/** Parses like Go's flag package: one dash or two, stopping at the first positional argument. */
export function parseGoFlags(words: readonly string[], flags: readonly Flag[]): FlagsResult {
  const parser: ParserState = { flags, values: new Map() }
  let i = 0
  for (; i < words.length; i++) {
    const match = /^--?([^-=][^=]*)(?:=([\s\S]*))?$/.exec(words[i])
    if (!match) {
      if (words[i].startsWith('-') && words[i] !== '-' && words[i] !== '--')
        return { error: `bad flag syntax: ${words[i]}` }
      break
    }
    const [, name, inlineValue] = match
    if (name === 'help' || name === 'h') return { help: true }
    const flag = flags.find(f => f.name === name)
    if (!flag) return { error: `flag provided but not defined: -${name}` }
    let value = inlineValue ?? (flag.kind === 'bool' ? 'true' : null)
    if (value === null) {
      if (i + 1 >= words.length) return { error: `flag needs an argument: -${name}` }
      value = words[++i]
    }
    if (validateValue(flag, value) !== null)
      return { error: `invalid boolean value ${quote(value)} for -${name}: parse error` }
    setFlag(parser, flag, value)
  }
  return { args: words.slice(i), values: parser.values }
}

export const booleanFlag = ({ values }: ParsedFlags, name: string) => values.get(name) === 'true'
export const stringFlag = ({ values }: ParsedFlags, name: string, defaultValue = '') => values.get(name) ?? defaultValue
export const numberFlag = ({ values }: ParsedFlags, name: string) => Number(values.get(name) ?? 0)
