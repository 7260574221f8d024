/** The fields of Kubernetes objects that the audit keeps. It drops all others: annotations, commands, most of env. */
import * as v from 'valibot'
import { object, optional } from 'valibot'
import { QUANTITY_PATTERN } from '../../worlds/platform/kubernetes/quantity.ts'
import {
  annotatedMetadata,
  count,
  labels,
  labelSelector,
  list,
  metadata,
  requirements,
  section,
  text,
  toPlainText,
} from './fields.ts'
import { isSystemPath } from './host-paths.ts'
import { imageNameOf } from './image-name.ts'
import { NETWORK_SCHEMAS } from './network-objects.ts'
import { TRAEFIK_SCHEMAS } from './traefik-objects.ts'

export { keyIn, toPlainText } from './fields.ts'

/** The only variables that are kept: the charts of Elasticsearch, OpenSearch, Kafka and repmgr put roles in them. */
const KEPT_VARIABLES =
  /^(?:cluster\.name|node\.(?:roles|master|data\w*|voting_only)|KAFKA_(?:CFG_)?PROCESS_ROLES|REPMGR_NODE_TYPE)$/

const quantities = v.nullish(v.record(v.string(), v.pipe(text, v.regex(QUANTITY_PATTERN))), {})
const resources = section({ requests: quantities })
const effect = v.picklist(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])
const policy = optional(v.picklist(['Honor', 'Ignore']))
const conditions = list(object({ type: text, status: text }))
/** Records that a field exists, and nothing of its content. */
const presenceOnly = optional(object({}))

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
const affinity = section({
  nodeAffinity: optional(object({ requiredDuringSchedulingIgnoredDuringExecution: nodeSelector })),
  podAffinity,
  podAntiAffinity: podAffinity,
})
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
const imageName = v.pipe(v.string(), v.transform(imageNameOf))
const containers = list(
  object({
    name: optional(text, ''),
    image: optional(imageName, ''),
    imagePullPolicy: v.nullish(text),
    env: optional(variables, []),
    resources,
    restartPolicy: optional(text),
    ports: list(object({ containerPort: optional(count), hostPort: optional(count), protocol: optional(text, 'TCP') })),
  }),
)
const containerStatuses = list(object({ name: optional(text, ''), allocatedResources: quantities, resources }))
const nfs = optional(object({ server: optional(text) }))
const hostPath = optional(object({ path: v.pipe(optional(v.string(), ''), v.transform(toPlainText)) }))
const volume = v.pipe(
  v.looseObject({
    persistentVolumeClaim: optional(object({ claimName: text })),
    nfs,
    csi: optional(object({ driver: optional(text, '') })),
    hostPath,
  }),
  v.transform(source => ({
    type: Object.keys(source).find(key => key !== 'name') ?? 'emptyDir',
    name: String(source.name),
    claim: source.persistentVolumeClaim?.claimName,
    nfsServer: source.nfs?.server,
    csiDriver: source.csi?.driver,
    /** A folder of the node that may hold an application's data. */
    nodeFolder: source.hostPath && !isSystemPath(source.hostPath.path) ? source.hostPath.path : undefined,
  })),
)

const podSpec = object({
  nodeName: optional(text, ''),
  schedulerName: optional(text, 'default-scheduler'),
  priority: optional(v.number(), 0),
  hostNetwork: v.nullish(v.boolean()),
  preemptionPolicy: v.nullish(text),
  terminationGracePeriodSeconds: v.nullish(v.number()),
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

/** Set by the reader when it had to drop a field of `spec`. */
const hasUnreadField = optional(v.boolean())

const controller = object({
  metadata: annotatedMetadata('meta.helm.sh/release-name'),
  hasUnreadField,
  spec: object({
    replicas: optional(count, 1),
    serviceName: optional(text),
    podManagementPolicy: optional(v.picklist(['OrderedReady', 'Parallel'])),
    template: optional(object({ metadata: section({ labels }), spec: optional(podSpec) })),
  }),
  status: section({ desiredNumberScheduled: optional(count), conditions }),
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

/** Other projects have kinds of the same names. */
const cloudNativePg = <S extends v.GenericSchema>(spec: S) =>
  object({ apiVersion: optional(v.pipe(v.string(), v.startsWith('postgresql.cnpg.io/'))), metadata, spec })
const plugin = object({ name: text, enabled: v.nullish(v.boolean(), true) })

export const SCHEMAS = {
  Node: object({
    metadata: object({ ...metadata.entries, uid: v.fallback(optional(text), undefined) }),
    spec: section({
      unschedulable: optional(v.boolean()),
      taints: list(object({ key: text, value: optional(text), effect })),
    }),
    status: object({
      allocatable: quantities,
      conditions,
      addresses: v.fallback(list(object({ address: text })), []),
      nodeInfo: optional(object({ kubeletVersion: optional(text) })),
    }),
  }),
  Pod: object({
    metadata,
    hasUnreadField,
    spec: podSpec,
    status: section({
      phase: optional(text),
      podIP: v.nullish(text),
      podIPs: list(object({ ip: optional(text) })),
      conditions,
      containerStatuses,
      initContainerStatuses: containerStatuses,
    }),
  }),
  Deployment: controller,
  StatefulSet: controller,
  DaemonSet: controller,
  PersistentVolume: object({
    metadata,
    spec: object({
      accessModes: list(text),
      nodeAffinity: optional(object({ required: nodeSelector })),
      storageClassName: optional(text),
      hostPath,
      cephfs: presenceOnly,
      glusterfs: presenceOnly,
      azureFile: presenceOnly,
      nfs,
      csi: section({
        driver: optional(text, ''),
        volumeHandle: optional(text, ''),
        volumeAttributes: section({
          server: optional(text),
          fsName: optional(text),
          clusterID: optional(text),
          numberOfReplicas: optional(text),
        }),
      }),
      claimRef: optional(object({ namespace: optional(text, 'default'), name: text })),
    }),
    status: section({ phase: optional(text) }),
  }),
  PersistentVolumeClaim: object({
    metadata,
    spec: object({ volumeName: optional(text) }),
    status: section({ phase: optional(text) }),
  }),
  Namespace: object({ metadata }),
  ...NETWORK_SCHEMAS,
  ...TRAEFIK_SCHEMAS,
  Cluster: cloudNativePg(
    object({ plugins: list(plugin), externalClusters: list(object({ plugin: v.nullish(plugin) })) }),
  ),
  Pooler: cloudNativePg(object({ type: v.nullish(v.picklist(['rw', 'ro', 'r']), 'rw') })),
  CSIDriver: object({ metadata, spec: object({ attachRequired: optional(v.boolean(), true) }) }),
  ValidatingWebhookConfiguration: webhookConfiguration,
  MutatingWebhookConfiguration: webhookConfiguration,
  /** Longhorn's. A replica is usable once it has a `healthyAt`, and until it has a `failedAt`. */
  Replica: object({
    metadata,
    spec: object({ volumeName: text, nodeID: optional(text, ''), healthyAt: optional(text), failedAt: optional(text) }),
  }),
  /** Longhorn's. Only the policy for the pods of a lost node has such a value, and the other settings are dropped. */
  Setting: object({ metadata, value: v.pipe(text, v.regex(/^(?:do-nothing|delete-[a-z-]+-pod)$/)) }),
}

export type Kind = keyof typeof SCHEMAS
export type ObjectOf<K extends Kind> = v.InferOutput<(typeof SCHEMAS)[K]>
export type Pod = ObjectOf<'Pod'>

export const hasReadyCondition = ({ status }: ObjectOf<'Node' | 'Pod'>) =>
  status.conditions.some(({ type, status }) => type === 'Ready' && status === 'True')

export const isUnfinished = ({ status }: Pod) => status.phase !== 'Succeeded' && status.phase !== 'Failed'

/** The pods of one owner have the same settings. */
export const settingsKeyOf = ({ metadata: { namespace, name, ownerReferences } }: Pod) =>
  `${namespace}/${ownerReferences.at(0)?.kind}/${ownerReferences.find(({ kind }) => kind !== 'Node')?.name ?? name}`
