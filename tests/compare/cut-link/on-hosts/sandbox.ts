/** A pod's network, volumes and environment. There is no image: its processes see the worker's programs. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import { chownSync, copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import process from 'node:process'
import { Namespaces } from '../../hosts/namespaces.ts'
import { addressOf, API_SERVICE_ADDRESS, VOLUMES_FOLDER } from '../layout.ts'
import { send } from './api.ts'
import type { ContainerSpec, PodObject, Variable, Volume } from './objects.ts'

const ENVIRONMENT = {
  PATH: process.env.PATH!,
  KUBERNETES_SERVICE_HOST: API_SERVICE_ADDRESS,
  KUBERNETES_SERVICE_PORT: '443',
}

export class Sandbox {
  private readonly pod: PodObject
  private readonly folder: string
  private readonly userId: number
  /** By container. */
  private readonly environments: Record<string, Record<string, string>> = {}
  private network: Namespaces | null = null

  constructor(pod: PodObject) {
    this.pod = pod
    this.folder = `/var/lib/pods/${pod.metadata.uid}`
    this.userId = pod.spec.containers[0].securityContext.runAsUser ?? pod.spec.securityContext.runAsUser!
  }

  /** Needs the API. After a failure, it can be called again. */
  async prepare(address: string): Promise<void> {
    const { volumes, initContainers = [], containers, nodeName } = this.pod.spec
    for (const volume of volumes) {
      mkdirSync(this.folderOf(volume), { recursive: true })
      chownSync(this.folderOf(volume), this.userId, this.userId)
      if (volume.name.startsWith('kube-api-access')) await this.writeCredentials(this.folderOf(volume))
    }
    await this.writeSecrets()
    for (const { name, env = [] } of [...initContainers, ...containers]) {
      this.environments[name] = { ...ENVIRONMENT }
      for (const variable of env) this.environments[name][variable.name] = await this.readValue(variable)
    }
    this.network = await Namespaces.create(['--net'], 'ip link set lo up')
    const { pid } = this.network
    const script = `ip link add pod${pid} up type veth peer name eth0 netns ${pid}
      nsenter --target=${pid} --net sh -ec 'ip address add ${address}/32 dev eth0; ip link set eth0 up
        ip route add default via ${addressOf(nodeName)} dev eth0 onlink'
      ip route add ${address} dev pod${pid} src ${addressOf(nodeName)}`
    execFileSync('sh', ['-ec', script])
  }

  /** A Secret may be missing: the operator creates its webhook's certificate, then waits to see it in its volume. */
  async writeSecrets(): Promise<void> {
    for (const volume of this.pod.spec.volumes) {
      if (!volume.secret || readdirSync(this.folderOf(volume)).length > 0) continue
      const files = await this.readSecret(volume.secret.secretName).catch(() => null)
      for (const [name, text] of Object.entries(files ?? {}))
        writeFileSync(`${this.folderOf(volume)}/${name}`, atob(text))
    }
  }

  /** The container's command is the only child of the returned process, and has PID 1 in its own namespace. */
  spawn(container: ContainerSpec): ChildProcess {
    const { command, args = [], volumeMounts } = container
    const { metadata, spec } = this.pod
    const mounts = volumeMounts
      .toSorted((a, b) => a.mountPath.length - b.mountPath.length)
      .map(({ name, mountPath }) => {
        const source = this.folderOf(spec.volumes.find(volume => volume.name === name)!)
        return `mkdir -p ${mountPath}; mount --no-mtab --bind ${source} ${mountPath}`
      })
    const script = `exec >> /var/log/${metadata.name}.log 2>&1; hostname ${metadata.name}; ${mounts.join('; ')}
      exec setpriv --reuid ${this.userId} --regid ${this.userId} --clear-groups "$@"`
    // The worker's mounts are already private, and unshare cannot change them in a chroot.
    const flags = ['--uts', '--ipc', '--pid', '--fork', '--mount-proc', '--propagation=unchanged']
    const line = [`--target=${this.network!.pid}`, '--net', 'unshare', ...flags, 'sh', '-ec', script, 'sh']
    const env = this.environments[container.name]
    return spawn('nsenter', [...line, ...command, ...args], { cwd: '/', env, stdio: 'inherit' })
  }

  remove(): void {
    this.network?.destroy()
    rmSync(this.folder, { recursive: true, force: true })
  }

  private folderOf({ name, persistentVolumeClaim }: Volume): string {
    return persistentVolumeClaim ? `${VOLUMES_FOLDER}/${persistentVolumeClaim.claimName}` : `${this.folder}/${name}`
  }

  private async writeCredentials(folder: string): Promise<void> {
    const { name, namespace, uid } = this.pod.metadata
    // The API server extends a token of this length to a year, as it does for a real kubelet.
    const spec = { expirationSeconds: 3607, boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid } }
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${this.pod.spec.serviceAccountName}/token`
    const { status } = await send<{ status: { token: string } }>(this.pod.spec.nodeName, 'POST', path, { spec })
    writeFileSync(`${folder}/token`, status.token)
    writeFileSync(`${folder}/namespace`, namespace)
    copyFileSync('/etc/kubelet/ca.pem', `${folder}/ca.crt`)
    chownSync(`${folder}/ca.crt`, this.userId, this.userId)
  }

  private async readValue({ name, value = '', valueFrom }: Variable): Promise<string> {
    if (!valueFrom) return value
    const { fieldRef, secretKeyRef } = valueFrom
    if (secretKeyRef) return atob((await this.readSecret(secretKeyRef.name))[secretKeyRef.key])
    if (fieldRef?.fieldPath === 'metadata.namespace') return this.pod.metadata.namespace
    const annotation = /^metadata\.annotations\['(.*)'\]$/.exec(fieldRef?.fieldPath ?? '')?.[1]
    if (annotation) return this.pod.metadata.annotations?.[annotation] ?? ''
    throw new Error(`The scripted kubelet cannot set ${name} from ${JSON.stringify(valueFrom)}.`)
  }

  /** The values are in base 64. */
  private async readSecret(name: string): Promise<Record<string, string>> {
    const path = `/api/v1/namespaces/${this.pod.metadata.namespace}/secrets/${name}`
    return (await send<{ data: Record<string, string> }>(this.pod.spec.nodeName, 'GET', path)).data
  }
}
