import * as v from 'valibot'
import { expect, expectTypeOf, it } from 'vitest'
import { createActionMethods, defineActions, type ActionOf } from './action-table.ts'
import { refuse } from './refusals.ts'
import { fields, integer } from './schema.ts'
import { FAILURE, REPAIR } from './search-words.ts'
import type { Kernel } from './world.ts'

interface Lamp {
  readonly normalLevel: number
  level: number
}

const ACTIONS = defineActions<Lamp>()({
  dim: {
    fields: { level: integer(0, 9) },
    kind: ({ level }, { normalLevel }) => (level < normalLevel ? 'fault' : 'repair'),
    asRepair: { undoes: ['dim'] },
    description: 'Règle la lampe.',
    searchWords: kind => (kind === 'fault' ? ['baiss'] : []),
    apply(lamp, _kernel, { level }) {
      if (lamp.level === level) return refuse('same-level', String(level))
      lamp.level = level
      return null
    },
  },
  look: {
    fields: v.variant('at', [
      fields({ type: v.literal('look'), at: v.literal('bulb') }),
      fields({ type: v.literal('look'), at: v.literal('meter'), digits: integer(1, 3) }),
    ]),
    kind: 'client',
    description: 'Regarde la lampe.',
    apply: () => null,
  },
})
const { actionSchemas, actionMethods } = createActionMethods(ACTIONS)
const { validateAction, classifyAction, asRepair, act } = actionMethods

const newLamp = (): Lamp => ({ normalLevel: 5, level: 5 })
const kernel = {} as Kernel

it('applies the action that the type names, and passes on its refusal', () => {
  const lamp = newLamp()
  expect(act(lamp, kernel, { type: 'dim', level: 2 })).toBeNull()
  expect(lamp.level).toBe(2)
  expect(act(lamp, kernel, { type: 'dim', level: 2 })).toEqual(refuse('same-level', '2'))
})

it.each(['smash', 'toString'])('refuses the unknown type %s', type => {
  expect(act(newLamp(), kernel, { type } as never)).toEqual(refuse('unknown-action', type))
  expect(validateAction({ type })).toContain('type')
})

it('validates the fields of each action and of each variant', () => {
  expect(validateAction({ type: 'dim', level: 9 })).toBeNull()
  expect(validateAction({ type: 'dim', level: 10 })).toContain('level')
  expect(validateAction({ type: 'dim', level: 9, at: 'bulb' })).toContain('at')
  expect(validateAction({ type: 'look', at: 'bulb' })).toBeNull()
  expect(validateAction({ type: 'look', at: 'meter' })).toContain('digits')
})

it('puts the description on the schema', () => {
  expect(v.getDescription(actionSchemas.look)).toBe(ACTIONS.look.description)
})

it('gives an action the search words of its kind, after its own', () => {
  const traitsOf = (action: ActionOf<typeof ACTIONS>) => classifyAction(newLamp(), action)
  expect(traitsOf({ type: 'dim', level: 2 })).toEqual({ kind: 'fault', searchWords: ['baiss', ...FAILURE] })
  expect(traitsOf({ type: 'dim', level: 5 })).toEqual({ kind: 'repair', searchWords: REPAIR })
  expect(traitsOf({ type: 'look', at: 'bulb' })).toEqual({ kind: 'client', searchWords: [] })
})

it('names the subject of an action by its declared fields, in any order', () => {
  const link = { fields: { from: v.string(), to: v.string(), note: v.string() }, description: '', apply: () => null }
  const wires = createActionMethods(defineActions<Lamp>()({ cut: { ...link, subject: ['from', 'to'], kind: 'fault' } }))
  const subjectOf = (from: string, to: string, note: string) =>
    wires.actionMethods.classifyAction(newLamp(), { type: 'cut', from, to, note }).subject
  expect(subjectOf('a', 'b', 'one')).toBe(subjectOf('b', 'a', 'other'))
  expect(subjectOf('a', 'b', 'one')).not.toBe(subjectOf('a', 'c', 'one'))
})

it('gives no repair traits to an action that declares none', () => {
  expect(asRepair(newLamp(), { type: 'dim', level: 5 })).toEqual({ undoes: ['dim'] })
  expect(asRepair(newLamp(), { type: 'look', at: 'bulb' })).toBeUndefined()
})

it('makes a misspelt subject or undone action a compile error', () => {
  const mend = { fields: { bulb: v.string() }, kind: 'repair', description: '', apply: () => null } as const
  // @ts-expect-error The field is `bulb`.
  defineActions<Lamp>()({ mend: { ...mend, subject: ['blub'] } })
  // @ts-expect-error This part of the table has no `smash`.
  defineActions<Lamp>()({ mend: { ...mend, asRepair: { undoes: ['smash'] } } })
  const part = defineActions<Lamp, 'smash'>()({ mend: { ...mend, asRepair: { undoes: ['smash'] } } })
  // @ts-expect-error Neither has the whole table.
  expect(createActionMethods(part).actionSchemas).toHaveProperty('mend')
})

it('makes a misspelt action, a missing field and a missing kind compile errors', () => {
  type Action = ActionOf<typeof ACTIONS>
  expectTypeOf<Action['type']>().toEqualTypeOf<'dim' | 'look'>()
  expectTypeOf<{ type: 'look'; at: 'meter'; digits: 1 }>().toExtend<Action>()
  expectTypeOf<{ type: 'look'; at: 'meter' }>().not.toExtend<Action>()
  expectTypeOf<{ type: 'dim'; level: '2' }>().not.toExtend<Action>()
  // @ts-expect-error `kind` is missing.
  defineActions<Lamp>()({ smash: { fields: {}, description: 'Casse la lampe.', apply: () => null } })
})
