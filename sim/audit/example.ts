/** The fictional cluster that the audit page shows by default, as the objects that kubectl would print. */
import { ZONE_LABEL } from '../worlds/platform/kubernetes/node-spec.ts'

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane'
const NAMESPACE = 'production'
const WORKER_ZONES: Readonly<Record<string, string>> = { n1: 'Paris', n2: 'Paris', n3: 'Lyon', n4: 'Lyon' }
const READY_CONDITIONS = [{ type: 'Ready', status: 'True' }]

export function createExample(): object[] {
  return [
    ...['Paris', 'Paris', 'Lyon'].map((zone, i) => createNode(`cp${i + 1}`, zone, true)),
    ...Object.entries(WORKER_ZONES).map(([name, zone]) => createNode(name, zone)),
    ...createWorkload('Deployment', 'boutique', ['n1', 'n2', 'n3', 'n4'], spreadOverZones('boutique')),
    ...createWorkload('Deployment', 'catalogue', ['n1', 'n3']),
    ...createWorkload('Deployment', 'paiement', ['n2']),
    ...createWorkload('Deployment', 'factures', ['n4']),
    ...createWorkload('StatefulSet', 'base', ['n3'], mountClaim('base')),
    ...createVolume('base', ['Lyon']),
    ...createWorkload('Deployment', 'coredns', ['n1', 'n4'], {}, { namespace: 'kube-system' }),
    { kind: 'Kafka', metadata: { namespace: NAMESPACE, name: 'bus' } },
    ...createKafkaPool('controller', ['n1', 'n2', 'n3']),
    ...createKafkaPool('broker', ['n1', 'n2', 'n3', 'n4']),
  ]
}

/** The pods of a Strimzi node pool, each with a volume in its node's zone. */
function createKafkaPool(role: 'controller' | 'broker', nodes: readonly string[]): object[] {
  const labels = {
    'strimzi.io/kind': 'Kafka',
    'strimzi.io/cluster': 'bus',
    'strimzi.io/name': 'bus-kafka',
    'strimzi.io/controller-role': String(role === 'controller'),
    'strimzi.io/broker-role': String(role === 'broker'),
  }
  return [
    ...createWorkload('StrimziPodSet', `bus-${role}`, nodes, (i: number) => mountClaim(`${role}-${i}`), { labels }),
    ...nodes.flatMap((node, i) => createVolume(`${role}-${i}`, [WORKER_ZONES[node]])),
  ]
}

export function createNode(name: string, zone: string, isControlPlane = false): object {
  return {
    kind: 'Node',
    metadata: { name, labels: { ...(zone && { [ZONE_LABEL]: zone }), ...(isControlPlane && { [CONTROL_PLANE]: '' }) } },
    spec: { taints: isControlPlane ? [{ key: CONTROL_PLANE, effect: 'NoSchedule' }] : [] },
    status: { conditions: READY_CONDITIONS, allocatable: { cpu: '16', memory: '64Gi', pods: '110' } },
  }
}

/**
 * A controller, followed by one ready pod on each of `nodes`.
 * @param spec the pods' spec, or a function of the pod's position
 */
export function createWorkload(
  kind: string,
  name: string,
  nodes: readonly string[],
  spec: object | ((pod: number) => object) = {},
  { namespace = NAMESPACE, labels: extraLabels = {} } = {},
): object[] {
  const labels = { 'app': name, 'pod-template-hash': '7d9f', ...extraLabels }
  const owner = kind === 'Deployment' ? { kind: 'ReplicaSet', name: `${name}-7d9f` } : { kind, name }
  const specOf = (pod: number) => (typeof spec === 'function' ? (spec as (pod: number) => object)(pod) : spec)
  return [
    { kind, metadata: { namespace, name }, spec: { replicas: nodes.length, template: { spec: specOf(0) } } },
    ...nodes.map((nodeName, i) => ({
      kind: 'Pod',
      metadata: { namespace, name: `${name}-${i}`, labels, ownerReferences: [owner] },
      spec: { ...specOf(i), nodeName },
      status: { conditions: READY_CONDITIONS },
    })),
  ]
}

/** A bound ReadWriteOnce claim. Without `zones`, its volume has no node affinity. */
export function createVolume(name: string, zones?: readonly string[]): object[] {
  const required = { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE_LABEL, operator: 'In', values: zones }] }] }
  return [
    { kind: 'PersistentVolumeClaim', metadata: { namespace: NAMESPACE, name }, spec: { volumeName: name } },
    {
      kind: 'PersistentVolume',
      metadata: { name },
      spec: { accessModes: ['ReadWriteOnce'], nodeAffinity: zones && { required } },
    },
  ]
}

export const mountClaim = (claimName: string) => ({ volumes: [{ persistentVolumeClaim: { claimName } }] })

export const spreadOverZones = (app: string) => ({
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: ZONE_LABEL,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app } },
    },
  ],
})
