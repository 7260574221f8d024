import { pointAlong, type Point } from './layout.ts'

/** Where a message is along its route at time `at`, µs. */
export function transitPoint(route: readonly Point[], message: { sentAt: number; arrivesAt: number }, at: number) {
  return pointAlong(route, (at - message.sentAt) / Math.max(1, message.arrivesAt - message.sentAt))
}
