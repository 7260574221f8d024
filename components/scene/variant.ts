import type { ComparisonVariant } from './renderer.ts'

/** The original description, but for `changes`. */
export function variantOf<D>(original: D, id: string, title: string, changes: Partial<D>): ComparisonVariant<D> {
  return { id, title, description: { ...original, ...changes } }
}
