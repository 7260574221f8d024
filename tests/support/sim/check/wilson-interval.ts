/**
 * 95 % Wilson score interval of a proportion (Wilson, 1927). Unlike the normal approximation, it stays within [0, 1]
 * and remains useful when all or none of the trials succeed.
 */
export function wilsonInterval(successes: number, trials: number): { readonly low: number; readonly high: number } {
  if (trials === 0) throw new Error('a share needs at least one case')
  const z = 1.959964
  const proportion = successes / trials
  const margin = z * Math.sqrt((proportion * (1 - proportion)) / trials + (z * z) / (4 * trials * trials))
  const [centre, scale] = [proportion + (z * z) / (2 * trials), 1 + (z * z) / trials]
  return { low: Math.max(0, (centre - margin) / scale), high: Math.min(1, (centre + margin) / scale) }
}
