/** Quantiles and the two-sample Kolmogorov–Smirnov test. */

/** The value below which a share `q` (0 to 1) of the samples lies, by linear interpolation. */
export function quantile(samples: readonly number[], q: number): number {
  if (samples.length === 0) throw new Error('a quantile needs at least one sample')
  const sorted = [...samples].sort((a, b) => a - b)
  const rank = q * (sorted.length - 1)
  const low = Math.floor(rank)
  const high = Math.ceil(rank)
  return sorted[low] + (rank - low) * (sorted[high] - sorted[low])
}

/**
 * Two-sample Kolmogorov–Smirnov test: the largest distance between the two empirical distributions,
 * and the asymptotic probability of one at least as large if both samples come from one
 * distribution (Numerical Recipes, §14.3, with Stephens' correction for small samples).
 */
export function kolmogorovSmirnov(
  sampleA: readonly number[],
  sampleB: readonly number[],
): { readonly distance: number; readonly p: number } {
  if (sampleA.length === 0 || sampleB.length === 0) throw new Error('the test needs two samples')
  const sortedA = [...sampleA].sort((m, n) => m - n)
  const sortedB = [...sampleB].sort((m, n) => m - n)
  let distance = 0
  let i = 0
  let j = 0
  while (i < sortedA.length && j < sortedB.length) {
    const value = Math.min(sortedA[i], sortedB[j])
    while (i < sortedA.length && sortedA[i] <= value) i++
    while (j < sortedB.length && sortedB[j] <= value) j++
    distance = Math.max(distance, Math.abs(i / sortedA.length - j / sortedB.length))
  }
  const sqrtEffectiveSize = Math.sqrt((sortedA.length * sortedB.length) / (sortedA.length + sortedB.length))
  return { distance, p: kolmogorovTailProbability((sqrtEffectiveSize + 0.12 + 0.11 / sqrtEffectiveSize) * distance) }
}

function kolmogorovTailProbability(lambda: number): number {
  // The alternating series does not converge near 0, where the answer is 1.
  if (lambda < 0.2) return 1
  let sum = 0
  for (let k = 1; k <= 100; k++) {
    const term = exponential(-2 * k * k * lambda * lambda)
    sum += k % 2 === 1 ? term : -term
    if (term < 1e-12) break
  }
  return Math.min(1, Math.max(0, 2 * sum))
}

/** exp(x) for x ≤ 0 by Taylor series, because Math.exp differs in its last bit between JavaScript engines. */
function exponential(x: number): number {
  if (x < -40) return 0
  let term = 1
  let sum = 1
  for (let n = 1; n < 200; n++) {
    term *= -x / n
    sum += term
  }
  return 1 / sum
}
