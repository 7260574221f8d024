/**
 * Each world defines its actions in one table: their fields, kind, description, search words and effect. This module
 * derives the action type, the schemas, the validator and the dispatch from that table.
 */
import * as v from 'valibot'
import { suggestFewNames } from './nearest-name.ts'
import { refuse } from './refusals.ts'
import { fields as strictFields, firstIssue, text, type ActionSchemas, type DataOf } from './schema.ts'
import { FAILURE, REPAIR } from './search-words.ts'
import type { ActionKind, ActionTraits, Kernel, Refusal, RepairTraits } from './world.ts'

/** The schema of each field or, for an action that has several shapes, a variant of whole actions. */
type ActionFields = v.ObjectEntries | v.GenericSchema

type ActionWith<Type, Fields> = Fields extends v.GenericSchema
  ? DataOf<Fields>
  : Fields extends v.ObjectEntries
    ? { readonly type: Type } & DataOf<v.StrictObjectSchema<Fields, undefined>>
    : never

/** @typeParam Undone the action types that `undoes` may name */
interface ActionDefinition<State, Fields, Action, Undone> {
  readonly fields: Fields
  /** The fields that name its site, link or machine. A fault and the action that undoes it declare the same. */
  readonly subject?: readonly NoInfer<keyof Action>[]
  /** A function may read only what the scenario fixes, because `state` can be that of any instant. */
  readonly kind: ActionKind | ((action: Action, state: State) => ActionKind)
  /** Lets the card advise it. Unlike `kind`, a function is given the state in which the action would be applied. */
  readonly asRepair?: RepairTraits<Undone> | ((action: Action, state: State) => RepairTraits<Undone>)
  /** A French sentence for the JSON Schema and `docs/reference`. */
  readonly description: string
  /** Stems that find it in the command search, besides its label and those of its kind. See `search-words.ts`. */
  readonly searchWords?: readonly string[] | ((kind: ActionKind) => readonly string[])
  /** Applies the action now, or returns a refusal and changes nothing. */
  readonly apply: (state: State, kernel: Kernel, action: Action) => Refusal | null
}

/** Definitions by action type, in the order of the reference. Types and field names are public. */
type ActionTable<State, T, OtherType> = {
  readonly [Type in keyof T]: ActionDefinition<State, T[Type], ActionWith<Type, T[Type]>, NoInfer<keyof T> | OtherType>
}

/** The union of a table's actions. */
export type ActionOf<Table extends Record<string, { readonly fields: unknown }>> = {
  [Type in keyof Table]: ActionWith<Type, Table[Type]['fields']>
}[keyof Table]

/**
 * Types each action's callbacks from its `fields`. Curried so that `State` is explicit while the fields are inferred.
 *
 * @typeParam OtherType the actions, in another part of the world's table, that these undo
 */
export const defineActions =
  <State, OtherType extends string = never>() =>
  <T extends Record<string, ActionFields>>(actions: ActionTable<State, T, OtherType>) =>
    actions

type AnyTable<State, Type = string> = Readonly<Record<string, ActionDefinition<State, ActionFields, never, Type>>>

const MAX_TYPE_LENGTH = 80
const TYPE_SCHEMA = v.looseObject({ type: text(MAX_TYPE_LENGTH) }, 'doit être un objet')

const WORDS_BY_KIND: Partial<Record<ActionKind, readonly string[]>> = { fault: FAILURE, repair: REPAIR }

/** Builds the schemas of a table's actions, and the members of `World` that validate, classify and apply them. */
export function createActionMethods<State, Table extends AnyTable<State>>(table: Table & AnyTable<State, keyof Table>) {
  type Action = ActionOf<Table> & { readonly type: string }
  const actionSchemas: ActionSchemas = Object.fromEntries(
    Object.entries(table).map(([type, { fields, description }]) => [
      type,
      v.pipe(schemaOf(type, fields), v.description(description)),
    ]),
  )

  function validateAction(candidate: unknown): string | null {
    const issue = firstIssue(TYPE_SCHEMA, candidate, 'l’action')
    if (issue) return issue
    const action = candidate as Action
    if (Object.hasOwn(table, action.type)) return firstIssue(actionSchemas[action.type], action, 'l’action')
    return `le type « ${action.type} » n’est pas une action connue${suggestAction(action, actionSchemas)}`
  }

  function classifyAction(state: State, action: Action): ActionTraits {
    const { kind: kindOrRule, subject: subjectFields, searchWords = [] } = table[action.type]
    const kind = typeof kindOrRule === 'function' ? kindOrRule(action as never, state) : kindOrRule
    const ownWords = typeof searchWords === 'function' ? searchWords(kind) : searchWords
    // Sorted, because a link is the same from either end.
    const subject = subjectFields
      ?.map(field => (action as Record<PropertyKey, unknown>)[field])
      .sort()
      .join()
    return { kind, subject, searchWords: [...ownWords, ...(WORDS_BY_KIND[kind] ?? [])] }
  }

  function asRepair(state: State, action: Action): RepairTraits | undefined {
    const { asRepair: traits }: AnyTable<State>[string] = table[action.type]
    return typeof traits === 'function' ? traits(action as never, state) : traits
  }

  function act(state: State, kernel: Kernel, action: Action): Refusal | null {
    return Object.hasOwn(table, action.type)
      ? table[action.type].apply(state, kernel, action as never)
      : refuse('unknown-action', action.type)
  }

  return { actionSchemas, actionMethods: { validateAction, classifyAction, asRepair, act } }
}

/** Prefers the actions that take the given fields: `stop` on a member is not `stop-client`. */
function suggestAction(action: { readonly type: string }, schemas: ActionSchemas): string {
  const types = Object.keys(schemas)
  const fitting = types.filter(type => v.is(schemas[type], { ...action, type }))
  const hasFields = Object.keys(action).length > 1
  return suggestFewNames(action.type, hasFields && fitting.length > 0 ? fitting : types)
}

function schemaOf(type: string, fields: ActionFields): v.GenericSchema {
  return fields.kind === 'schema'
    ? (fields as v.GenericSchema)
    : strictFields({ type: v.literal(type), ...(fields as v.ObjectEntries) })
}
