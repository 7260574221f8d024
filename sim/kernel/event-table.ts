/**
 * Each world defines its events in one table: their fields, their group and sentence in the on-screen log, how long
 * playback dwells on them, and their mark on the timeline. This module derives the event codes, the typed field records
 * and the event methods of `World` from that table.
 */
import type { EventType, Importance, Landmark, SlowMotion, World } from './world.ts'

type FieldList = EventType['fields']
/** Field values as the trace stores them, in declaration order. */
type PackedFields = ArrayLike<number>
/** A pause in ms, an interval of virtual time to slow down, or null to play at idle speed. */
type ScreenTime = number | SlowMotion | null

export type EventFields<Name extends string> = { readonly [K in Name]: number }
type FieldsOf<Fields extends FieldList> = EventFields<Fields[number][0]>

/**
 * An event as its texts see it. A field whose kind has a lookup in `Names` holds a name, such as "m1". `ids` has every
 * field as a number.
 */
type NamedEvent<Names, Fields extends FieldList> = {
  readonly [Field in Fields[number] as Field[0]]: Field[1] extends keyof Names ? string : number
} & { readonly ids: FieldsOf<Fields> }

/** The fields that a text reads when it is written outside its event's definition. */
export type NamedFields<Named extends string, Numeric extends string = never> = Readonly<Record<Named, string>> &
  EventFields<Numeric> & { readonly ids: EventFields<Named> }

/** @typeParam Names lookups from ids to display names, built from the world's state. */
interface EventDefinition<Names, Fields extends FieldList = FieldList> {
  /** Name and kind of each field: at most ten, all 32-bit integers. */
  readonly fields: Fields
  readonly group: string | ((event: FieldsOf<Fields>) => string)
  /** How long playback dwells on the event. Default: null. */
  readonly screenTime?: ScreenTime | ((event: FieldsOf<Fields>) => ScreenTime)
  /** Priority in the narration. Default: 0, never narrated. */
  readonly importance?: Importance | ((event: FieldsOf<Fields>) => Importance)
  /** A French sentence that gives the event and its cause. */
  readonly narrate?: (event: NamedEvent<Names, Fields>, names: Names) => string | null
  readonly landmark?: (event: NamedEvent<Names, Fields>, names: Names) => Landmark | null
}

/** Definitions by event name. An event's position is its code, so new events go at the end. */
type EventTable<Names, T extends Record<string, FieldList>> = {
  readonly [Name in keyof T]: EventDefinition<Names, T[Name]>
}

/**
 * Types each event's callbacks from its `fields`. Curried so that `Names` is explicit while the fields are inferred.
 */
export const defineEvents =
  <Names>() =>
  <const T extends Record<string, FieldList>>(events: EventTable<Names, T>) =>
    events

type PascalCase<Name extends string> = Name extends `${infer Word}-${infer Rest}`
  ? `${Capitalize<Word>}${PascalCase<Rest>}`
  : Capitalize<Name>

/** Event codes by PascalCase name: the code of "isr-left" is `IsrLeft`. */
export function codesOf<Name extends string>(
  events: Readonly<Record<Name, unknown>>,
): Readonly<Record<PascalCase<Name>, number>> {
  const entries = Object.keys(events).map((name, code) => [toPascalCase(name), code])
  return Object.fromEntries(entries) as Record<PascalCase<Name>, number>
}

/** Names the fields of a trace row: `readFields(EVENTS['pod-bound'], row.fields).node`. */
export function readFields<Fields extends FieldList>(
  { fields }: { readonly fields: Fields },
  fieldValues: PackedFields,
): FieldsOf<Fields> {
  const event: Record<string, number> = {}
  for (let i = 0; i < fields.length; i++) event[fields[i][0]] = fieldValues[i]
  return event as FieldsOf<Fields>
}

export type EventMethods<S> = Required<
  Pick<
    World<unknown, S, unknown, unknown>,
    'eventTypes' | 'group' | 'slowMotionOf' | 'importance' | 'narrate' | 'landmark'
  >
>

/** Builds the members of `World` that describe events. Spread the result into the world. */
export function createEventMethods<S, Names, T extends Record<string, FieldList>>(
  events: EventTable<Names, T>,
  namesOf: (state: S) => Names,
): EventMethods<S> {
  const definitions: EventDefinition<Names>[] = Object.values(events)
  const views = definitions.map(({ fields }) => createFieldView(fields))
  const screenTimes = definitions.map(({ screenTime = null }) =>
    typeof screenTime === 'function' ? screenTime : toSlowMotion(screenTime),
  )

  function describe<Text>(
    toText: ((event: never, names: Names) => Text) | undefined,
    state: S,
    code: number,
    fieldValues: PackedFields,
  ) {
    if (toText === undefined) return null
    const names = namesOf(state)
    const lookups = names as Partial<Record<string, (id: number) => string>>
    const ids = readFields(definitions[code], fieldValues)
    const event: Record<string, unknown> = { ids }
    for (const [name, kind] of definitions[code].fields) event[name] = lookups[kind]?.(ids[name]) ?? ids[name]
    return toText(event as never, names)
  }

  return {
    eventTypes: Object.keys(events).map((name, code) => ({ name, fields: definitions[code].fields })),
    group(code, fieldValues) {
      const { group } = definitions[code]
      return typeof group === 'function' ? group(views[code](fieldValues)) : group
    },
    slowMotionOf(code, fieldValues) {
      const time = screenTimes[code]
      return typeof time === 'function' ? toSlowMotion(time(views[code](fieldValues))) : time
    },
    importance(code, fieldValues) {
      const { importance = 0 } = definitions[code]
      return typeof importance === 'function' ? importance(views[code](fieldValues)) : importance
    },
    narrate: (state, code, fieldValues) => describe(definitions[code].narrate, state, code, fieldValues),
    landmark: (state, code, fieldValues) => describe(definitions[code].landmark, state, code, fieldValues),
  }
}

export const fault = (text: string): Landmark => ({ kind: 'fault', text })
export const repair = (text: string): Landmark => ({ kind: 'repair', text })

export function requestLandmark({ request, ids }: NamedFields<'client', 'request'>, text: string): Landmark {
  return { kind: 'asked', request, by: ids.client, text }
}

/** @param title what the product calls its leader */
export function termStarted(owner: number, name: string, term: number, title: 'leader' | 'master'): Landmark {
  const labels = [`mandat ${term} · ${name}`, `${term} · ${name}`, String(term)]
  const screenReaderText = `mandat ${term}, ${title} ${name}`
  return { kind: 'leadership-started', owner, no: term, text: name, labels, screenReaderText }
}

/** A link's label, the same in both directions. */
export const linkLabel = (a: string, b: string) => (a < b ? `${a}–${b}` : `${b}–${a}`)

type LinkFields = readonly [readonly ['from', string], readonly ['to', string]]

export const NODE_PAIR_FIELDS = [
  ['from', 'node'],
  ['to', 'node'],
] as const

export const SITE_PAIR_FIELDS = [
  ['from', 'site'],
  ['to', 'site'],
] as const

/**
 * The events for cutting and healing a link, between two processes and between two sites.
 *
 * @param processFields the `from` and `to` fields, with the field kind that the world uses for its processes
 * @param cutScreenTimeMs how long playback pauses on a cut between processes
 */
export function linkEvents<Fields extends LinkFields>(processFields: Fields, cutScreenTimeMs: number) {
  const define = <PairFields extends LinkFields>(
    { fields, importance }: { fields: PairFields; importance: Importance },
    toLandmark: (link: string) => Landmark,
    screenTime: ScreenTime,
    describe: (from: string, to: string) => string,
  ) => ({
    fields,
    group: 'failures',
    screenTime,
    importance,
    narrate: ({ from, to }: NamedFields<'from' | 'to'>) => describe(from, to),
    landmark: ({ from, to }: NamedFields<'from' | 'to'>) => toLandmark(linkLabel(from, to)),
  })
  const processes = { fields: processFields, importance: 2 } as const
  const sites = { fields: SITE_PAIR_FIELDS, importance: 3 } as const
  const cut = (link: string) => fault(`${link} coupé`)
  const healed = (link: string) => repair(`${link} rétabli`)
  return {
    'link-cut': define(processes, cut, cutScreenTimeMs, (a, b) => `Plus rien ne passe de ${a} à ${b}.`),
    'link-healed': define(processes, healed, null, (a, b) => `Le lien de ${a} à ${b} est rétabli.`),
    'sites-cut': define(sites, cut, 400, (a, b) => `Plus rien ne passe du site ${a} au site ${b}.`),
    'sites-healed': define(sites, healed, 400, (a, b) => `Le lien du site ${a} au site ${b} est rétabli.`),
  }
}

/**
 * Like `readFields`, without allocating: playback asks for the screen time of every message. The record is reused,
 * so a callback must not keep it.
 */
function createFieldView(fields: FieldList): (fieldValues: PackedFields) => EventFields<string> {
  let current: PackedFields = []
  const view = {}
  // Its own prototype gives each view its own hidden class, which lets V8 inline the getters.
  Object.setPrototypeOf(view, {})
  fields.forEach(([name], i) => Object.defineProperty(view, name, { enumerable: true, get: () => current[i] }))
  return fieldValues => {
    current = fieldValues
    return view
  }
}

function toSlowMotion(time: ScreenTime): SlowMotion | null {
  return typeof time === 'number' ? { virtualDuration: 0, playbackMs: time } : time
}

function toPascalCase(name: string): string {
  return name.replace(/(?:^|-)(.)/g, (_, letter: string) => letter.toUpperCase())
}
