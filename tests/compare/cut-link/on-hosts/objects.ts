/** The fields of Kubernetes objects that the scripted kubelet reads. */
export interface Probe {
  readonly httpGet: { path: string; port: number }
  readonly periodSeconds: number
  readonly timeoutSeconds: number
  readonly failureThreshold: number
}

export interface Variable {
  readonly name: string
  readonly value?: string
  readonly valueFrom?: { fieldRef?: { fieldPath: string }; secretKeyRef?: { name: string; key: string } }
}

export interface ContainerSpec {
  readonly name: string
  readonly image: string
  readonly command: string[]
  readonly args?: string[]
  readonly env?: Variable[]
  readonly volumeMounts: { name: string; mountPath: string }[]
  readonly securityContext: { runAsUser?: number }
  readonly startupProbe?: Probe
  readonly readinessProbe?: Probe
  readonly livenessProbe?: Probe
}

export interface Volume {
  readonly name: string
  readonly persistentVolumeClaim?: { claimName: string }
  readonly secret?: { secretName: string }
}

export interface PodObject {
  readonly metadata: {
    name: string
    namespace: string
    uid: string
    annotations?: Record<string, string>
    deletionGracePeriodSeconds?: number
  }
  readonly spec: {
    nodeName: string
    serviceAccountName: string
    restartPolicy: string
    terminationGracePeriodSeconds: number
    securityContext: { runAsUser?: number }
    initContainers?: ContainerSpec[]
    containers: ContainerSpec[]
    volumes: Volume[]
  }
  readonly status: { phase: string; conditions?: { type: string; status: string }[] }
}

export const isReady = ({ status }: Pick<PodObject, 'status'>) =>
  status.conditions?.some(each => each.type === 'Ready' && each.status === 'True') ?? false

export const condition = (type: string, isTrue: boolean) => ({
  type,
  status: isTrue ? 'True' : 'False',
  lastTransitionTime: new Date().toISOString(),
})
