/** The fields of Kubernetes objects that the audit keeps. It drops all others: annotations, commands, most of env. */
import * as v from 'valibot'
import { object, optional } from 'valibot'
import { QUANTITY_PATTERN } from '../../worlds/platform/kubernetes/quantity.ts'

/** Replaces control and bidirectional characters, which could rewrite a terminal's output. */
export const toPlainText = (text: string) => text.replace(/[\p{Cc}\p{Cf}]/gu, '\uFFFD')

/** The only variables that are kept: the charts of Elasticsearch, OpenSearch and Kafka put roles in them. */
const KEPT_VARIABLES = /^(?:cluster\.name|node\.(?:roles|master|data\w*|voting_only)|KAFKA_CFG_PROCESS_ROLES)$/
/** Host paths that hold sockets, devices, logs or settings, which every node has, and not an application's data. */
const SYSTEM_PATH_PATTERN = /^\/(?:$|(?:dev|etc|lib|proc|run|sys|var\/(?:log|run))(?:\/|$)|.*\/kubelet(?:\/|$))/

const list = <S extends v.GenericSchema>(item: S) => v.nullish(v.array(item), [])
const text = v.pipe(
  v.union([v.string(), v.number(), v.boolean()]),
  v.transform(value => toPlainText(String(value))),
  v.maxLength(320),
)
const count = v.pipe(v.number(), v.integer(), v.minValue(0))
const labels = v.nullish(v.record(v.string(), v.nullish(text, '')), {})
const quantities = v.nullish(v.record(v.string(), v.pipe(text, v.regex(QUANTITY_PATTERN))), {})
const resources = v.nullish(object({ requests: quantities }), {})
const effect = v.picklist(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])
const policy = optional(v.picklist(['Honor', 'Ignore']))
const conditions = list(object({ type: text, status: text }))
/** Records that a field exists, and nothing of its content. */
const presenceOnly = optional(object({}))

const requirements = list(
  object({
    key: text,
    operator: v.picklist(['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']),
    values: list(text),
  }),
)
const labelSelector = optional(object({ matchLabels: labels, matchExpressions: optional(v.unwrap(requirements)) }))
const nodeSelector = optional(
  object({ nodeSelectorTerms: list(object({ matchExpressions: requirements, matchFields: requirements })) }),
)
const podAffinity = optional(
  object({
    requiredDuringSchedulingIgnoredDuringExecution: list(
      object({ topologyKey: text, labelSelector, namespaces: list(text), namespaceSelector: labelSelector }),
    ),
  }),
)
const affinity = v.nullish(
  object({
    nodeAffinity: optional(object({ requiredDuringSchedulingIgnoredDuringExecution: nodeSelector })),
    podAffinity,
    podAntiAffinity: podAffinity,
  }),
  {},
)
const variables = v.pipe(
  v.unknown(),
  v.transform(
    all =>
      (Array.isArray(all) ? (all as ({ name?: string } | null)[]) : []).filter(variable =>
        KEPT_VARIABLES.test(String(variable?.name)),
      ) as unknown,
  ),
  v.array(object({ name: text, value: optional(text, '') })),
)
/** An image's last path segment, without its registry, tag or digest. */
const imageName = v.pipe(
  v.string(),
  v.transform(image => image.slice(image.lastIndexOf('/') + 1).split(/[:@]/)[0]),
)
const containers = list(
  object({
    name: optional(text, ''),
    image: optional(imageName, ''),
    env: optional(variables, []),
    resources,
    restartPolicy: optional(text),
    ports: list(object({ containerPort: optional(count), hostPort: optional(count), protocol: optional(text, 'TCP') })),
  }),
)
const containerStatuses = list(object({ name: optional(text, ''), allocatedResources: quantities, resources }))
const nfs = optional(object({ server: optional(text) }))
const volume = v.pipe(
  v.looseObject({
    persistentVolumeClaim: optional(object({ claimName: text })),
    nfs,
    hostPath: optional(object({ path: optional(v.string(), '') })),
  }),
  v.transform(source => ({
    type: Object.keys(source).find(key => key !== 'name') ?? 'emptyDir',
    claim: source.persistentVolumeClaim?.claimName,
    nfsServer: source.nfs?.server,
    holdsNodeData: source.hostPath !== undefined && !SYSTEM_PATH_PATTERN.test(source.hostPath.path),
  })),
)

const podSpec = object({
  nodeName: optional(text, ''),
  schedulerName: optional(text, 'default-scheduler'),
  priority: optional(v.number(), 0),
  nodeSelector: labels,
  affinity,
  containers,
  initContainers: containers,
  resources,
  overhead: quantities,
  volumes: list(volume),
  resourceClaims: list(object({})),
  schedulingGates: list(object({})),
  readinessGates: list(object({})),
  tolerations: list(
    object({
      key: optional(text),
      operator: optional(v.picklist(['Equal', 'Exists'])),
      value: optional(text),
      effect: optional(effect),
      tolerationSeconds: optional(v.pipe(v.number(), v.integer(), v.toMinValue(0), v.toMaxValue(1e9))),
    }),
  ),
  topologySpreadConstraints: list(
    object({
      maxSkew: count,
      topologyKey: text,
      whenUnsatisfiable: v.picklist(['DoNotSchedule', 'ScheduleAnyway']),
      labelSelector,
      matchLabelKeys: optional(v.array(text)),
      minDomains: optional(count),
      nodeAffinityPolicy: policy,
      nodeTaintsPolicy: policy,
    }),
  ),
})

const metadata = object({
  name: text,
  namespace: optional(text, 'default'),
  labels,
  deletionTimestamp: v.nullish(text),
  ownerReferences: list(
    object({ apiVersion: optional(text, 'apps/v1'), kind: text, name: text, controller: optional(v.boolean()) }),
  ),
})

/** Set by the reader when it had to drop a field of `spec`. */
const hasUnreadField = optional(v.boolean())

const controller = object({
  metadata,
  hasUnreadField,
  spec: object({
    replicas: optional(count, 1),
    podManagementPolicy: optional(v.picklist(['OrderedReady', 'Parallel'])),
    template: optional(object({ metadata: v.nullish(object({ labels }), {}), spec: optional(podSpec) })),
  }),
  status: v.nullish(object({ desiredNumberScheduled: optional(count), conditions }), {}),
})

const webhookConfiguration = object({
  metadata,
  webhooks: list(
    object({
      failurePolicy: optional(text, 'Fail'),
      clientConfig: object({ service: optional(object({ namespace: text, name: text })) }),
      rules: list(object({ apiGroups: list(text), operations: list(text), resources: list(text) })),
      namespaceSelector: labelSelector,
      objectSelector: labelSelector,
      matchConditions: list(object({})),
    }),
  ),
})

export const SCHEMAS = {
  Node: object({
    metadata,
    spec: v.nullish(
      object({
        unschedulable: optional(v.boolean()),
        taints: list(object({ key: text, value: optional(text), effect })),
      }),
      {},
    ),
    status: object({
      allocatable: quantities,
      conditions,
      nodeInfo: optional(object({ kubeletVersion: optional(text) })),
    }),
  }),
  Pod: object({
    metadata,
    hasUnreadField,
    spec: podSpec,
    status: v.nullish(
      object({ phase: optional(text), conditions, containerStatuses, initContainerStatuses: containerStatuses }),
      {},
    ),
  }),
  Deployment: controller,
  StatefulSet: controller,
  DaemonSet: controller,
  PersistentVolume: object({
    metadata,
    spec: object({
      accessModes: list(text),
      nodeAffinity: optional(object({ required: nodeSelector })),
      hostPath: presenceOnly,
      nfs,
      csi: v.nullish(
        object({
          driver: optional(text, ''),
          volumeHandle: optional(text, ''),
          volumeAttributes: v.nullish(
            object({ server: optional(text), fsName: optional(text), numberOfReplicas: optional(text) }),
            {},
          ),
        }),
        {},
      ),
      claimRef: optional(object({ namespace: optional(text, 'default'), name: text })),
    }),
    status: v.nullish(object({ phase: optional(text) }), {}),
  }),
  PersistentVolumeClaim: object({ metadata, spec: object({ volumeName: optional(text) }) }),
  Namespace: object({ metadata }),
  Service: object({
    metadata,
    spec: object({ selector: labels, clusterIP: optional(text) }),
    status: optional(object({ loadBalancer: optional(object({ ingress: list(object({ ip: optional(text) })) })) })),
  }),
  ValidatingWebhookConfiguration: webhookConfiguration,
  MutatingWebhookConfiguration: webhookConfiguration,
  /** Longhorn's. A replica is usable once it has a `healthyAt`, and until it has a `failedAt`. */
  Replica: object({
    metadata,
    spec: object({ volumeName: text, nodeID: optional(text, ''), healthyAt: optional(text), failedAt: optional(text) }),
  }),
}

export type Kind = keyof typeof SCHEMAS
export type ObjectOf<K extends Kind> = v.InferOutput<(typeof SCHEMAS)[K]>
export type Pod = ObjectOf<'Pod'>

/** Objects by kind, then by `namespace/name`. Nodes, Namespaces and PersistentVolumes are keyed by name. */
export type Dump = { readonly [K in Kind]: Map<string, ObjectOf<K>> }

export const hasReadyCondition = ({ status }: ObjectOf<'Node' | 'Pod'>) =>
  status.conditions.some(({ type, status }) => type === 'Ready' && status === 'True')
