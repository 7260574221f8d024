/** Matching rules for label selectors, node selectors and tolerations. */
import type { Labels, LabelSelector, NodeSelector, Requirement, Taint, Toleration } from './api-types.ts'

export type LabelMap = ReadonlyMap<string, string>

export const toLabelMap = (labels: Labels): LabelMap => new Map(Object.entries(labels))

/** Rewrites `matchLabels` as `In` requirements, so that a selector is a single list. */
export function requirementsOf({ matchLabels = {}, matchExpressions = [] }: LabelSelector): readonly Requirement[] {
  const equalities = Object.entries(matchLabels).map(([key, value]): Requirement => ({
    key,
    operator: 'In',
    values: [value],
  }))
  return [...equalities, ...matchExpressions]
}

export function matchesLabels(requirements: readonly Requirement[], labels: LabelMap): boolean {
  return requirements.every(requirement => satisfies(requirement, labels.get(requirement.key)))
}

/** Terms are alternatives. An empty term matches no node. */
export function matchesNodeSelector(selector: NodeSelector, node: { name: string; labels: LabelMap }): boolean {
  return selector.nodeSelectorTerms.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchExpressions.length + matchFields.length > 0 &&
      matchesLabels(matchExpressions, node.labels) &&
      matchFields.every(field => satisfies(field, field.key === 'metadata.name' ? node.name : undefined)),
  )
}

/** Returns the first toleration that matches: Kubernetes reads `tolerationSeconds` from that one only. */
export function findToleration(tolerations: readonly Toleration[], taint: Taint): Toleration | undefined {
  return tolerations.find(
    ({ key, operator, value = '', effect }) =>
      (!effect || effect === taint.effect) &&
      (!key || key === taint.key) &&
      (operator === 'Exists' || value === (taint.value ?? '')),
  )
}

export function findUntoleratedTaint(taints: readonly Taint[], tolerations: readonly Toleration[]): Taint | undefined {
  return taints.find(taint => taint.effect !== 'PreferNoSchedule' && !findToleration(tolerations, taint))
}

/** How long a pod may stay on a node with these taints: 0 if a NoExecute taint is not tolerated, up to Infinity. */
export function toleratedSeconds(taints: readonly Taint[], tolerations: readonly Toleration[]): number {
  let seconds = Infinity
  for (const taint of taints) {
    if (taint.effect !== 'NoExecute') continue
    const toleration = findToleration(tolerations, taint)
    seconds = Math.min(seconds, toleration ? (toleration.tolerationSeconds ?? Infinity) : 0)
  }
  return seconds
}

function satisfies({ operator, values = [] }: Requirement, value: string | undefined): boolean {
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist'
  switch (operator) {
    case 'In':
      return values.includes(value)
    case 'NotIn':
      return !values.includes(value)
    case 'Exists':
      return true
    case 'DoesNotExist':
      return false
    case 'Gt':
      return parseInteger(value) > parseInteger(values[0])
    case 'Lt':
      return parseInteger(value) < parseInteger(values[0])
  }
}

const parseInteger = (text = '') => (/^[+-]?\d+$/.test(text) ? Number(text) : NaN)
