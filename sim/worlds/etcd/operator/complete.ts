/** Tab completion of tools, subcommands, flags, flag values, member names and backup files. */
import { clientUrl, peerUrl, TOOLS, type Tool } from './operation.ts'
import {
  flagsOf,
  commandSpecsOf,
  globalFlags,
  resolveSubcommand,
  subcommandsOf,
  findValueFlag,
  findSpec,
  type Flag,
} from './grammar.ts'

export interface CompletionSources {
  readonly version: string
  readonly members: readonly string[]
  readonly backups: readonly string[]
}

/** Sorted completions for `words[position]`. `position` may be one past the last word. */
export function completeWord(words: readonly string[], position: number, names: CompletionSources): readonly string[] {
  const prefix = words[position] ?? ''
  const candidates = position === 0 ? TOOLS : candidatesFor(words.slice(0, position), prefix, names)
  return [...new Set(candidates)].filter(word => word.startsWith(prefix)).sort()
}

function candidatesFor(precedingWords: readonly string[], prefix: string, names: CompletionSources): readonly string[] {
  const tool = TOOLS.find(name => name === precedingWords[0])
  if (!tool) return []
  const { path, spec, argumentCount, flagAwaitingValue } = cursorContextOf(tool, precedingWords.slice(1), names.version)
  if (flagAwaitingValue) return flagValuesOf(flagAwaitingValue, names)
  const flags = spec ? flagsOf(tool, spec) : globalFlags(tool)
  if (prefix.startsWith('-'))
    return flags.filter(candidate => !candidate.unsupported).flatMap(flag => completeFlag(flag, prefix, names))
  if (spec === null) return subcommandsOf(tool, names.version, path)
  if (argumentCount > 0) return []
  return spec.completions === 'members' ? names.members : spec.completions === 'backups' ? names.backups : []
}

function cursorContextOf(tool: Tool, precedingWords: readonly string[], version: string) {
  const specs = commandSpecsOf(tool, version)
  const path: string[] = []
  let spec = findSpec(specs, path) ?? null
  let argumentCount = 0
  let flagAwaitingValue: Flag | null = null
  for (const word of precedingWords) {
    if (flagAwaitingValue) {
      flagAwaitingValue = null
    } else if (word.startsWith('-')) {
      flagAwaitingValue = findValueFlag(spec ? flagsOf(tool, spec) : globalFlags(tool), word) ?? null
    } else if (spec) {
      argumentCount++
    } else {
      path.push(resolveSubcommand(tool, version, path, word)?.name ?? word)
      spec = findSpec(specs, path) ?? null
    }
  }
  return { path, spec, argumentCount, flagAwaitingValue }
}

/** Completions of a flag: `--prefix`, `--rev=`, or `--consistency=s` once the name has been typed. */
function completeFlag(flag: Flag, prefix: string, names: CompletionSources): string[] {
  const name = `--${flag.name}`
  if (flag.kind === 'bool') return [name]
  return prefix.startsWith(`${name}=`) ? flagValuesOf(flag, names).map(value => `${name}=${value}`) : [`${name}=`]
}

function flagValuesOf({ completions }: Flag, { members }: CompletionSources): readonly string[] {
  switch (completions) {
    case undefined:
      return []
    case 'members':
      return members
    case 'peer-urls':
      return members.map(peerUrl)
    case 'endpoints': {
      const endpoints = members.map(name => clientUrl(name).replace('http://', ''))
      return members.length > 1 ? [...endpoints, endpoints.join(',')] : endpoints
    }
    default:
      return completions
  }
}
