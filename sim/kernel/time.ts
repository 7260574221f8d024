/** Units of time. */

/** Accepts any plain number, but a number of another unit is a type error. */
type InUnit<Unit> = number & { readonly unit?: Unit }

/**
 * Virtual time in microseconds since the run began. Integers avoid rounding differences between JavaScript engines;
 * 2^53 µs is 285 years.
 */
export type Micros = InUnit<'µs'>
export type Millis = InUnit<'ms'>
export type Seconds = InUnit<'s'>

export const MS: Micros = 1_000
export const SECOND: Micros = 1_000_000
export const MINUTE: Micros = 60_000_000
export const HOUR: Micros = 3_600_000_000
export const DAY: Micros = 86_400_000_000
