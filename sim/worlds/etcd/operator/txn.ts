/**
 * Parses `etcdctl txn`. The real command reads lines from standard input, with a blank line after each of its three
 * sections (txn_command.go). Here each argument is one line, and `then`, `else` or an empty argument separates the
 * sections:
 *
 * etcdctl txn 'mod("k") > "0"' then 'put k v' else 'get k'
 */
import type { Compare, Operation } from '../clients/request.ts'
import { ExitCode, usageError, type UsageMessage } from './operation.ts'
import { parseFlags } from './flags.ts'
import { parseHex, parseInteger } from './go.ts'
import type { CommandSpec } from './grammar.ts'
import { parseTxnOperation, type ParsedCall } from './keys.ts'
import { splitWords } from './words.ts'

const COMPARE_TARGETS: Readonly<Record<string, Compare['target']>> = {
  ver: 'version',
  version: 'version',
  c: 'create',
  create: 'create',
  m: 'mod',
  mod: 'mod',
  val: 'value',
  value: 'value',
  lease: 'lease',
}

const COMPARISON_PATTERN = /^([^(]*)\(("(?:[^"\\]|\\.)*")\)\s+(\S+)\s+("(?:[^"\\]|\\.)*")/

const invalidInput = (text: string) => usageError(text, ExitCode.InvalidInput)

/** Unquotes a double-quoted string; null if it has an escape that JSON does not support. */
function unquote(text: string): string | null {
  try {
    return JSON.parse(text) as string
  } catch {
    return null
  }
}

/** Parses `version("k") = "0"`. etcdctl requires the quotes and the spaces around the operator. */
function parseCompare(line: string): Compare | UsageMessage {
  const malformed = invalidInput(`malformed comparison: ${line}`)
  const match = COMPARISON_PATTERN.exec(line.trim())
  if (!match) return malformed
  const [, name, quotedKey, operator, quotedOperand] = match
  const [key, operand] = [unquote(quotedKey), unquote(quotedOperand)]
  if (key === null || operand === null || !['=', '!=', '<', '>'].includes(operator)) return malformed
  if (!Object.hasOwn(COMPARE_TARGETS, name))
    return invalidInput(`malformed comparison: ${line} (unknown target ${name})`)
  const target = COMPARE_TARGETS[name]
  if (target === 'value') return { key, target, result: operator as Compare['result'], operand }
  const numericOperand = target === 'lease' ? parseHex(operand) : parseInteger(operand)
  if ('error' in numericOperand) return invalidInput(`invalid txn compare request: ${line} (${numericOperand.error})`)
  return { key, target, result: operator as Compare['result'], operand: numericOperand.value }
}

function parseOperation(line: string, specs: readonly CommandSpec[]): Operation | UsageMessage {
  const [name, ...args] = splitWords(line)
  if (args.length === 0) return invalidInput(`invalid txn compare request: ${line}`)
  if (name !== 'put' && name !== 'get' && name !== 'del') return invalidInput(`invalid txn request: ${line}`)
  const parsed = parseFlags(args, specs.find(spec => spec.path[0] === name)?.flags ?? [])
  if (!('args' in parsed)) return invalidInput(`invalid txn request: ${line}`)
  return parseTxnOperation(name, parsed)
}

/** `section` is 0 for the comparisons, 1 for the success branch and 2 for the failure branch. */
const isSeparator = (word: string, section: number) => word.trim() === '' || word === (section === 0 ? 'then' : 'else')

export function parseTxn(lines: readonly string[], specs: readonly CommandSpec[]): ParsedCall | UsageMessage {
  const compare: Compare[] = []
  const branches: [Operation[], Operation[]] = [[], []]
  let section = 0
  for (const line of lines) {
    if (section < 2 && isSeparator(line, section)) {
      section++
      continue
    }
    // Input after the blank line that ends the last section is ignored.
    if (line.trim() === '') break
    const parsed = section === 0 ? parseCompare(line) : parseOperation(line, specs)
    if ('usage' in parsed) return parsed
    if ('target' in parsed) compare.push(parsed)
    else branches[section - 1].push(parsed)
  }
  // etcdctl reports an empty transaction as EOF.
  if (compare.length + branches[0].length + branches[1].length === 0) return invalidInput('EOF')
  return { call: { kind: 'txn', compare, success: branches[0], failure: branches[1] }, ignoresTimeout: true }
}
