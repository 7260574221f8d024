/**
 * The structure of JSON values, for compatibility tests. It maps paths to types, such as `samples[].electedMs: number`,
 * and merges the fields and types of all the items of an array.
 */
export type Shape = Readonly<Record<string, string>>

/** @param values samples of one structure, such as the JSON lines that a command prints */
export function shapeOf(values: readonly unknown[]): Shape {
  const types = new Map<string, Set<string>>()
  const walk = (value: unknown, path: string): void => {
    const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value
    types.set(path, (types.get(path) ?? new Set()).add(type))
    if (Array.isArray(value)) for (const item of value) walk(item, `${path}[]`)
    else if (type === 'object')
      for (const [name, field] of Object.entries(value as object)) walk(field, path === '' ? name : `${path}.${name}`)
  }
  for (const value of values) walk(value, '')
  return Object.fromEntries([...types].map(([path, pathTypes]) => [path, [...pathTypes].sort().join('|')]))
}

/** Lists the released paths that were removed or changed type. Additions are allowed. */
export function breakingChanges(released: Shape, current: Shape): string[] {
  const stillHas = (path: string, types: string) =>
    types.split('|').every(type => current[path]?.split('|').includes(type))
  return Object.entries(released)
    .filter(([path, types]) => !stillHas(path, types))
    .map(([path, types]) => `${path}: ${types}, now ${current[path] ?? 'nothing'}`)
}

/** The paths of all definitions, properties and enum values of a JSON Schema. */
export function schemaNames(schema: object): string[] {
  const names = new Set<string>()
  const walk = (part: unknown, path: string): void => {
    if (typeof part !== 'object' || part === null) return
    for (const [key, value] of Object.entries(part) as [string, unknown][]) {
      if (key === 'properties' || key === '$defs') {
        for (const [name, field] of Object.entries(value as object)) {
          names.add(`${path}/${name}`)
          walk(field, `${path}/${name}`)
        }
      } else if (key === 'oneOf' && Array.isArray(value)) {
        for (const variant of value as { properties?: { type?: { const?: string } } }[])
          walk(variant, `${path}/${variant.properties?.type?.const ?? ''}`)
      } else if (key === 'enum' || key === 'const') {
        for (const literal of [value].flat()) names.add(`${path}=${String(literal)}`)
      } else if (!['not', 'if', 'propertyNames'].includes(key)) walk(value, path)
    }
  }
  walk(schema, '')
  return [...names].sort()
}
