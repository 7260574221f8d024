/** Values shared by the simulation and its diagram. No imports here, so the diagram does not load the simulation. */

/**
 * Animation of a VM or disk copy moving to another site: `virtualDuration` µs of simulated time take `playbackMs` ms on
 * screen.
 */
export const TRANSFER_ANIMATION = { virtualDuration: 2_000_000, playbackMs: 1_200 } as const
/** The storage's witness decides at once. Its vote is drawn just after that: the request, then the answer. */
export const WITNESS_VOTE_ANIMATION = { virtualDuration: 50_000, playbackMs: 2_400 } as const
/** A kubectl command on its way to the API. */
export const COMMAND_ANIMATION = { virtualDuration: 200, playbackMs: 1_000 } as const
/** From a kubectl command to its reply, while the API is up. */
export const RESPONSE_DELAY_MICROS = 50_000
/** The leader's exchange with a majority, drawn over the rest of that delay. */
export const COMMIT_ANIMATION = {
  virtualDuration: RESPONSE_DELAY_MICROS - COMMAND_ANIMATION.virtualDuration,
  playbackMs: 3_000,
} as const
