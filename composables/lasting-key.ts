/** The storage keys of values that must outlive a change of the deck's title. */
import { parseStored } from './persisted.ts'
import { deckId } from './slidev.ts'

/**
 * Returns the key of a value, and moves there what earlier releases saved under a key with the deck's title.
 *
 * @param shape template that a stored value must match; see `matchesShape`
 * @param merge combines the saved values. That of the present title, if any, is the last
 */
export function lastingKey<T>(name: string, shape: T, merge: (values: T[]) => T): string {
  const suffix = ` ${import.meta.env.BASE_URL} · ${name}`
  const key = `Deux sites, trois voix${suffix}`
  const read = (each: string) => parseStored(shape, localStorage.getItem(each))
  try {
    const titledKeys = Object.keys(localStorage)
      .filter(each => each !== key && each.endsWith(suffix) && read(each) !== null)
      .sort((a, b) => Number(a.startsWith(deckId)) - Number(b.startsWith(deckId)))
    if (titledKeys.length === 0) return key
    const values = [key, ...titledKeys].map(read).filter(value => value !== null)
    localStorage.setItem(key, JSON.stringify(merge(values)))
    for (const each of titledKeys) localStorage.removeItem(each)
  } catch {
    // Storage is denied or full: the old entries stay where they are.
  }
  return key
}
