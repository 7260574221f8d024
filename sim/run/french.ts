/** Re-exports the French plural formatter for Vue composables, which may not import sim/kernel. */
export { plural } from '../kernel/plural.ts'
