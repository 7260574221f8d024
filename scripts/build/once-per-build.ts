/** A dozen plugins need the deck. `slidev build` reads it once, whereas the development server must see each edit. */
import process from 'node:process'

/** Callers share the result, so they must not change it. */
export function oncePerBuild<Args extends unknown[], Result>(read: (...args: Args) => Result): typeof read {
  if (process.argv[2] !== 'build') return read
  const results = new Map<string, Result>()
  return (...args) => {
    const key = JSON.stringify(args)
    if (!results.has(key)) results.set(key, read(...args))
    return results.get(key)!
  }
}
