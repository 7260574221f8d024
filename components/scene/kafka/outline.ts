/** The SVG path around boxes that touch or overlap, with rounded corners. */
import { lengthOf, pointAlong, type Box, type Point } from '../kit/layout.ts'

const CORNER_RADIUS = 18

const contains = ({ x, y, width, height }: Box, point: Point) =>
  point.x > x && point.x < x + width && point.y > y && point.y < y + height

export function outlineOf(boxes: readonly Box[]): string {
  const edges = outerEdgesOf(boxes)
  let path = ''
  while (edges.length > 0) {
    const loop: Point[] = []
    let next = 0
    while (next >= 0) {
      const [[, end]] = edges.splice(next, 1)
      loop.push(end)
      next = edges.findIndex(([start]) => start.x === end.x && start.y === end.y)
    }
    path += roundedPath(loop)
  }
  return path
}

/** The boxes' sides make a grid. These are the edges, clockwise, between a covered cell and a free one. */
function outerEdgesOf(boxes: readonly Box[]): [Point, Point][] {
  const sorted = (values: number[]) => [...new Set(values.map(Math.round))].sort((a, b) => a - b)
  const xs = sorted(boxes.flatMap(({ x, width }) => [x, x + width]))
  const ys = sorted(boxes.flatMap(({ y, height }) => [y, y + height]))
  const corner = (i: number, j: number) => ({ x: xs[i], y: ys[j] })
  const isCovered = (i: number, j: number) =>
    boxes.some(box => contains(box, { x: (xs[i] + xs[i + 1]) / 2, y: (ys[j] + ys[j + 1]) / 2 }))
  const edges: [Point, Point][] = []
  for (const i of xs.keys()) {
    for (const j of ys.keys()) {
      if (!isCovered(i, j)) continue
      if (!isCovered(i, j - 1)) edges.push([corner(i, j), corner(i + 1, j)])
      if (!isCovered(i + 1, j)) edges.push([corner(i + 1, j), corner(i + 1, j + 1)])
      if (!isCovered(i, j + 1)) edges.push([corner(i + 1, j + 1), corner(i, j + 1)])
      if (!isCovered(i - 1, j)) edges.push([corner(i, j + 1), corner(i, j)])
    }
  }
  return edges
}

function roundedPath(loop: readonly Point[]): string {
  const neighboursOf = (points: readonly Point[], i: number) => [points.at(i - 1)!, points[(i + 1) % points.length]]
  const corners = loop.filter((_, i) => {
    const [before, after] = neighboursOf(loop, i)
    return before.x !== after.x && before.y !== after.y
  })
  const curves = corners.map((corner, i) => {
    const [start, end] = neighboursOf(corners, i).map(other =>
      pointAlong([corner, other], Math.min(0.5, CORNER_RADIUS / lengthOf([corner, other]))),
    )
    return `${start.x} ${start.y}Q${corner.x} ${corner.y} ${end.x} ${end.y}`
  })
  return `M${curves.join('L')}Z`
}
