/** Values shared by the simulation and its diagram. No imports here, so the diagram does not load the simulation. */

/**
 * Animation of a VM or disk copy moving to another site: `virtualDuration` µs of simulated time take `playbackMs` ms on
 * screen.
 */
export const TRANSFER_ANIMATION = { virtualDuration: 2_000_000, playbackMs: 1_200 } as const
