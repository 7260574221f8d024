/** A steady flow: the same message, sent again and again along one route. Positions depend only on the flow clock. */
import { lengthOf, pointAlong, type Point } from './layout.ts'

export interface Flow {
  /** Ends where the messages do: at the receiver, or at the cut that stops them. */
  readonly route: readonly Point[]
  /** Between two departures. */
  readonly periodMs: number
  /** Delays every departure, so that flows of one period alternate. */
  readonly offsetMs?: number
  /** Canvas units per second. It is constant, so that no message jumps when a cut shortens the route. */
  readonly speed?: number
  /** How long a message stays at the end of the route, to show what became of it. */
  readonly lingerMs?: number
  /** Its arrow is enough in a still picture. */
  readonly isHiddenWhenStill?: boolean
}

export interface FlowMessage extends Point {
  /** On the flow clock, ms. */
  readonly sentAt: number
  readonly hasArrived: boolean
}

const DEFAULT_SPEED = 240

export const tripMsOf = ({ route, speed = DEFAULT_SPEED }: Flow): number => (1_000 * lengthOf(route)) / speed

/** The time since the latest departure. */
export const phaseMsOf = ({ periodMs, offsetMs = 0 }: Pick<Flow, 'periodMs' | 'offsetMs'>, nowMs: number): number =>
  (((nowMs - offsetMs) % periodMs) + periodMs) % periodMs

/** Newest first. A still picture (`nowMs` is null) has a message at the end if they linger there, else halfway. */
export function flowMessagesAt(flow: Flow, nowMs: number | null): FlowMessage[] {
  if (nowMs === null && flow.isHiddenWhenStill) return []
  const { route, periodMs, offsetMs = 0, lingerMs = 0 } = flow
  const tripMs = tripMsOf(flow)
  const now = nowMs ?? offsetMs + (lingerMs > 0 ? tripMs + lingerMs / 2 : tripMs / 2)
  const messages: FlowMessage[] = []
  for (let ageMs = phaseMsOf(flow, now); ageMs < tripMs + lingerMs; ageMs += periodMs)
    messages.push({ ...pointAlong(route, ageMs / tripMs), sentAt: now - ageMs, hasArrived: ageMs >= tripMs })
  return messages
}
