/**
 * Converts the simulator's cluster description into real Kubernetes manifests and flags. It shares no logic with the
 * simulator, so that the comparison reveals the simulator's errors.
 */
import type {
  PlatformDescription,
  VmDescription,
  WorkloadDescription,
} from '../../../../sim/worlds/platform/description.ts'
import type { Plan } from '../plan.ts'
import { PATHS } from './api.ts'
import type { ControlPlaneOptions } from './control-plane.ts'
import { readyCondition } from './kubelet.ts'
import { ZONE_LABEL } from './storage.ts'

export const HOSTNAME_LABEL = 'kubernetes.io/hostname'
export const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane'

const API_KINDS = { deployment: 'Deployment', statefulset: 'StatefulSet', daemonset: 'DaemonSet' } as const

/** A setting that the description omits gets no flag, so that the real default applies. */
export function timingFlags({ description: { settings }, retriesPendingPods }: Plan): ControlPlaneOptions['flags'] {
  const flag = (name: string, value: number | undefined, unit = '') =>
    value === undefined ? [] : [`--${name}=${value}${unit}`]
  return {
    'kube-apiserver': flag('default-unreachable-toleration-seconds', settings?.defaultUnreachableTolerationSeconds),
    'kube-controller-manager': [
      ...flag('node-monitor-period', settings?.nodeMonitorPeriod, 'us'),
      ...flag('node-monitor-grace-period', settings?.nodeMonitorGracePeriod, 'us'),
      ...flag('node-eviction-rate', settings?.nodeEvictionRate),
    ],
    'kube-scheduler': retriesPendingPods ? ['--pod-max-in-unschedulable-pods-duration=1s'] : [],
  }
}

export function nodeManifest(vm: VmDescription, { hosts, settings }: PlatformDescription) {
  const isControlPlane = vm.role === 'control-plane'
  const allocatable = { cpu: '64', memory: '256Gi', pods: '110', ...vm.allocatable }
  return {
    metadata: {
      name: vm.name,
      labels: {
        [HOSTNAME_LABEL]: vm.name,
        [ZONE_LABEL]: settings?.zones === false ? undefined : hosts.find(host => host.name === vm.host)!.site,
        [CONTROL_PLANE_ROLE]: isControlPlane ? '' : undefined,
        ...vm.labels,
      },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      taints: vm.taints ?? (isControlPlane ? [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }] : []),
      unschedulable: vm.unschedulable,
    },
    status: { capacity: allocatable, allocatable, conditions: [readyCondition()] },
  }
}

export function workloadManifests(workload: WorkloadDescription, replicas: number): [path: string, manifest: object][] {
  const { name, kind, volume = 'none', podManagementPolicy } = workload
  const labels = { app: name, ...workload.labels }
  const claim = volume === 'none' ? undefined : claimManifest(kind === 'statefulset' ? 'data' : name, volume)
  const sharedClaim = kind === 'statefulset' ? undefined : claim
  const spec = {
    ...podSpec(workload),
    volumes: sharedClaim && [{ name: 'data', persistentVolumeClaim: { claimName: name } }],
  }
  const manifests: [string, object][] = sharedClaim ? [[PATHS.claims, sharedClaim]] : []
  if (kind === 'pod') {
    for (let i = 1; i <= replicas; i++)
      manifests.push([PATHS.pods, { metadata: { name: `${name}-${i}`, labels }, spec }])
    return manifests
  }
  const ownerSpec = {
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels }, spec },
    ...(kind === 'daemonset' ? {} : { replicas }),
    ...(kind === 'statefulset'
      ? { serviceName: name, podManagementPolicy, volumeClaimTemplates: claim && [claim] }
      : {}),
  }
  return [...manifests, [`${PATHS.apps}/${kind}s`, { kind: API_KINDS[kind], metadata: { name }, spec: ownerSpec }]]
}

function claimManifest(name: string, storageClassName: string) {
  const accessModes = [storageClassName === 'shared' ? 'ReadWriteMany' : 'ReadWriteOnce']
  return { metadata: { name }, spec: { storageClassName, accessModes, resources: { requests: { storage: '1Gi' } } } }
}

/** `pinned` (a node name) and `spread` (over zones) are the simulator's shorthands for Kubernetes fields. */
function podSpec(workload: WorkloadDescription) {
  const { name, spread, pinned, resources, affinity, tolerations, topologySpreadConstraints = [] } = workload
  const zoneSpread = {
    maxSkew: 1,
    topologyKey: ZONE_LABEL,
    labelSelector: { matchLabels: { app: name } },
    whenUnsatisfiable: spread === 'soft' ? 'ScheduleAnyway' : 'DoNotSchedule',
    nodeTaintsPolicy: spread === 'honor' ? 'Honor' : undefined,
  }
  const hasVolume = (workload.volume ?? 'none') !== 'none'
  return {
    containers: [
      { name: 'app', image: 'app', resources, volumeMounts: hasVolume ? [{ name: 'data', mountPath: '/data' }] : [] },
    ],
    nodeSelector: { [HOSTNAME_LABEL]: pinned, ...workload.nodeSelector },
    affinity,
    tolerations,
    topologySpreadConstraints: [...topologySpreadConstraints, ...(spread ? [zoneSpread] : [])],
  }
}
