/**
 * Pod templates compiled for the scheduler. All pods of a workload share their labels, so each pod selector is
 * resolved once to a list of workload indexes, and scheduling never has to scan every pod.
 */
import type { WorkloadDescription } from '../description.ts'
import type {
  LabelSelector,
  NodeSelector,
  PodAffinityTerm,
  Requirement,
  Toleration,
  TopologySpreadConstraint,
} from './api-types.ts'
import type { NodeSpec } from './node-spec.ts'
import { admittedTolerations, podTemplateOf, type PodTemplate } from './pod-template.ts'
import { MILLI_SCALE, parseQuantity } from './quantity.ts'
import { matchesLabels, matchesNodeSelector, requirementsOf, toLabelMap } from './selectors.ts'

export interface TopologyTerm {
  readonly topologyKey: string
  readonly workloads: readonly number[]
}

export interface PodSpec {
  readonly namespace: string
  readonly milliCpu: number
  readonly memoryBytes: number
  readonly scalarResources: readonly (readonly [name: string, amount: number])[]
  readonly hostPorts: readonly string[]
  readonly tolerations: readonly Toleration[]
  readonly nodeSelector: readonly Requirement[]
  readonly nodeAffinity: NodeSelector | null
  /** DoNotSchedule constraints only. */
  readonly spread: readonly (TopologySpreadConstraint & TopologyTerm)[]
  readonly podAffinity: readonly TopologyTerm[]
  readonly podAntiAffinity: readonly TopologyTerm[]
  /** Workloads whose own anti-affinity selects this pod: the rule applies in both directions. */
  readonly existingAntiAffinity: TopologyTerm[]
}

/** Returns the indexes of the workloads that a term selects, for a pod in `ownNamespace`. */
type WorkloadFinder = (term: PodAffinityTerm, ownNamespace: string) => readonly number[]

export function createPodSpecs(
  workloads: readonly WorkloadDescription[],
  defaultTolerationSeconds: number,
): readonly PodSpec[] {
  const templates = workloads.map(podTemplateOf)
  const findWorkloads = createWorkloadFinder(templates)
  const specs = templates.map((template, i) =>
    compilePodSpec(workloads[i], template, defaultTolerationSeconds, findWorkloads),
  )
  for (const [owner, spec] of specs.entries()) {
    for (const { topologyKey, workloads: selectedWorkloads } of spec.podAntiAffinity) {
      const reversedTerm = { topologyKey, workloads: [owner] }
      for (const workload of selectedWorkloads) specs[workload].existingAntiAffinity.push(reversedTerm)
    }
  }
  return specs
}

export function matchesNodeAffinity({ nodeSelector, nodeAffinity }: PodSpec, node: NodeSpec): boolean {
  return matchesLabels(nodeSelector, node.labels) && (nodeAffinity === null || matchesNodeSelector(nodeAffinity, node))
}

function compilePodSpec(
  workload: WorkloadDescription,
  template: PodTemplate,
  defaultTolerationSeconds: number,
  findWorkloads: WorkloadFinder,
): PodSpec {
  const { namespace, resources, affinity } = template
  const resolve = (terms: readonly PodAffinityTerm[] = []) =>
    terms.map(term => ({ topologyKey: term.topologyKey, workloads: findWorkloads(term, namespace) }))
  const affinityTerms = resolve(affinity.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution)
  // An existing pod satisfies pod affinity only if it matches every term.
  const matchesAllTerms = (workload: number) => affinityTerms.every(term => term.workloads.includes(workload))
  return {
    namespace,
    milliCpu: parseQuantity(resources.requests?.cpu ?? '0', MILLI_SCALE),
    memoryBytes: parseQuantity(resources.requests?.memory ?? '0'),
    scalarResources: Object.entries(workload.scalarResources ?? {}),
    hostPorts: workload.hostPorts ?? [],
    tolerations: admittedTolerations(workload, defaultTolerationSeconds),
    nodeSelector: requirementsOf({ matchLabels: template.nodeSelector }),
    nodeAffinity: affinity.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? null,
    spread: template.topologySpreadConstraints
      .filter(constraint => constraint.whenUnsatisfiable === 'DoNotSchedule')
      // Unlike an affinity term, a spread constraint with an empty selector counts no pod.
      .map(constraint => ({
        ...constraint,
        workloads: isEmptySelector(constraint.labelSelector) ? [] : findWorkloads(constraint, namespace),
      })),
    podAffinity: affinityTerms.map(term => ({ ...term, workloads: term.workloads.filter(matchesAllTerms) })),
    podAntiAffinity: resolve(affinity.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution),
    existingAntiAffinity: [],
  }
}

const isEmptySelector = (selector: LabelSelector = {}) => requirementsOf(selector).length === 0

function createWorkloadFinder(templates: readonly PodTemplate[]): WorkloadFinder {
  const labels = templates.map(template => toLabelMap(template.labels))
  const allWorkloads = [...templates.keys()]
  const byLabel = new Map<string, number[]>()
  for (const workload of allWorkloads) {
    for (const [key, value] of labels[workload]) {
      const workloadsWithLabel = byLabel.get(`${key}=${value}`) ?? []
      workloadsWithLabel.push(workload)
      byLabel.set(`${key}=${value}`, workloadsWithLabel)
    }
  }
  return (term, ownNamespace) => {
    if (term.labelSelector === undefined) return []
    const requirements = requirementsOf(term.labelSelector)
    // For speed, only the workloads that match the most selective `In` requirement are tested.
    const candidates = requirements
      .filter(({ operator }) => operator === 'In')
      .map(({ key, values }) => [...new Set(values)].flatMap(value => byLabel.get(`${key}=${value}`) ?? []))
      .reduce((shortest, list) => (list.length < shortest.length ? list : shortest), allWorkloads)
    return candidates.filter(
      i => selectsNamespace(term, ownNamespace, templates[i].namespace) && matchesLabels(requirements, labels[i]),
    )
  }
}

function selectsNamespace(
  { namespaces = [], namespaceSelector }: PodAffinityTerm,
  ownNamespace: string,
  candidateNamespace: string,
): boolean {
  if (namespaces.includes(candidateNamespace)) return true
  if (namespaceSelector === undefined) return namespaces.length === 0 && candidateNamespace === ownNamespace
  return matchesLabels(
    requirementsOf(namespaceSelector),
    toLabelMap({ 'kubernetes.io/metadata.name': candidateNamespace }),
  )
}
