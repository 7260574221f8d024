/** Translates a Pod into the simulator's fields, and lists what the simulator cannot express. */
import type { PodAffinityTerm, PodFields } from '../../worlds/platform/kubernetes/api-types.ts'
import { MILLI_SCALE, parseQuantity } from '../../worlds/platform/kubernetes/quantity.ts'
import { requirementsOf } from '../../worlds/platform/kubernetes/selectors.ts'
import type { Pod } from '../input/objects.ts'
import type { Signs } from '../model/types.ts'

type Spec = Pod['spec']

/** Pods are read rather than templates, because admission adds sidecars, requests and tolerations. */
export function toPodFields(pods: readonly Pod[]): PodFields {
  const [{ metadata, spec }] = pods
  const largestRequest = (resource: string, scale: number) =>
    Math.max(...pods.map(pod => requestOf(pod.spec, resource, scale, pod.status)))
  const containers = [...spec.containers, ...spec.initContainers]
  const scalarNames = containers
    .flatMap(container => Object.keys(container.resources.requests))
    .filter(name => name !== 'cpu' && name !== 'memory')
  // Namespace labels are not in the dump, so such a term is assumed to repel the pods of every namespace.
  const antiAffinity = termsOf(spec, 'podAntiAffinity').map(term =>
    usesNamespaceLabels(term) ? { ...term, namespaceSelector: {} } : term,
  )
  return {
    namespace: metadata.namespace,
    labels: metadata.labels,
    resources: {
      requests: {
        cpu: `${BigInt(largestRequest('cpu', MILLI_SCALE))}m`,
        memory: `${BigInt(largestRequest('memory', 0))}`,
      },
    },
    scalarResources: Object.fromEntries(scalarNames.map(name => [name, largestRequest(name, 0)])),
    hostPorts: containers.flatMap(({ ports }) =>
      ports.filter(port => port.hostPort).map(port => `${port.protocol}/${port.hostPort}`),
    ),
    nodeSelector: spec.nodeSelector,
    tolerations: spec.tolerations,
    affinity: { ...spec.affinity, podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: antiAffinity } },
    topologySpreadConstraints: spec.topologySpreadConstraints.map(({ matchLabelKeys = [], ...constraint }) => {
      const matchedLabels = Object.fromEntries(
        Object.entries(metadata.labels).filter(([key]) => matchLabelKeys.includes(key)),
      )
      const selector = constraint.labelSelector
      return {
        ...constraint,
        labelSelector: selector && { ...selector, matchLabels: { ...selector.matchLabels, ...matchedLabels } },
      }
    }),
  }
}

/**
 * What may prevent the replacement of these pods.
 * @param perPodLabels `namespace/key` of the labels that differ between the pods of some workload
 */
export function findPlacementSigns(
  pods: readonly Pod[],
  template: Spec | undefined,
  perPodLabels: ReadonlySet<string>,
): Signs {
  const [{ metadata, spec }] = pods
  const specs = [...pods.map(pod => pod.spec), ...(template ? [template] : [])]
  const strictSpreads = spec.topologySpreadConstraints.filter(each => each.whenUnsatisfiable === 'DoNotSchedule')
  const terms: PodAffinityTerm[] = [...allTermsOf(spec), ...strictSpreads]
  const usesPerPodLabels = ({ labelSelector = {}, namespaces = [] }: PodAffinityTerm) =>
    requirementsOf(labelSelector).some(({ key }) =>
      [metadata.namespace, ...namespaces].some(namespace => perPodLabels.has(`${namespace}/${key}`)),
    )
  return {
    hasOwnScheduler:
      Boolean(template?.nodeName) || specs.some(podSpec => podSpec.schedulerName !== 'default-scheduler'),
    hasPodGates: specs.some(podSpec => podSpec.schedulingGates.length + podSpec.readinessGates.length > 0),
    claimsDevices: specs.some(podSpec => podSpec.resourceClaims.length > 0),
    mountsNodeFolder: spec.volumes.some(volume => volume.nodeFolder !== undefined),
    neverPullsImage: specs
      .flatMap(each => [...each.containers, ...each.initContainers])
      .some(each => each.imagePullPolicy === 'Never'),
    hasUnreadSelector: terms.some(term => usesNamespaceLabels(term) || usesPerPodLabels(term)),
    hasMixedPods: new Set(pods.map(placementKey)).size > 1 || (template !== undefined && isStricter(template, spec)),
  }
}

const termsOf = ({ affinity }: Spec, kind: 'podAffinity' | 'podAntiAffinity') =>
  affinity[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? []

const allTermsOf = (spec: Spec) => [...termsOf(spec, 'podAffinity'), ...termsOf(spec, 'podAntiAffinity')]

const usesNamespaceLabels = ({ namespaceSelector = {} }: PodAffinityTerm) =>
  requirementsOf(namespaceSelector).some(({ key }) => key !== 'kubernetes.io/metadata.name')

const placementKey = ({ spec, metadata }: Pod) =>
  JSON.stringify([
    spec.nodeSelector,
    spec.affinity,
    spec.tolerations,
    spec.topologySpreadConstraints,
    spec.priority,
    metadata.labels['pod-template-hash'],
  ])

/** Whether the template asks for something that the running pod does not, as after an edit with OnDelete. */
function isStricter(template: Spec, pod: Spec): boolean {
  const { nodeAffinity } = template.affinity
  const countRules = (spec: Spec) => allTermsOf(spec).length + spec.topologySpreadConstraints.length
  return (
    countRules(template) > countRules(pod) ||
    Object.entries(template.nodeSelector).some(([key, value]) => pod.nodeSelector[key] !== value) ||
    (nodeAffinity !== undefined && JSON.stringify(nodeAffinity) !== JSON.stringify(pod.affinity.nodeAffinity)) ||
    ['cpu', 'memory'].some(
      resource => requestOf(template, resource, MILLI_SCALE) > requestOf(pod, resource, MILLI_SCALE),
    )
  )
}

/**
 * Init containers run one at a time, beside the sidecars that started before them. While a container is resized in
 * place, the scheduler counts the largest of what it asks for and what it still holds (KEP-1287).
 */
function requestOf(spec: Spec, resource: string, scale: number, status?: Pod['status']): number {
  const quantityIn = (quantities: Record<string, string>) =>
    Object.hasOwn(quantities, resource)
      ? Math.min(Number.MAX_SAFE_INTEGER, parseQuantity(quantities[resource], scale))
      : 0
  function requestOfContainer({ name, resources }: Spec['containers'][number]): number {
    const isNamed = (container: { name: string }) => container.name === name
    const held = status?.containerStatuses.find(isNamed) ?? status?.initContainerStatuses.find(isNamed)
    const request = quantityIn(resources.requests)
    return held ? Math.max(request, quantityIn(held.allocatedResources), quantityIn(held.resources.requests)) : request
  }
  let [runningTotal, initPeak] = [0, 0]
  for (const container of spec.initContainers) {
    initPeak = Math.max(initPeak, runningTotal + requestOfContainer(container))
    if (container.restartPolicy === 'Always') runningTotal += requestOfContainer(container)
  }
  for (const container of spec.containers) runningTotal += requestOfContainer(container)
  return Math.max(initPeak, runningTotal, quantityIn(spec.resources.requests)) + quantityIn(spec.overhead)
}
