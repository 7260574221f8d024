import { codesOf } from '../../kernel/event-table.ts'

/** Each name's position in the list, by its PascalCase form: the code of "no-node" is `NoNode`. */
export const codesOfNames = <Name extends string>(names: readonly Name[]): ReturnType<typeof codesOf<Name>> =>
  codesOf(Object.fromEntries(names.map(name => [name, null])) as Record<Name, null>)
