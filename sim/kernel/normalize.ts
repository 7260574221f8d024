/**
 * Normalizes hand-written data against a schema: field names in another spelling ("Heartbeat-Interval"), numbers and
 * booleans written as strings ("3", "0,5", "oui"), and empty lists left out. Valid values are unchanged. Ambiguous
 * values ("1,500") are left for validation to reject.
 */
import * as v from 'valibot'
import { canonicalName } from './nearest-name.ts'
import { parseDuration } from './parse-duration.ts'

/**
 * The parts of a valibot schema that are read here: an object's `entries`, an array's `item`, a tuple's `items`, an
 * optional's `wrapped` schema, the `options` of a union or a picklist, and the `key` that selects a variant.
 */
interface SchemaNode {
  readonly type: string
  readonly isDuration?: boolean
  readonly pipe?: readonly (SchemaNode & { readonly kind: string })[]
  readonly entries?: Readonly<Record<string, SchemaNode>>
  readonly item?: SchemaNode
  readonly items?: readonly SchemaNode[]
  readonly wrapped?: SchemaNode
  readonly options?: readonly unknown[]
  readonly key?: string
  readonly literal?: unknown
}

export type Aliases = Readonly<Record<string, string>>

/** What normalizing has renamed, or cannot settle. `path` has the names as they were written. */
export type Finding = { readonly path: readonly (string | number)[] } & (
  | { readonly kind: 'unknown-field'; readonly names: readonly string[] }
  | { readonly kind: 'renamed-field'; readonly name: string }
  | { readonly kind: 'bare-duration'; readonly value: number }
)

export interface NormalizeContext {
  readonly aliases?: Aliases
  readonly findings?: Finding[]
  readonly path?: Finding['path']
}

/** The units that end the names of Kafka's settings, in µs. */
const NAMED_UNITS: Readonly<Record<string, number | undefined>> = { ms: 1e3, seconds: 1e6 }

export function normalize(schema: v.GenericSchema, value: unknown, context: NormalizeContext = {}): unknown {
  return normalizeValue(schema as unknown as SchemaNode, value, { aliases: {}, findings: [], path: [], ...context })
}

/** Returns the only name that matches, ignoring case and separators; otherwise the input. */
export function matchName(inputName: string, names: readonly string[]): string {
  if (names.includes(inputName)) return inputName
  const matches = names.filter(name => canonicalName(name) === canonicalName(inputName))
  return matches.length === 1 ? matches[0] : inputName
}

type Context = Required<NormalizeContext>

const inside = (context: Context, key: string | number): Context => ({ ...context, path: [...context.path, key] })
const accepts = (schema: SchemaNode, value: unknown) => v.is(schema as unknown as v.GenericSchema, value)

function normalizeValue(schema: SchemaNode, value: unknown, context: Context): unknown {
  // When a pipe holds several schemas, the last one describes the value.
  const inner = schema.pipe?.findLast(part => part.kind === 'schema')
  const shape = inner && inner.type !== schema.type ? inner : schema
  const { entries, item, items, wrapped, options = [] } = shape
  if (value === undefined || value === null) return value
  if (wrapped) return normalizeValue(wrapped, value, context)
  if (Array.isArray(value))
    return value.map((element, i) => {
      const elementSchema = item ?? items?.[i]
      // `sites: [A, B]` stands for `sites: [{ name: A }, { name: B }]`.
      const required = Object.entries(elementSchema?.entries ?? {}).filter(([, field]) => field.type !== 'optional')
      const isName = typeof element !== 'object' && required.length === 1 && required[0][0] === 'name'
      return elementSchema
        ? normalizeValue(elementSchema, isName ? { name: element } : element, inside(context, i))
        : element
    })
  if (typeof value === 'object')
    return entries ? normalizeFields(shape, value, context) : normalizeUnion(shape, value, context)
  switch (shape.type) {
    case 'number':
      return normalizeNumber(value, shape.isDuration, context)
    case 'boolean':
      return parseBoolean(value) ?? value
    case 'string':
      return typeof value === 'number' ? String(value) : value
    case 'picklist':
      return normalizeChoice(options, value)
    case 'union':
      return accepts(shape, value) ? value : normalizeUnion(shape, value, context)
    default:
      return value
  }
}

function normalizeFields({ type, entries = {} }: SchemaNode, value: object, context: Context): unknown {
  const aliases = Object.keys(context.aliases).filter(alias => Object.hasOwn(entries, context.aliases[alias]))
  const names = [...aliases, ...Object.keys(entries)]
  const fields = Object.entries(value).map(([inputName, fieldValue]): [string, unknown] => {
    const [matched, fieldContext] = [matchName(inputName, Object.keys(entries)), inside(context, inputName)]
    // If the correct spelling is present too, keep the variant so that validation reports it.
    if (matched !== inputName && Object.hasOwn(value, matched)) return [inputName, fieldValue]
    const alias = matchName(inputName, aliases)
    const name = aliases.includes(alias) ? context.aliases[alias] : matched
    if (name !== inputName) context.findings.push({ kind: 'renamed-field', path: fieldContext.path, name })
    if (Object.hasOwn(entries, name)) return [name, normalizeValue(entries[name], fieldValue, fieldContext)]
    if (type === 'strict_object') context.findings.push({ kind: 'unknown-field', path: fieldContext.path, names })
    return [inputName, fieldValue]
  })
  const result = Object.fromEntries(fields)
  for (const [name, field] of Object.entries(entries))
    if (field.type === 'array' && accepts(field, [])) result[name] ??= []
  return result
}

function normalizeNumber(value: unknown, isDuration: boolean | undefined, { path, findings }: Context): unknown {
  const number = typeof value === 'string' ? parseNumber(value) : value
  if (!isDuration) return number ?? value
  if (typeof number !== 'number') return parseDuration(String(value)) ?? value
  const unit = NAMED_UNITS[/(ms|seconds)$/.exec(String(path.at(-1)).toLowerCase())?.[1] ?? '']
  if (!unit) findings.push({ kind: 'bare-duration', path, value: number })
  return number * (unit ?? 1)
}

/** YAML reads the version 4.0 as the number 4. As in Kafka, -1 means "all". */
function normalizeChoice(options: readonly unknown[], value: unknown): unknown {
  const text = String(value)
    .replace(/^-1$/, 'all')
    .replace(/^v?(\d+\.\d+)(?:\.\d+)?$/, '$1')
  const name = matchName(text, options.map(String))
  return (
    options.find(option => String(option) === name || (typeof value === 'number' && Number(option) === value)) ?? value
  )
}

/** The value as normalized by the variant that it names, or by the first option that then accepts it. */
function normalizeUnion({ options = [], key }: SchemaNode, value: unknown, context: Context): unknown {
  for (const option of options as SchemaNode[]) {
    if (typeof option !== 'object' || option === null) continue
    const findings: Finding[] = []
    const normalized = normalizeValue(option, value, { ...context, findings })
    const isNamed = key !== undefined && option.entries?.[key].literal === (value as Record<string, unknown>)[key]
    if (!isNamed && !accepts(option, normalized)) continue
    context.findings.push(...findings)
    return normalized
  }
  return value
}

/** Reads "100 000", "0,5" or "1e6". Null for "1,500" and "1.500", where the separator may be decimal or thousands. */
export function parseNumber(text: string): number | null {
  const ungrouped = text.trim().replace(/(\d)[\s_'’](?=\d{3}(?!\d))/g, '$1')
  if (!/^[+-]?\d+(?:[.,]\d+)?(?:e[+-]?\d+)?$/i.test(ungrouped) || /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/.test(ungrouped))
    return null
  return Number(ungrouped.replace(',', '.'))
}

function parseBoolean(value: unknown): boolean | null {
  const word = String(value).trim().toLowerCase()
  return ['true', 'vrai', 'oui', 'yes', 'on', '1'].includes(word)
    ? true
    : ['false', 'faux', 'non', 'no', 'off', '0'].includes(word)
      ? false
      : null
}
