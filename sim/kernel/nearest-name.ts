/** Finds the name that a person probably meant, for error messages. */
import editDistance from 'damerau-levenshtein'

/** Ignores case and separators, so that "pre_vote", "Pre-Vote" and "pre.vote" all match `preVote`. */
export const canonicalName = (name: string): string => name.toLowerCase().replace(/[\s_.-]/g, '')

/** Longer input is not a misspelt name, and would be slow to compare. */
const MAX_LENGTH = 200

const MAX_LISTED = 12
const NEAREST_COUNT = 5

/** Returns the name that is fewest typing mistakes away, or else one that contains the input or is part of it. */
export function nearestName(input: string, names: readonly string[]): string | undefined {
  const typed = canonicalName(input.slice(0, MAX_LENGTH))
  const candidates = rankNames(input, names)
  const contains = (whole: string, part: string) => part.length >= 4 && whole.includes(part)
  return (
    candidates.find(
      ({ canonical, distance }) =>
        distance <= Math.ceil(Math.min(typed.length, canonical.length) / 3) && distance < typed.length,
    ) ?? candidates.find(({ canonical }) => contains(canonical, typed) || contains(typed, canonical))
  )?.name
}

/** The end of an error message: the nearest name or, if none is near, the names to choose from. */
export function suggestName(input: string, names: readonly string[]): string {
  if (names.length === 0) return ''
  const nearest = nearestName(input, names)
  if (nearest !== undefined) return ` : le nom le plus proche est « ${nearest} »`
  return ` (${names.join(', ')})`
}

/** Like `suggestName`, where the names are too many to read and are listed elsewhere. */
export function suggestFewNames(input: string, names: readonly string[]): string {
  if (names.length <= MAX_LISTED || nearestName(input, names)) return suggestName(input, names)
  const listed = rankNames(input, names)
    .slice(0, NEAREST_COUNT)
    .map(({ name }) => name)
  return ` (les plus proches, sur ${names.length} : ${listed.join(', ')})`
}

function rankNames(input: string, names: readonly string[]) {
  const typed = canonicalName(input.slice(0, MAX_LENGTH))
  return names
    .map(name => ({ name, canonical: canonicalName(name), distance: editDistance(typed, canonicalName(name)).steps }))
    .sort((a, b) => a.distance - b.distance)
}
