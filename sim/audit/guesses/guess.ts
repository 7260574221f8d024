/** Builds the patterns that guess a role from a name. `guesses.test.ts` has examples of each. */

/** Each word is the source of a regular expression. */
type Words = readonly string[]

/** Matches a name, in any case, that contains, ends with or equals one of the words. */
export function nameThat({
  contains = [],
  endsWith = [],
  equals = [],
}: Partial<Record<'contains' | 'endsWith' | 'equals', Words>>): RegExp {
  const alternatives = [...contains, ...endsWith.map(word => `${word}$`), ...equals.map(word => `^${word}$`)]
  return new RegExp(alternatives.join('|'), 'i')
}

export const anyOf = (...words: Words) => `(?:${words.join('|')})`
