/** Builds the terminal text under the Kubernetes drawing: a manifest excerpt, or a kubectl command and its output. */
import type { TopologySpreadConstraint } from '../../../sim/worlds/platform/kubernetes/api-types.ts'
import type { EntryPointView, PlatformView, PodView, RequestView } from '../../../sim/worlds/platform/view.ts'
import type { TerminalLine } from '../kit/text.ts'
import { podGroupingOf, soleSpreadConstraintOf } from './contents.ts'

interface Row {
  readonly name: string
  readonly status: string
  readonly healthy: boolean
}

/** Simulated time for which a command and its reply stay displayed before the default content returns. */
const REPLY_DISPLAY_MICROS = 1_500_000
const MAX_SPREAD_LINES = 5
const MAX_NAMES_LENGTH = 30
const ELLIPSIS: TerminalLine = { text: '…' }

const command = (text: string): TerminalLine => ({ kind: 'command', text })

/** `focus` may hold `labels`, `controlPlaneEndpoint` or `targetRef`, to show it, or fields of the spread constraint. */
export function terminalLines(view: PlatformView, at: number, focus: readonly string[]): TerminalLine[] {
  if (focus.includes('labels')) return labelLines(view)
  if (focus.includes('controlPlaneEndpoint') && view.entryPoint) return endpointLines(view.entryPoint)
  if (focus.includes('targetRef') && view.primary) return primaryLines(view.primary)
  const request = view.clients.flatMap(client => client.requests).sort((a, b) => b.id - a.id)[0]
  const spread = soleSpreadConstraintOf(view)
  const outOfServiceNodes = view.nodes.filter(node => node.outOfService).map(node => node.name)
  if (request) {
    const isRecent = request.outcome === 'waiting' || at - request.answeredAt < REPLY_DISPLAY_MICROS
    // An older reply stays only while it agrees with whether the API is up, and no taint or manifest needs the room.
    const matchesApiStatus = (request.outcome === 'ok') === view.controlPlane.answers
    if (isRecent || (matchesApiStatus && !spread && outOfServiceNodes.length === 0))
      return [command(request.label), ...replyTo(request, view)]
  }
  if (outOfServiceNodes.length > 0) return taintLines(outOfServiceNodes)
  if (spread) return spreadLines(spread, focus)
  const isBeforeEvictions = podGroupingOf(view) === 'workload' && view.pods.every(pod => pod.status === 'Running')
  const resource = view.workloads.length === 0 || isBeforeEvictions ? 'nodes' : 'pods'
  return [command(`kubectl get ${resource}`), ...listingLines(view, resource)]
}

function labelLines(view: PlatformView): TerminalLine[] {
  const nodes = [...view.controlPlaneNodes, ...view.nodes]
  const zones = [...new Set(nodes.map(node => node.zone))].filter(Boolean)
  return zones.slice(0, 2).flatMap(zone => {
    const zoneNodes = nodes.filter(node => node.zone === zone)
    const { region } = zoneNodes[0]
    return [
      command(`kubectl label node ${zoneNodes.map(node => node.name).join(' ')} \\`),
      ...(region ? [{ text: `    topology.kubernetes.io/region=${region} \\` }] : []),
      { kind: 'changed' as const, text: `    topology.kubernetes.io/zone=${zone}` },
    ]
  })
}

const endpointLines = ({ sites }: EntryPointView): TerminalLine[] => [
  { text: 'kind: ClusterConfiguration' },
  { kind: 'changed', text: `controlPlaneEndpoint: ${sites.length > 1 ? 'api' : `lb-${sites[0].toLowerCase()}`}:6443` },
]

const primaryLines = (pod: string): TerminalLine[] => [
  { text: 'kind: EndpointSlice' },
  { kind: 'changed', text: `targetRef: {kind: Pod, name: ${pod}}` },
]

function spreadLines(spread: TopologySpreadConstraint, focus: readonly string[]): TerminalLine[] {
  const fields = Object.entries(spread).map(([key, value], i): TerminalLine => {
    const flowYaml = JSON.stringify(value).replaceAll('"', '').replace(/[:,]/g, '$& ')
    return { text: `${i === 0 ? '-' : ' '} ${key}: ${flowYaml}`, kind: focus.includes(key) ? 'changed' : 'output' }
  })
  return [
    { text: 'topologySpreadConstraints:' },
    ...(fields.length > MAX_SPREAD_LINES ? [...fields.slice(0, MAX_SPREAD_LINES - 1), ELLIPSIS] : fields),
  ]
}

/** The last line is not indented, so that a shell joins it to the taint's key. */
const taintLines = (nodes: readonly string[]): TerminalLine[] => [
  command(`kubectl taint node ${nodes.join(' ')} \\`),
  { kind: 'changed', text: 'node.kubernetes.io/out-of-service=\\' },
  { kind: 'changed', text: 'nodeshutdown:NoExecute' },
]

function replyTo({ id, outcome, error, command: sentCommand }: RequestView, view: PlatformView): TerminalLine[] {
  if (outcome === 'waiting') return [ELLIPSIS]
  if (outcome === 'failed') return [errorLine(error)]
  if (sentCommand.verb === 'get') return listingLines(view, sentCommand.resource)
  if (sentCommand.verb === 'create') return [{ kind: 'success', text: `configmap/test-${id} created` }]
  const { kind, name } = view.workloads[sentCommand.workload]
  return [{ kind: 'success', text: `${kind}.apps/${name} ${sentCommand.verb === 'scale' ? 'scaled' : 'restarted'}` }]
}

/** Keeps the first clause of kubectl's message. */
const errorLine = (error: string): TerminalLine => ({
  kind: 'error',
  text: `${error.split(/(?<!^error): | - | the server was/)[0]}: …`,
})

/** The first rows of `kubectl get`. An ellipsis marks a list that goes on. */
function listingLines(view: PlatformView, resource: string): TerminalLine[] {
  const { answers: isApiUp, up: runningCount, quorum, error } = view.controlPlane
  if (!isApiUp) return [runningCount >= quorum && !view.entryPoint?.isDown ? ELLIPSIS : errorLine(error)]
  const maxRows = view.service ? 2 : 3
  const allRows = rowsOf(view, resource)
  const rows = resource === 'nodes' && allRows.length > maxRows ? groupByStatus(allRows) : allRows
  const visibleRows = rows.slice(0, maxRows)
  const width = Math.max(...visibleRows.map(({ name }) => name.length))
  return visibleRows.map(({ name, status, healthy }, i) => ({
    kind: healthy ? 'success' : 'error',
    text: `${name.padEnd(width)}   ${status}${i === visibleRows.length - 1 && rows.length > visibleRows.length ? '   …' : ''}`,
  }))
}

/** One row for the nodes of each status, so that none that is NotReady falls below the last line. */
function groupByStatus(rows: readonly Row[]): Row[] {
  const groups = [false, true].map(healthy => rows.filter(row => row.healthy === healthy))
  return groups
    .filter(group => group.length > 0)
    .map(group => {
      const names = group.map(row => row.name).join(' ')
      return { ...group[0], name: names.length > MAX_NAMES_LENGTH ? `${group[0].name} (+${group.length - 1})` : names }
    })
}

function rowsOf(view: PlatformView, resource: string): Row[] {
  if (resource === 'events')
    return view.events.toReversed().map(e => ({ name: e.reason, status: e.object, healthy: e.type === 'Normal' }))
  if (resource === 'nodes')
    return [...view.nodes, ...view.controlPlaneNodes]
      .filter(node => node.registered)
      .map(({ name, ready }) => ({ name, status: ready ? 'Ready' : 'NotReady', healthy: ready }))
  // Few rows fit, so the pods that most recently went wrong come first.
  const isRunning = (pod: PodView) => pod.status === 'Running'
  return [...view.pods.filter(pod => !isRunning(pod)).reverse(), ...view.pods.filter(isRunning)].map(pod => ({
    name: pod.name,
    status: `${pod.ready}   ${pod.status}`,
    healthy: isRunning(pod),
  }))
}
