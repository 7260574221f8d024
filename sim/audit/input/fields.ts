/** The fields that several kinds of object have. */
import * as v from 'valibot'
import { object, optional } from 'valibot'

/** Replaces control and bidirectional characters, which could rewrite a terminal's output. */
export const toPlainText = (text: string) => text.replace(/[\p{Cc}\p{Cf}]/gu, '\uFFFD')

export const list = <S extends v.GenericSchema>(item: S) => v.nullish(v.array(item), [])
/** An object that may be left out, like each of its fields. */
export const section = <E extends v.ObjectEntries>(entries: E) =>
  v.nullish(object(entries), (): v.InferInput<v.ObjectSchema<E, undefined>> => ({}) as never)
export const text = v.pipe(
  v.union([v.string(), v.number(), v.boolean()]),
  v.transform(value => toPlainText(String(value))),
  v.maxLength(320),
)
export const count = v.pipe(v.number(), v.integer(), v.minValue(0))
export const labels = v.nullish(v.record(v.string(), v.nullish(text, '')), {})

export const requirements = list(
  object({
    key: text,
    operator: v.picklist(['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']),
    values: list(text),
  }),
)
export const labelSelector = optional(
  object({ matchLabels: labels, matchExpressions: optional(v.unwrap(requirements)) }),
)

export const metadata = object({
  name: text,
  namespace: optional(text, 'default'),
  labels,
  deletionTimestamp: v.nullish(text),
  ownerReferences: list(
    object({ apiVersion: optional(text, 'apps/v1'), kind: text, name: text, controller: optional(v.boolean()) }),
  ),
})

export function annotatedMetadata<Name extends string>(...names: Name[]) {
  const entries = Object.fromEntries(names.map(name => [name, optional(text)]))
  return object({
    ...metadata.entries,
    annotations: v.nullish(object(entries as Record<Name, v.OptionalSchema<typeof text, undefined>>)),
  })
}

export const reference = object({ namespace: optional(text), name: text })

/** The `namespace/name` to which an object refers. */
export const keyIn = (owner: { namespace: string }, { namespace, name }: { namespace?: string; name: string }) =>
  `${namespace ?? owner.namespace}/${name}`
