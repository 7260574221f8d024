/** Places Elasticsearch's master-eligible nodes above their site's lane, the others below, and the footer. */
import type { ElasticView, NodeView } from '../../../sim/ui/elasticsearch.ts'
import { centreOf, grid, sceneLayout, type Box, type Point } from '../kit/layout.ts'
import { LANE_HEIGHT, withLanes } from '../lanes/layout.ts'

export type ElasticLayout = ReturnType<typeof elasticLayout>

export interface NodePlacement {
  readonly box: Box
  readonly centre: Point
  readonly radius: number
  /** The node's label. Its shard copies follow below. */
  readonly label: Point & { readonly width: number; readonly anchor?: 'start' }
  readonly copiesX: number
}

export const COPY_ROW_HEIGHT = 44
const CLIENT_ROW_HEIGHT = 46
const RADIUS = 42
const LABEL_HEIGHT = 34
const DETAIL_HEIGHT = 24
/** A voter needs room for its crown and its timer. */
const SHAPE_HEIGHTS = { voter: 144, server: 78 }
const MIN_WIDTH_WITH_LABEL_BESIDE = 240

export function elasticLayout(view: ElasticView, portrait: boolean, detail: boolean, narrow = false) {
  const votersIn = (site: string) => view.nodes.filter(node => node.site === site && node.eligible)
  const serversIn = (site: string) => view.nodes.filter(node => node.site === site && !node.eligible)
  const hasData = (site: string) => serversIn(site).length > 0
  const minWidth = view.nodes.some(node => node.name.length > 8) ? 300 : 130
  const shardCount = view.indices.reduce((sum, index) => sum + index.shards, 0)
  const textHeightOf = ({ data }: NodeView) =>
    LABEL_HEIGHT + (detail ? DETAIL_HEIGHT : 0) + (data ? shardCount * COPY_ROW_HEIGHT : 0)
  const clientsHeight = CLIENT_ROW_HEIGHT * view.clients.length
  const options = {
    portrait,
    narrow,
    gap: 80,
    shareOf: (site: string) => (view.sites.length === 2 || hasData(site) ? 1 : 0.8),
    footer: Math.max(120, 64 + clientsHeight),
  }

  // The heights depend on how many nodes fit in a row, so the widths come first.
  const { lanes } = withLanes(sceneLayout(view.sites, options), { portrait, hasData, heightAbove: () => 0 })
  function measure(members: readonly NodeView[]) {
    if (members.length === 0) return { columns: 1, height: 0 }
    const { width } = lanes[members[0].site].above
    const columns = Math.max(1, Math.min(members.length, Math.floor(width / minWidth)))
    const [shape, text] = [shapeHeightOf(members[0]), Math.max(...members.map(textHeightOf))]
    const rowHeight = width / columns >= MIN_WIDTH_WITH_LABEL_BESIDE ? Math.max(shape, text) : shape + text
    return { columns, height: Math.ceil(members.length / columns) * rowHeight }
  }
  const heightAbove = (site: string) =>
    Math.max(...(portrait ? [site] : view.sites).map(each => measure(votersIn(each)).height))
  const heightOf = (site: string) => heightAbove(site) + LANE_HEIGHT + measure(serversIn(site)).height
  const scene = withLanes(sceneLayout(view.sites, { ...options, heightOf }), { portrait, hasData, heightAbove })

  const nodes: Record<string, NodePlacement> = {}
  function place(members: readonly NodeView[], area: Box): void {
    const { columns, height } = measure(members)
    grid({ ...area, height }, members.length, columns).forEach((box, i) => {
      nodes[members[i].name] = placeNode(box, members[i], textHeightOf(members[i]))
    })
  }
  for (const site of view.sites) {
    place(votersIn(site), scene.lanes[site].above)
    place(serversIn(site), scene.lanes[site].below)
  }
  const status = { ...scene.result, height: scene.result.height - clientsHeight }
  const clients = grid({ ...status, y: status.y + status.height, height: clientsHeight }, view.clients.length, 1)
  return { ...scene, nodes, status, clients, singleShard: shardCount === 1 }
}

const shapeHeightOf = ({ eligible }: NodeView) => (eligible ? SHAPE_HEIGHTS.voter : SHAPE_HEIGHTS.server)

function placeNode(box: Box, node: NodeView, textHeight: number): NodePlacement {
  const y = box.y + (node.eligible ? 90 : 40)
  const { x } = centreOf(box)
  if (box.width < MIN_WIDTH_WITH_LABEL_BESIDE) {
    const label = { x, y: box.y + shapeHeightOf(node) + LABEL_HEIGHT / 2, width: box.width + 8 }
    return { box, centre: { x, y }, radius: RADIUS, label, copiesX: x }
  }
  const shapeWidth = 2 * RADIUS + 12
  const width = Math.min(box.width - shapeWidth + 8, node.name.length > 8 ? 260 : 180)
  const left = x - (shapeWidth + width) / 2
  const labelY = Math.min(y, box.y + box.height - textHeight + LABEL_HEIGHT / 2 + 4)
  return {
    box,
    centre: { x: left + RADIUS, y },
    radius: RADIUS,
    label: { x: left + shapeWidth + 6, y: labelY, width: width - 6, anchor: 'start' },
    copiesX: left + shapeWidth + 58,
  }
}
