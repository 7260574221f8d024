/** The platform's actions on pods and Nodes, and its clients' calls to the API. */
import * as v from 'valibot'
import { defineActions } from '../../../kernel/action-table.ts'
import { refuse } from '../../../kernel/refusals.ts'
import { fields, integer, text, type DataOf } from '../../../kernel/schema.ts'
import { KILL } from '../../../kernel/search-words.ts'
import { recordEvent, type Kernel, type Refusal } from '../../../kernel/world.ts'
import { LIMITS } from '../description.ts'
import { recordApiWrite } from '../disk-copies.ts'
import { RemovalCause } from '../enums.ts'
import { Code } from '../events/index.ts'
import { isApiUp, isRunning } from '../reachability.ts'
import { RESOURCES, type PlatformState } from '../state.ts'
import { sendRequest } from './kubectl.ts'
import { crashContainer } from './kubelet.ts'
import { forceDeletePod } from './pods.ts'
import { enqueueAll } from './work-queue.ts'

const REQUEST_LIMIT = 10_000

const name = text(LIMITS.name)
const podName = text(LIMITS.podName)
const kubectl = <Verb extends string, Entries extends v.ObjectEntries>(verb: Verb, entries: Entries) =>
  fields({ type: v.literal('kubectl'), client: name, verb: v.literal(verb), ...entries })

const kubectlSchema = v.variant(
  'verb',
  [
    kubectl('get', { resource: v.optional(v.picklist(RESOURCES, 'doit être « pods », « nodes » ou « events »')) }),
    // Creates a ConfigMap: one write, with no read before it.
    kubectl('create', {}),
    kubectl('deploy', { workload: name }),
    kubectl('scale', { workload: name, replicas: integer(0, LIMITS.replicas) }),
  ],
  'doit être « get », « create », « deploy » ou « scale »',
)

export const kubernetesActions = defineActions<PlatformState>()({
  'crash-pod': {
    fields: { pod: podName },
    kind: 'fault',
    description: 'Arrête le processus d’un conteneur.',
    searchWords: KILL,
    apply: (state, kernel, { pod }) => crashPod(state, kernel, pod),
  },
  'force-delete': {
    fields: { pod: podName },
    kind: 'intervention',
    asRepair: {},
    description: '`kubectl delete pod --force --grace-period=0`.',
    searchWords: KILL,
    apply: (state, kernel, { pod }) => forceDelete(state, kernel, pod),
  },
  'out-of-service': {
    fields: { node: name },
    kind: 'intervention',
    asRepair: {},
    description: 'Pose le taint `out-of-service` sur un nœud.',
    apply: (state, kernel, { node }) => setOutOfService(state, kernel, node, true),
  },
  'in-service': {
    fields: { node: name },
    kind: 'intervention',
    asRepair: {},
    description: 'Le retire.',
    apply: (state, kernel, { node }) => setOutOfService(state, kernel, node, false),
  },
  'delete-node': {
    fields: { node: name },
    kind: 'intervention',
    asRepair: ({ node }, state) => ({ isForbidden: state.objects.nodes[findNode(state, node)]?.ready }),
    description: '`kubectl delete node`.',
    apply: (state, kernel, { node }) => deleteNode(state, kernel, node),
  },
  // Scaling can make up for lost pods. The other verbs are everyday use.
  'kubectl': {
    fields: kubectlSchema,
    kind: ({ verb }) => (verb === 'scale' ? 'intervention' : 'client'),
    description: 'Un client appelle l’API.',
    apply: runKubectl,
  },
})

function crashPod(state: PlatformState, kernel: Kernel, name: string): Refusal | null {
  for (const vm of state.vms) {
    const container = vm.containers.find(c => state.podNames[c.pod] === name && c.ready)
    if (container === undefined || !isRunning(vm)) continue
    crashContainer(state, kernel, vm, container)
    return null
  }
  return refuse('not-running', name)
}

const findPodByName = (state: PlatformState, name: string) =>
  state.objects.pods.find(p => state.podNames[p.id] === name)

function forceDelete(state: PlatformState, kernel: Kernel, name: string): Refusal | null {
  if (!isApiUp(state)) return refuse('no-api', name)
  const pod = findPodByName(state, name)
  if (pod === undefined) return refuse('unknown-pod', name)
  forceDeletePod(state, kernel, pod, RemovalCause.Forced)
  recordApiWrite(state, kernel)
  return null
}

function setOutOfService(state: PlatformState, kernel: Kernel, name: string, isOutOfService: boolean): Refusal | null {
  if (!isApiUp(state)) return refuse('no-api', name)
  const node = findNode(state, name)
  if (node < 0) return refuse('unknown-node', name)
  const nodeObject = state.objects.nodes[node]
  if (nodeObject.outOfService === isOutOfService) return refuse(isOutOfService ? 'already-out' : 'not-out', name)
  nodeObject.outOfService = isOutOfService
  recordEvent(kernel, isOutOfService ? Code.OutOfService : Code.InService, node)
  recordApiWrite(state, kernel)
  enqueueAll(state, kernel)
  return null
}

/** The Node's pods stay in the API until the pod garbage collector removes them. */
function deleteNode(state: PlatformState, kernel: Kernel, name: string): Refusal | null {
  if (!isApiUp(state)) return refuse('no-api', name)
  const node = findNode(state, name)
  if (node < 0) return refuse('unknown-node', name)
  const nodeObject = state.objects.nodes[node]
  nodeObject.registered = false
  nodeObject.outOfService = false
  nodeObject.taintedAt = -1
  recordEvent(kernel, Code.NodeDeleted, node)
  recordApiWrite(state, kernel)
  enqueueAll(state, kernel)
  return null
}

const findNode = ({ objects, vms }: PlatformState, name: string) =>
  objects.nodes.findIndex(node => node.registered && vms[node.vm].name === name)

function runKubectl(state: PlatformState, kernel: Kernel, action: DataOf<typeof kubectlSchema>): Refusal | null {
  const client = state.description.clients?.findIndex(c => c.name === action.client) ?? -1
  if (client < 0) return refuse('unknown-client', action.client)
  if (state.requests.length >= REQUEST_LIMIT) return refuse('too-many-requests', action.client)
  const site = state.description.clients?.[client].site ?? ''
  if (state.isSiteLost[state.sites.indexOf(site)]) return refuse('site-down', site)
  if (action.verb === 'get' || action.verb === 'create') {
    const command =
      action.verb === 'get' ? { verb: action.verb, resource: action.resource ?? 'pods' } : { verb: action.verb }
    sendRequest(state, kernel, client, command)
    return null
  }
  const workload = state.workloads.findIndex(w => w.name === action.workload)
  if (workload < 0) return refuse('unknown-workload', action.workload)
  const { kind } = state.workloads[workload]
  if (action.verb === 'deploy' && kind !== 'deployment') return refuse('not-a-deployment', action.workload)
  if (kind === 'daemonset' || kind === 'pod') return refuse('not-scalable', action.workload)
  sendRequest(state, kernel, client, { ...action, workload })
  return null
}
