/** Values shared by the simulation and its diagram. No imports here, so the diagram does not load the simulation. */

/** Animation of a VM or disk copy moving to another site: `span` µs of simulated time take `wall` ms on screen. */
export const TRANSFER_ANIMATION = { span: 2_000_000, wall: 1_200 } as const
