/** Validates the Kubernetes fields of a simulated cluster's configuration. */
import * as v from 'valibot'
import { fields, list, rejectArrays, text, integer, optionalBoolean, optionalFields } from '../../../kernel/schema.ts'
import { QUANTITY_PATTERN } from './quantity.ts'

const MAX_ITEMS = 64
const MAX_INT32 = 2_147_483_647

export function oneOf<const T extends readonly [string, ...string[]]>(values: T) {
  const quoted = values.map(value => `« ${value} »`)
  return v.picklist(values, `doit être ${quoted.slice(0, -1).join(', ')} ou ${quoted.at(-1)}`)
}

const optionalList = <S extends v.GenericSchema>(item: S) => v.optional(list(item, 0, MAX_ITEMS))

// Kubernetes' own limits: a 253-character prefix, a slash and a 63-character name.
const labelKeySchema = text(317)
const labelValueSchema = text(63, 0)
const namespace = text(63)
const labels = v.optional(rejectArrays(v.record(labelKeySchema, labelValueSchema, 'doit être un objet')))
const quantity = v.optional(
  v.pipe(
    v.string('doit être un texte'),
    v.maxLength(30, 'dépasse 30 caractères'),
    v.regex(QUANTITY_PATTERN, 'doit être une quantité Kubernetes, comme « 500m » ou « 16Gi »'),
  ),
)
const effect = oneOf(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])
const policy = v.optional(oneOf(['Honor', 'Ignore']))

const SET_OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist'] as const
const requirements = (operators: readonly [string, ...string[]]) =>
  optionalList(fields({ key: labelKeySchema, operator: oneOf(operators), values: optionalList(text(253, 0)) }))

const labelSelector = optionalFields({ matchLabels: labels, matchExpressions: requirements(SET_OPERATORS) })
const nodeSelectorTerm = rejectArrays(
  fields({
    matchExpressions: requirements([...SET_OPERATORS, 'Gt', 'Lt']),
    matchFields: requirements(['In', 'NotIn']),
  }),
)
const nodeSelector = fields({ nodeSelectorTerms: list(nodeSelectorTerm, 1, MAX_ITEMS) })
const podAffinity = optionalFields({
  requiredDuringSchedulingIgnoredDuringExecution: optionalList(
    fields({
      topologyKey: labelKeySchema,
      labelSelector,
      namespaces: optionalList(namespace),
      namespaceSelector: labelSelector,
    }),
  ),
})
const toleration = rejectArrays(
  fields({
    key: v.optional(text(317, 0)),
    operator: v.optional(oneOf(['Equal', 'Exists'])),
    value: v.optional(labelValueSchema),
    effect: v.optional(effect),
    tolerationSeconds: v.optional(integer(0, MAX_INT32, { unit: 'secondes' })),
  }),
)

export const nodeEntries = {
  labels,
  taints: optionalList(fields({ key: labelKeySchema, value: v.optional(labelValueSchema), effect })),
  unschedulable: optionalBoolean,
  allocatable: optionalFields({ cpu: quantity, memory: quantity, pods: quantity }),
}

export const podEntries = {
  namespace: v.optional(namespace),
  labels,
  resources: optionalFields({ requests: optionalFields({ cpu: quantity, memory: quantity }) }),
  nodeSelector: labels,
  affinity: optionalFields({
    nodeAffinity: optionalFields({ requiredDuringSchedulingIgnoredDuringExecution: v.optional(nodeSelector) }),
    podAffinity,
    podAntiAffinity: podAffinity,
  }),
  tolerations: optionalList(toleration),
  topologySpreadConstraints: optionalList(
    fields({
      maxSkew: integer(1, MAX_INT32),
      topologyKey: labelKeySchema,
      whenUnsatisfiable: oneOf(['DoNotSchedule', 'ScheduleAnyway']),
      labelSelector,
      minDomains: v.optional(integer(1, MAX_INT32)),
      nodeAffinityPolicy: policy,
      nodeTaintsPolicy: policy,
      matchLabelKeys: optionalList(v.picklist(['pod-template-hash'], 'doit être « pod-template-hash »')),
    }),
  ),
}

export const persistentVolumeSchema = rejectArrays(
  fields({ nodeAffinity: v.optional(fields({ required: nodeSelector })) }),
)
