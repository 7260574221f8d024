/** The fictional cluster that the audit page shows by default, as the objects that kubectl would print. */
import { ZONE_LABEL } from '../worlds/platform/kubernetes/node-spec.ts'

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane'
const NAMESPACE = 'production'
const READY_CONDITIONS = [{ type: 'Ready', status: 'True' }]

export function createExample(): object[] {
  return [
    ...['Paris', 'Paris', 'Lyon'].map((zone, i) => createNode(`cp${i + 1}`, zone, true)),
    ...['Paris', 'Paris', 'Lyon', 'Lyon'].map((zone, i) => createNode(`n${i + 1}`, zone)),
    ...createWorkload('Deployment', 'boutique', ['n1', 'n2', 'n3', 'n4'], spreadOverZones('boutique')),
    ...createWorkload('Deployment', 'catalogue', ['n1', 'n3']),
    ...createWorkload('Deployment', 'paiement', ['n2']),
    ...createWorkload('Deployment', 'factures', ['n4']),
    ...createWorkload('StatefulSet', 'base', ['n3'], mountClaim('base')),
    ...createVolume('base', ['Lyon']),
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

/** A controller, followed by one ready pod on each of `nodes`. */
export function createWorkload(kind: string, name: string, nodes: readonly string[], spec: object = {}): object[] {
  const labels = { 'app': name, 'pod-template-hash': '7d9f' }
  const owner = kind === 'Deployment' ? { kind: 'ReplicaSet', name: `${name}-7d9f` } : { kind, name }
  return [
    { kind, metadata: { namespace: NAMESPACE, name }, spec: { replicas: nodes.length, template: { spec } } },
    ...nodes.map((nodeName, i) => ({
      kind: 'Pod',
      metadata: { namespace: NAMESPACE, name: `${name}-${i}`, labels, ownerReferences: [owner] },
      spec: { ...spec, nodeName },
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
