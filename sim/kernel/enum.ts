/** Numbers a table's keys from 0. Traces store these numbers, so new keys go at the end. */
export const enumOf = <Key extends string>(table: Readonly<Record<Key, unknown>>) =>
  Object.fromEntries(Object.keys(table).map((key, code) => [key, code])) as Readonly<Record<Key, number>>
