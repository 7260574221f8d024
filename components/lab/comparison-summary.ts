import type { Verdict } from '../scene/renderer.ts'

/** Says which of two clusters survives. With the tones of their cards, only 'bad' is a lasting failure. */
export function comparisonSummary(original: Verdict['tone'], variant: Verdict['tone']): string {
  if (original === 'bad' && variant === 'bad') return 'Aucun des deux ne s’en sort indemne.'
  if (original === 'bad') return 'Seule la variante s’en sort indemne.'
  return variant === 'bad' ? 'Seul le cluster d’origine s’en sort indemne.' : 'Jusqu’ici, les deux s’en sortent.'
}
