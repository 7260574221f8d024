/** Builds the terminal text under the Kubernetes drawing: a manifest excerpt, or a kubectl command and its output. */
import { drawnSpreadConstraintOf } from '../../../../core/drawing/spread-subject.ts'
import type {
  EntryPointView,
  PlatformView,
  PodView,
  RequestView,
  TopologySpreadConstraint,
} from '../../../../sim/ui/platform.ts'
import type { TerminalLine } from '../../../../core/drawing/terminal-line.ts'
import { latestRequestOf } from './command.ts'
import { hasSpreadControlPlanes, podGroupingOf } from '../contents.ts'

interface Row {
  readonly name: string
  readonly status: string
  readonly healthy: boolean
}

/** Simulated time for which a command and its reply stay displayed before the default content returns. */
const REPLY_DISPLAY_MICROS = 1_500_000
const MAX_SPREAD_LINES = 4
const MAX_COMMAND_LENGTH = 48
const HEADINGS: Readonly<Record<string, readonly [name: string, status: string]>> = {
  nodes: ['NAME', 'STATUS'],
  pods: ['NAME', 'READY   STATUS'],
  events: ['REASON', 'OBJECT'],
}
const SPREAD_HEADING = 'topologySpreadConstraints:'
const ELLIPSIS: TerminalLine = { text: '…' }

const command = (text: string): TerminalLine => ({ kind: 'command', text })

/**
 * Empty when no command or setting is the point, unless `detail` asks for a terminal. `focus` may hold `kubectl`,
 * `labels`, `controlPlaneEndpoint` or `targetRef`, to show it, or fields of the spread constraint.
 */
export function terminalLines(
  view: PlatformView,
  at: number,
  focus: readonly string[],
  detail = false,
): TerminalLine[] {
  if (focus.includes('labels')) return labelLines(view)
  if (focus.includes('controlPlaneEndpoint') && view.entryPoint) return endpointLines(view.entryPoint)
  if (focus.includes('targetRef') && view.primary) return primaryLines(view.primary)
  const request = latestRequestOf(view)
  const spread = drawnSpreadConstraintOf(view)
  const outOfServiceNodes = view.nodes.filter(node => node.outOfService).map(node => node.name)
  if (request) {
    const isRecent = request.outcome === 'waiting' || at - request.answeredAt < REPLY_DISPLAY_MICROS
    // An older reply stays only while it agrees with whether the API is up, and no taint or manifest needs the room.
    const matchesApiStatus = (request.outcome === 'ok') === view.controlPlane.answers
    if (isRecent || (matchesApiStatus && !spread && outOfServiceNodes.length === 0))
      return [...commandLines(request.label), ...replyTo(request, view)]
  }
  if (outOfServiceNodes.length > 0) return taintLines(outOfServiceNodes)
  if (spread && !focus.includes('kubectl')) return spreadLines(spread, focus, detail)
  // Without customers or votes to count, nothing else would take the terminal's place.
  const hasStatus = view.service !== null || hasSpreadControlPlanes(view)
  if (hasStatus && !detail && !focus.includes('kubectl')) return []
  const isBeforeEvictions = podGroupingOf(view) === 'workload' && view.pods.every(pod => pod.status === 'Running')
  const resource = view.workloads.length === 0 || isBeforeEvictions ? 'nodes' : 'pods'
  return [command(`kubectl get ${resource}`), ...listingLines(view, resource)]
}

/** A longer line would be too small to read beside the clock. */
const MAX_STRIP_COLUMNS = 64

/** The same in the two wide lines of the map's strip. A command that `reword` makes too long keeps its own lines. */
export function stripLines(
  view: PlatformView,
  at: number,
  focus: readonly string[],
  reword: (text: string) => string,
): TerminalLine[] {
  const lines = terminalLines(view, at, focus)
  if (lines.at(0)?.text === SPREAD_HEADING) return spokenSpreadLines(view, focus)
  if (lines.length <= 2) return lines
  const [first, second, ...rest] = lines
  // Of a listing, the row that went wrong matters more than the headings.
  if (!first.text.endsWith('\\')) return [first, rest.find(({ kind }) => kind === 'error') ?? rest[0]]
  // kubectl's short name leaves room for the clock.
  const joined = first.text.slice(0, -1).replace('deployment/', 'deploy/') + second.text.trimStart()
  const isTooLong = reword(joined).length > Math.max(MAX_STRIP_COLUMNS, joined.length)
  return isTooLong ? [first, { text: second.text }, rest[0]] : [command(joined), rest[0]]
}

/** The field that is in focus or decides. Empty between a failure and the evictions, when none plays a part. */
function spokenSpreadLines(view: PlatformView, focus: readonly string[]): TerminalLine[] {
  const spread = drawnSpreadConstraintOf(view)!
  const keys = Object.keys(spread)
  const focused = keys.find(key => focus.includes(key))
  const isScheduling = view.pods.some(pod => pod.status !== 'Running')
  const isHealthy = view.vms.every(vm => vm.status === 'running') && !view.links.some(link => link.cut)
  if (!focused && !(view.controlPlane.answers && (isScheduling || isHealthy))) return []
  const strictKey = spread.nodeTaintsPolicy === 'Honor' ? 'nodeTaintsPolicy' : 'maxSkew'
  const key = focused ?? (spread.whenUnsatisfiable === 'DoNotSchedule' ? strictKey : 'whenUnsatisfiable')
  const fields = fieldLines(spread, focus)
  return [key === keys[0] ? { text: SPREAD_HEADING } : fields[0], fields[keys.indexOf(key)]]
}

/** A long command continues on a second line, with its last argument. */
function commandLines(text: string): TerminalLine[] {
  if (text.length <= MAX_COMMAND_LENGTH) return [command(text)]
  const lastSpace = text.lastIndexOf(' ')
  return [command(`${text.slice(0, lastSpace)} \\`), { kind: 'changed', text: `   ${text.slice(lastSpace)}` }]
}

/** The command for the first zone's workers. The others differ only by their names. */
function labelLines({ nodes }: PlatformView): TerminalLine[] {
  const labelled = nodes.find(node => node.zone)
  if (!labelled) return []
  const { zone, region } = labelled
  const names = nodes.filter(node => node.zone === zone).map(node => node.name)
  return [
    command(`kubectl label node ${names.join(' ')} \\`),
    ...(region ? [{ text: `  topology.kubernetes.io/region=${region} \\` }] : []),
    { kind: 'changed', text: `  topology.kubernetes.io/zone=${zone}` },
  ]
}

const endpointLines = ({ sites }: EntryPointView): TerminalLine[] => [
  { text: 'kind: ClusterConfiguration' },
  { kind: 'changed', text: `controlPlaneEndpoint: ${sites.length > 1 ? 'api' : `lb-${sites[0].toLowerCase()}`}:6443` },
]

const primaryLines = (pod: string): TerminalLine[] => [
  { text: 'kind: EndpointSlice' },
  { kind: 'changed', text: `targetRef: {kind: Pod, name: ${pod}}` },
]

function fieldLines(spread: TopologySpreadConstraint, focus: readonly string[]): TerminalLine[] {
  // The line that changes the outcome stands out while that outcome plays.
  const isStressed = (key: string) => focus.includes(key) || key === 'nodeTaintsPolicy'
  return Object.entries(spread).map(([key, value], i): TerminalLine => {
    const flowYaml = JSON.stringify(value).replaceAll('"', '').replace(/[:,]/g, '$& ')
    return { text: `${i === 0 ? '-' : ' '} ${key}: ${flowYaml}`, kind: isStressed(key) ? 'changed' : 'output' }
  })
}

/** A phone has room for four fields. Of a longer constraint, it shows the first and the last. */
function spreadLines(spread: TopologySpreadConstraint, focus: readonly string[], detail: boolean): TerminalLine[] {
  const fields = fieldLines(spread, focus)
  const fits = fields.length <= MAX_SPREAD_LINES + Number(detail)
  return [{ text: SPREAD_HEADING }, ...(fits ? fields : [fields[0], { text: '  # …' }, fields.at(-1)!])]
}

/** Kubernetes reads only the taint's key and effect, so its usual value is left out to fit one line. */
const taintLines = (nodes: readonly string[]): TerminalLine[] => [
  command(`kubectl taint node ${nodes.join(' ')} \\`),
  { kind: 'changed', text: '  node.kubernetes.io/out-of-service:NoExecute' },
]

function replyTo({ id, outcome, error, command: sentCommand }: RequestView, view: PlatformView): TerminalLine[] {
  if (outcome === 'waiting') return [ELLIPSIS]
  if (outcome === 'failed') return [errorLine(error)]
  if (sentCommand.verb === 'get') return listingLines(view, sentCommand.resource)
  if (sentCommand.verb === 'create') return [{ kind: 'success', text: `configmap/test-${id} created` }]
  const { kind, name } = view.workloads[sentCommand.workload]
  return [
    { kind: 'success', text: `${kind}.apps/${name} ${sentCommand.verb === 'scale' ? 'scaled' : 'image updated'}` },
  ]
}

/** Keeps the first clause of kubectl's message. */
const errorLine = (error: string): TerminalLine => ({
  kind: 'error',
  text: `${error.split(/(?<!^error): | - | the server was/)[0]}: …`,
})

/**
 * An excerpt of `kubectl get`, in its columns and its order. Few rows fit, so those that went wrong are kept first. An
 * ellipsis marks a list that goes on.
 */
function listingLines(view: PlatformView, resource: string): TerminalLine[] {
  const { answers: isApiUp, up: runningCount, quorum, error } = view.controlPlane
  if (!isApiUp) return [runningCount >= quorum && !view.entryPoint?.isDown ? ELLIPSIS : errorLine(error)]
  const maxRows = drawnSpreadConstraintOf(view) ? 3 : 2
  const rows = rowsOf(view, resource)
  const visibleRows = rows.slice(0, maxRows)
  if (resource !== 'events') visibleRows.sort((a, b) => (a.name < b.name ? -1 : 1))
  const [nameHeading, statusHeading] = HEADINGS[resource]
  const width = Math.max(nameHeading.length, ...visibleRows.map(({ name }) => name.length))
  return [
    { text: `${nameHeading.padEnd(width)}   ${statusHeading}` },
    ...visibleRows.map(({ name, status, healthy }, i): TerminalLine => ({
      kind: healthy ? 'success' : 'error',
      text: `${name.padEnd(width)}   ${status}${i === maxRows - 1 && rows.length > maxRows ? '   …' : ''}`,
    })),
  ]
}

function rowsOf(view: PlatformView, resource: string): Row[] {
  if (resource === 'events')
    return view.events.toReversed().map(e => ({ name: e.reason, status: e.object, healthy: e.type === 'Normal' }))
  if (resource === 'nodes')
    return [...view.nodes, ...view.controlPlaneNodes]
      .filter(node => node.registered)
      .sort((a, b) => Number(a.ready) - Number(b.ready))
      .map(({ name, ready }) => ({ name, status: ready ? 'Ready' : 'NotReady', healthy: ready }))
  const isRunning = (pod: PodView) => pod.status === 'Running'
  return [...view.pods.filter(pod => !isRunning(pod)).reverse(), ...view.pods.filter(isRunning)].map(pod => ({
    name: pod.name,
    status: `${pod.ready}     ${pod.status}`,
    healthy: isRunning(pod),
  }))
}
