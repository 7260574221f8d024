/**
 * Minimizes a failing list, such as a run's actions, with ddmin (Zeller & Hildebrandt, “Simplifying and isolating
 * failure-inducing input”, 2002). It tries chunks and their complements, from halves down to single items.
 */

/**
 * Returns the smallest failing list found in `maxTrials` trials, in the order of the original. `fails` must be
 * deterministic. Throws if the input does not fail.
 */
export function shrink<T>(items: readonly T[], fails: (items: readonly T[]) => boolean, maxTrials: number) {
  if (!fails(items)) throw new Error('only a list that fails can be shrunk')
  let trials = 1
  let smallest = items
  let chunkCount = Math.min(2, items.length)
  while (smallest.length > 0) {
    let smaller: readonly T[] | null = null
    for (const candidate of candidates(smallest, chunkCount)) {
      if (trials >= maxTrials) return smallest
      trials++
      if (fails(candidate)) {
        smaller = candidate
        break
      }
    }
    if (smaller) {
      // Restart from halves after reducing to a chunk. Keep the chunk size after reducing to a complement.
      chunkCount = smaller.length <= Math.ceil(smallest.length / chunkCount) ? 2 : Math.max(chunkCount - 1, 2)
      chunkCount = Math.min(chunkCount, smaller.length)
      smallest = smaller
    } else if (chunkCount === smallest.length) {
      return smallest
    } else {
      chunkCount = Math.min(chunkCount * 2, smallest.length)
    }
  }
  return smallest
}

/** Yields each chunk, then each complement. With two chunks, the complements would be duplicates. */
function* candidates<T>(items: readonly T[], chunkCount: number): Generator<readonly T[]> {
  const chunkStart = (chunk: number) => Math.floor((chunk * items.length) / chunkCount)
  const hasSingleItemChunks = chunkCount === items.length
  for (let i = 0; i < chunkCount && !hasSingleItemChunks; i++) yield items.slice(chunkStart(i), chunkStart(i + 1))
  for (let i = 0; i < chunkCount && (chunkCount > 2 || hasSingleItemChunks); i++)
    yield [...items.slice(0, chunkStart(i)), ...items.slice(chunkStart(i + 1))]
}
