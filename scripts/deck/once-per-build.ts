/** Many steps need the deck. A build reads it once, whereas the development server must see each edit. */
import process from 'node:process'
import { isPublic } from './audience.ts'

/** True from the start in the process of `slidev build`. */
let isBuilding = process.argv[2] === 'build'

/** For our own commands, once they have applied their options. */
export function startBuild(): void {
  isBuilding = true
}

/** Callers share the result, so they must not change it. */
export function oncePerBuild<Args extends unknown[], Result>(read: (...args: Args) => Result): typeof read {
  // An export may build for both audiences.
  const readOnce = oncePerArguments((_isPublic: boolean, ...args: Args) => read(...args))
  return (...args) => (isBuilding ? readOnce(isPublic(), ...args) : read(...args))
}

/** For a function that reads nothing but its arguments, which are compared as JSON. */
export function oncePerArguments<Args extends unknown[], Result>(read: (...args: Args) => Result): typeof read {
  const results = new Map<string, Result>()
  return (...args) => {
    const key = JSON.stringify(args)
    if (!results.has(key)) results.set(key, read(...args))
    return results.get(key)!
  }
}
