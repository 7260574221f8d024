/**
 * Orders what people do in different windows, with a hybrid logical clock. An input is stamped with the wall clock, or
 * later if the window has seen a later stamp, since the clocks of two devices can disagree.
 */

/** Greater is later. 0 is before any input. */
export type Stamp = number

/** Leaves room for what follows from an input without another one, which counts up by 1. */
const INPUT_STEP = 10

export function createClock() {
  let latest: Stamp = 0
  return {
    observe(stamp: Stamp): void {
      latest = Math.max(latest, stamp)
    },
    stampInput(): Stamp {
      latest = Math.max(Date.now(), latest + INPUT_STEP)
      return latest
    },
  }
}
