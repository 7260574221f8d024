/** Checks the facts of a French message, so that a test survives a rewording but not a wrong name, number or cause. */
import { expect } from 'vitest'

export type Fact = string | number

/** A number, a quoted name or a site's letter. Names such as m1 contain a number. */
const UNLISTED_FACT = /[\d«»]|(?<![\p{L}’])[A-E](?![\p{L}’])/u

/**
 * For `toEqual`. Matches a text that has these names, numbers and key words in this order, and no other number, quoted
 * name or site. A lower-case fact also matches at the start of a sentence. '…' stands for any text.
 */
export function stating(...facts: readonly Fact[]): unknown {
  return {
    $$typeof: Symbol.for('jest.asymmetricMatcher'),
    asymmetricMatch: (text: unknown) => typeof text === 'string' && states(normalize(text), facts),
    toAsymmetricMatcher: () => `a text stating ${JSON.stringify(facts)}`,
  }
}

/** For `toThrow`. */
export const errorStating = (...facts: readonly Fact[]) =>
  expect.objectContaining({ message: stating(...facts) }) as Error

function states(text: string, [fact, ...laterFacts]: readonly Fact[]): boolean {
  if (fact === undefined) return !UNLISTED_FACT.test(text)
  if (fact === '…') return [...text.matchAll(/^|(?<= )|$/g)].some(({ index }) => states(text.slice(index), laterFacts))
  return [...text.matchAll(patternOf(fact))].some(
    ({ 0: match, index }) =>
      !UNLISTED_FACT.test(text.slice(0, index)) && states(text.slice(index + match.length), laterFacts),
  )
}

/** The fact as whole words, with or without quotation marks. */
function patternOf(fact: Fact): RegExp {
  const text = normalize(String(fact))
  const escaped = text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')
  const flags = text === text.toLowerCase() ? 'giu' : 'gu'
  return new RegExp(`« ?${escaped} ?»|(?<![\\p{L}\\d])${escaped}(?![\\p{L}\\d])`, flags)
}

/** Plain spaces, and none inside a number. */
const normalize = (text: string) => text.replaceAll(/(?<=\d)\u202F(?=\d{3})/g, '').replaceAll(/\s/g, ' ')
