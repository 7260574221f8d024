/** Re-exports sim/kernel/durations.ts, which new code imports directly. */
export * from '../sim/kernel/durations.ts'
