/** Translates a Pod into the simulator's fields, and lists what the simulator cannot express (its caveats). */
import type { PodAffinityTerm, PodFields } from '../../worlds/platform/kubernetes/api-types.ts'
import { MILLI_SCALE, parseQuantity } from '../../worlds/platform/kubernetes/quantity.ts'
import { requirementsOf } from '../../worlds/platform/kubernetes/selectors.ts'
import { caveatsWhere } from '../caveats.ts'
import type { Caveat } from '../caveats.ts'
import type { Pod } from './objects.ts'

type Spec = Pod['spec']

/** Pods are read rather than templates, because admission adds sidecars, requests and tolerations. */
export function toPodFields(pods: readonly Pod[]): PodFields {
  const [{ metadata, spec }] = pods
  const largestRequest = (resource: string, scale: number) =>
    Math.max(...pods.map(pod => requestOf(pod.spec, resource, scale)))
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
export function findPlacementCaveats(
  pods: readonly Pod[],
  template: Spec | undefined,
  perPodLabels: ReadonlySet<string>,
): Caveat[] {
  const [{ metadata, spec }] = pods
  const specs = [...pods.map(pod => pod.spec), ...(template ? [template] : [])]
  const containers = specs.flatMap(podSpec => [...podSpec.containers, ...podSpec.initContainers])
  const resources = containers.flatMap(container => Object.keys(container.resources.requests))
  const terms: PodAffinityTerm[] = [
    ...termsOf(spec, 'podAffinity'),
    ...termsOf(spec, 'podAntiAffinity'),
    ...spec.topologySpreadConstraints.filter(constraint => constraint.whenUnsatisfiable === 'DoNotSchedule'),
  ]
  const usesPerPodLabels = ({ labelSelector = {}, namespaces = [] }: PodAffinityTerm) =>
    requirementsOf(labelSelector).some(({ key }) =>
      [metadata.namespace, ...namespaces].some(namespace => perPodLabels.has(`${namespace}/${key}`)),
    )
  return caveatsWhere({
    'scheduler': Boolean(template?.nodeName) || specs.some(podSpec => podSpec.schedulerName !== 'default-scheduler'),
    'operator': specs.some(podSpec => podSpec.schedulingGates.length + podSpec.readinessGates.length > 0),
    'devices':
      specs.some(podSpec => podSpec.resourceClaims.length > 0) ||
      containers.some(container => container.ports.some(port => port.hostPort)) ||
      resources.some(name => !['cpu', 'memory', 'ephemeral-storage'].includes(name)),
    'local-disk': resources.includes('ephemeral-storage') || spec.volumes.some(({ type }) => type === 'hostPath'),
    'selector': terms.some(term => usesNamespaceLabels(term) || usesPerPodLabels(term)),
    'mixed': new Set(pods.map(placementKey)).size > 1 || (template !== undefined && isStricter(template, spec)),
  })
}

const termsOf = ({ affinity }: Spec, kind: 'podAffinity' | 'podAntiAffinity') =>
  affinity[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? []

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
  const countRules = (spec: Spec) =>
    termsOf(spec, 'podAffinity').length +
    termsOf(spec, 'podAntiAffinity').length +
    spec.topologySpreadConstraints.length
  return (
    countRules(template) > countRules(pod) ||
    Object.entries(template.nodeSelector).some(([key, value]) => pod.nodeSelector[key] !== value) ||
    (nodeAffinity !== undefined && JSON.stringify(nodeAffinity) !== JSON.stringify(pod.affinity.nodeAffinity)) ||
    ['cpu', 'memory'].some(
      resource => requestOf(template, resource, MILLI_SCALE) > requestOf(pod, resource, MILLI_SCALE),
    )
  )
}

/** Init containers run one at a time, beside the sidecars that started before them. */
function requestOf(spec: Spec, resource: string, scale: number): number {
  const quantityIn = (quantities: Record<string, string>) =>
    Math.min(Number.MAX_SAFE_INTEGER, parseQuantity(quantities[resource] ?? '0', scale))
  let [runningTotal, initPeak] = [0, 0]
  for (const { resources, restartPolicy } of spec.initContainers) {
    initPeak = Math.max(initPeak, runningTotal + quantityIn(resources.requests))
    if (restartPolicy === 'Always') runningTotal += quantityIn(resources.requests)
  }
  for (const { resources } of spec.containers) runningTotal += quantityIn(resources.requests)
  return Math.max(initPeak, runningTotal, quantityIn(spec.resources.requests)) + quantityIn(spec.overhead)
}
