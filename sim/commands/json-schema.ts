/**
 * Generates the published JSON Schema (draft 2020-12) of a scenario file from the valibot schemas that validate it. The
 * browser does not load this module.
 */
import { toJsonSchema } from '@valibot/to-json-schema'
import { getDescription, type GenericSchema } from 'valibot'
import { baseScenarioSchema } from '../run/scenario.ts'
import { worldNames } from '../run/worlds.ts'
import descriptionsByWorld from './descriptions.json' with { type: 'json' }
import { TOOLING } from './tooling.ts'

type Json = { [key: string]: unknown }

/** French help texts. A field's key is its name, or `parent.name` where the name has several meanings. */
type FieldDescriptions = Readonly<Record<string, string>>
const DESCRIPTIONS: Record<string, { fields: FieldDescriptions } | undefined> = {
  ...descriptionsByWorld,
  'platform-etcd': descriptionsByWorld.platform,
}
const COMMON = descriptionsByWorld.common

const UNEXPRESSED_RULES: readonly string[] = [
  'Names of sites, machines and clients are unique.',
  'The site of a member, of a client and of a link exists; so does every other name referenced.',
  'A client named by `through` exists and has no `through` itself.',
  'A pair of sites has one link at most.',
  'heartbeatInterval × electionTicks is at most 50 s.',
  'Choices have unique names and start from a cue of the story. One at most is the default; the others end with their only cue.',
  'Checked during playback: awaited events, fields and values exist, and the world accepts each action.',
]

export function scenarioSchema(): Json {
  const { $schema, properties, ...rest } = convert(baseScenarioSchema, 'scenario', COMMON.fields) as Json & {
    properties: Record<string, Json>
  }
  const defs: Json = {}
  const worldConditions = worldNames.map(id => {
    const { description, actions } = TOOLING[id].schemas
    const descriptions = { ...COMMON.fields, ...DESCRIPTIONS[id]?.fields }
    defs[`${id}-description`] = withoutDialect(convert(description, id, descriptions))
    defs[`${id}-action`] = {
      oneOf: Object.entries(actions).map(([type, source]) => ({
        title: type,
        description: getDescription(source),
        ...withoutDialect(convert(source, type, descriptions)),
      })),
    }
    const story = { items: { properties: { act: { $ref: `#/$defs/${id}-action` } } } }
    return {
      if: { properties: { world: { const: id } } },
      then: {
        properties: {
          description: { $ref: `#/$defs/${id}-description` },
          story,
          choices: { items: { properties: { story } } },
        },
      },
    }
  })
  return {
    $schema,
    title: 'Scenario',
    description: `A simulated world and the steps to play on it. All durations are whole µs of virtual time. Rules that this schema does not check: ${UNEXPRESSED_RULES.join(' ')}`,
    ...rest,
    properties: { ...properties, world: { ...properties.world, enum: [...worldNames] } },
    allOf: worldConditions,
    $defs: defs,
  }
}

function convert(source: GenericSchema, parentName: string, descriptions: FieldDescriptions): Json {
  const schema = toJsonSchema(source, {
    target: 'draft-2020-12',
    // The last schema in a pipe describes the value; earlier ones only reject arrays.
    typeMode: 'output',
    // Custom checks are covered by their metadata or cannot be expressed. JSON numbers are always finite.
    overrideAction: ({ valibotAction: { type }, jsonSchema }) =>
      type === 'check' || type === 'finite' ? jsonSchema : undefined,
  }) as Json
  addDescriptions(schema, parentName, descriptions)
  return schema
}

/** Subschemas must not declare `$schema`. */
function withoutDialect({ $schema: _, ...schema }: Json): Json {
  return schema
}

function addDescriptions(schema: unknown, parentName: string, descriptions: FieldDescriptions): void {
  if (typeof schema !== 'object' || schema === null) return
  const { properties, items, oneOf } = schema as {
    properties?: Record<string, Json>
    items?: unknown
    oneOf?: unknown[]
  }
  for (const [name, property] of Object.entries(properties ?? {})) {
    property.description = descriptions[`${parentName}.${name}`] ?? descriptions[name]
    addDescriptions(property, name, descriptions)
  }
  addDescriptions(items, parentName, descriptions)
  for (const part of oneOf ?? []) addDescriptions(part, parentName, descriptions)
}
