/**
 * Geometry of messages in the etcd drawing: the curved path between two members or clients, and a message's
 * position on it at a given time.
 */
import type { Point } from './kit/layout.ts'

export interface MessageCurve {
  readonly from: Point
  readonly controlPoint: Point
  readonly to: Point
  /** Curve parameters (0 to 1) at the sender's edge and at the receiver's edge. */
  readonly startParameter: number
  readonly endParameter: number
}

export interface EndpointPositions {
  readonly members: Readonly<Record<string, Point & { readonly outline: { readonly radius: number } }>>
  readonly clients: Readonly<Record<string, Point>>
  readonly hasLogs?: boolean
}

export const CLIENT_RADIUS = 17

/** Curve height for each direction, so that opposite messages do not overlap. `SLOPE` adds height with length. */
const CURVE_HEIGHTS = { backward: 18, forward: 44 }
const SLOPE = 0.22
/** Replaces `SLOPE` for members on different rows, which have no member between them. */
const CROSS_ROW_SLOPE = 0.06

/** Logs push the members up: a higher curve would lie on the site's roof. */
const MAX_HEIGHTS_WITH_LOGS = { backward: 106, forward: 116 }

/** Half the height of a labelled message. */
const CLEARANCE = 18

const cache = new WeakMap<EndpointPositions, Map<string, MessageCurve | null>>()

/** Null when the sender or the receiver is not in the scene. */
export function curveBetween(layout: EndpointPositions, from: string, to: string): MessageCurve | null {
  let curves = cache.get(layout)
  if (!curves) cache.set(layout, (curves = new Map()))
  const key = JSON.stringify([from, to])
  let curve = curves.get(key)
  if (curve === undefined) curves.set(key, (curve = computeCurve(layout, from, to)))
  return curve
}

function computeCurve(layout: EndpointPositions, from: string, to: string): MessageCurve | null {
  const [a, b] = [circleOf(layout, from), circleOf(layout, to)]
  if (!a || !b) return null
  const controlPoint = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }
  if (from in layout.members && to in layout.members) {
    const [dx, dy] = [b.x - a.x, b.y - a.y]
    const length = Math.hypot(dx, dy) || 1
    const isSteep = Math.abs(dy) > Math.abs(dx)
    // Horizontal curves bend up and vertical ones bend right, in both directions.
    const isForward = isSteep ? dy > 0 : dx > 0
    const direction = isForward ? 'forward' : 'backward'
    const curveHeight = Math.min(
      CURVE_HEIGHTS[direction] + length * (Math.abs(dy) > 1 ? CROSS_ROW_SLOPE : SLOPE),
      layout.hasLogs ? MAX_HEIGHTS_WITH_LOGS[direction] : Infinity,
    )
    controlPoint.x += ((isForward ? dy : -dy) / length) * curveHeight
    controlPoint.y -= ((isForward ? dx : -dx) / length) * curveHeight
  } else {
    // A quadratic curve rises half as high as its control point.
    controlPoint.y -= 2 * heightToClear(layout, a, b)
  }
  const curve = { from: a, controlPoint, to: b }
  return {
    ...curve,
    startParameter: parameterAtRadius(curve, a.radius),
    endParameter: 1 - parameterAtRadius({ from: b, controlPoint, to: a }, b.radius),
  }
}

/** How far the middle of a client's message must rise to pass above the members that stand in its way. */
function heightToClear({ members }: EndpointPositions, from: Point, to: Point): number {
  const heights = Object.values(members).map(({ x, y, outline: { radius } }) => {
    const share = (x - from.x) / (to.x - from.x)
    const lineY = from.y + share * (to.y - from.y)
    const isInTheWay =
      Math.min(Math.abs(x - from.x), Math.abs(x - to.x)) > radius &&
      share > 0 &&
      share < 1 &&
      Math.abs(lineY - y) < radius
    return isInTheWay ? (lineY - (y - radius - CLEARANCE)) / (4 * share * (1 - share)) : 0
  })
  return Math.max(0, ...heights)
}

function circleOf(
  { members, clients }: EndpointPositions,
  name: string,
): (Point & { readonly radius: number }) | undefined {
  const member = members[name]
  if (member) return { x: member.x, y: member.y, radius: member.outline.radius }
  return clients[name] && { x: clients[name].x, y: clients[name].y, radius: CLIENT_RADIUS }
}

type Curve = Pick<MessageCurve, 'from' | 'controlPoint' | 'to'>

/** Finds by bisection the parameter at which the curve is `radius` from its start, short of its middle. */
function parameterAtRadius(curve: Curve, radius: number): number {
  let [low, high] = [0, 0.45]
  for (let i = 0; i < 12; i++) {
    const share = (low + high) / 2
    const { x, y } = pointOn(curve, share)
    if (Math.hypot(x - curve.from.x, y - curve.from.y) < radius) low = share
    else high = share
  }
  return high
}

/** The point at a curve parameter from 0 to 1. */
export function pointOn({ from, controlPoint, to }: Curve, share: number): Point {
  const rest = 1 - share
  return {
    x: rest * rest * from.x + 2 * rest * share * controlPoint.x + share * share * to.x,
    y: rest * rest * from.y + 2 * rest * share * controlPoint.y + share * share * to.y,
  }
}

/** The position of a message at time `at`, between the sender's edge and the receiver's. */
export function positionAt(curve: MessageCurve, sentAt: number, arrivesAt: number, at: number): Point {
  const share = arrivesAt > sentAt ? Math.min(Math.max((at - sentAt) / (arrivesAt - sentAt), 0), 1) : 1
  return pointOn(curve, curve.startParameter + share * (curve.endParameter - curve.startParameter))
}

export const pathOf = ({ from, controlPoint, to }: MessageCurve) =>
  `M${from.x} ${from.y}Q${controlPoint.x} ${controlPoint.y} ${to.x} ${to.y}`
