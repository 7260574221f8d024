/**
 * The JSON Schema that editors check scenario files against. The published one describes normalized data; this one also
 * accepts what a person writes: units, each product's own setting names, and a partial description under `extends`.
 */
import { scenarioSchema } from '../../../sim/commands/json-schema.ts'
import { SETTING_NAMES } from '../../../sim/formats/setting-names.ts'
import type { Aliases } from '../../../sim/kernel/normalize.ts'
import { worldNames } from '../../../sim/run/worlds.ts'

export interface JsonSchema {
  type?: string | string[]
  properties?: Record<string, JsonSchema>
  required?: string[]
  items?: JsonSchema
  minItems?: number
  minimum?: number
  maximum?: number
  oneOf?: JsonSchema[]
  anyOf?: JsonSchema[]
  allOf?: { if: JsonSchema; then: JsonSchema }[]
  enum?: unknown[]
  const?: unknown
  title?: string
  description?: string
  $defs?: Record<string, JsonSchema>
  [keyword: string]: unknown
}

export const SAME_FIELDS_AS: Record<string, string | undefined> = { 'platform-etcd': 'platform' }

export const isDuration = ({ $comment }: JsonSchema): boolean => $comment === 'µs'

/** Whether a file must have this field of an object. An empty list may be left out. */
export const isRequired = ({ required = [], properties = {} }: JsonSchema, name: string): boolean =>
  required.includes(name) && !(properties[name]?.type === 'array' && !properties[name].minItems)

const DURATION = {
  type: ['string', 'integer'],
  pattern: String.raw`^\$|\d\s*[a-zA-Zµμ]`,
  patternErrorMessage: 'Une durée s’écrit avec son unité : 500ms, 2s, 5min.',
}

export function editorSchema(): JsonSchema {
  const { $defs, allOf, ...base } = scenarioSchema() as JsonSchema
  const root = loosen(base, {}, true)
  return {
    ...root,
    description: 'Un scénario : voir docs/orateurs/scenarios.md.',
    properties: {
      ...root.properties,
      $schema: { type: 'string' },
      extends: { type: 'string', description: 'Le fichier dont celui-ci ne donne que les différences.' },
    },
    // A file that inherits its world is checked against none.
    allOf: allOf!.map(condition => ({ ...condition, if: { ...condition.if, required: ['world'] } })),
    $defs: Object.fromEntries(
      worldNames.flatMap(world =>
        ['description', 'action'].map(part => [
          `${world}-${part}`,
          SAME_FIELDS_AS[world]
            ? { $ref: `#/$defs/${SAME_FIELDS_AS[world]}-${part}` }
            : loosen($defs![`${world}-${part}`], SETTING_NAMES[world] ?? {}, part === 'description'),
        ]),
      ),
    ),
  }
}

/** @param isPartial whether the value may be merged into that of a base file */
function loosen(schema: JsonSchema, aliases: Aliases, isPartial: boolean): JsonSchema {
  const { description, properties, items, type } = schema
  if (isDuration(schema)) return { description, ...DURATION }
  const result = { ...schema }
  for (const keyword of ['oneOf', 'anyOf'] as const)
    if (schema[keyword]) result[keyword] = schema[keyword].map(option => loosen(option, aliases, isPartial))
  // YAML reads `version: 4.1` and `value: 1` as numbers.
  if (type === 'string') result.type = ['string', 'number']
  if (schema.enum) {
    const numbers = schema.enum.map(value => (value === 'all' ? -1 : Number(value))).filter(Number.isFinite)
    result.enum = [...new Set([...schema.enum, ...numbers])]
  }
  if (properties) Object.assign(result, loosenFields(schema, aliases, isPartial))
  if (!items) return result
  result.items = loosen(items, aliases, false)
  if (items.required?.join() === 'name') result.items.type = ['object', 'string']
  if (!isPartial || !items.properties?.name) return result
  // An object changes the base's items by name, and null removes one.
  const changes = { ...loosen(items, aliases, true), type: ['object', 'null'] }
  return { ...result, type: ['array', 'object'], additionalProperties: changes }
}

function loosenFields(schema: JsonSchema, aliases: Aliases, isPartial: boolean): JsonSchema {
  const properties: Record<string, JsonSchema> = {}
  for (const [name, field] of Object.entries(schema.properties!)) {
    const loosened = loosen(field, aliases, isPartial)
    properties[name] =
      isPartial && loosened.type ? { ...loosened, type: [...new Set([loosened.type, 'null'].flat())] } : loosened
  }
  // Flags such as `pre-vote` are accepted, without being offered beside `preVote`.
  const flags = Object.keys(properties).flatMap(name =>
    /[A-Z]/.test(name) ? name.replace(/[A-Z]/g, '-$&').toLowerCase() : [],
  )
  const ownAliases = Object.entries(aliases).filter(([, name]) => name in properties)
  for (const [alias, name] of ownAliases) properties[alias] = properties[name]
  const isNeeded = (name: string) =>
    !isPartial && isRequired(schema, name) && !ownAliases.some(([, each]) => each === name)
  return {
    properties,
    required: schema.required?.filter(isNeeded),
    ...(flags.length > 0 && { patternProperties: { [`^(${flags.join('|')})$`]: {} } }),
  }
}
