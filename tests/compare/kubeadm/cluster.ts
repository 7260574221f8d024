/** Control planes made by real kubeadm, behind HAProxy (on `lb`) or a VIP, and spare machines up to m6. */
import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdirSync, symlinkSync } from 'node:fs'
import { dirname, relative } from 'node:path'
import process from 'node:process'
import { Guest } from '../hosts/guest.ts'
import type { NetworkOptions } from '../hosts/host.ts'
import { Network } from '../hosts/network.ts'
import { findPrograms, versionOf } from '../programs.ts'
import { waitFor } from '../wait.ts'
import {
  BALANCER_FILE,
  balancerConfig,
  entryPointFiles,
  portOf,
  VIP_ADDRESS,
  type StaticEntryPoint,
} from './entry-point.ts'
import { findGuestFolder, joinSlowly, saveGuestLogs, SLOW_MACHINE_FLAGS, writePatches } from './guests.ts'
import { ADMIN_CONF, MANIFESTS, startKubelet } from './kubelet.ts'
import { SCRIPTS } from './scripts.ts'

export const FIRST_MEMBERS = ['m1', 'm2', 'm3']
const BALANCER_LOG = '/var/log/haproxy.log'
/** A setting that differs from the default, to show that a recovery keeps the kubelets' configuration. */
export const KUBELET_SETTING = 'maxPods: 123'

/** The addresses and paths are the examples of `reprise.sh modele`. */
const HOSTS = { m1: 1, m2: 2, m3: 3, m4: 4, m5: 5, m6: 6, lb: 10 }
export const SHARED_PATH = '/mnt/sauvegarde'
export const ENCRYPTION_FILE = '/etc/kubernetes/chiffrement.yaml'
export const AUDIT_FILE = '/etc/kubernetes/audit.yaml'
export const DEFAULT_DATA_FOLDER = '/var/lib/etcd'

const AUDIT_POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: None\n'

const KUBERNETES_PROGRAMS = [
  'kubeadm',
  'kubectl',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
] as const
const ADVICE =
  'Install the programs listed in tests/compare/kubernetes/METHOD.md, then add their folder to PATH or set KUBE_BIN.'

export type Versions = Readonly<Record<'kubernetes' | 'etcd' | 'haproxy', string> & { keepalived?: string }>

const findClusterPrograms = <Name extends string>(names: readonly Name[]) =>
  findPrograms(names, process.env.KUBE_BIN, ADVICE)

/** @throws Error if the etcd that was found is older than the one that this kubeadm installs */
export function requireKubeadmEtcd(): void {
  const { kubeadm, etcd } = findClusterPrograms(['kubeadm', 'etcd'])
  // Without a version, kubeadm would look the latest one up online.
  const args = ['config', 'images', 'list', '--kubernetes-version', versionOf(kubeadm, 'version', '-o', 'short')]
  const [, wanted] = /etcd:v?(\d+\.\d+\.\d+)/.exec(execFileSync(kubeadm, args, { encoding: 'utf8' }))!
  const found = versionOf(etcd, '--version')
  const isOlder = found.localeCompare(wanted, 'en', { numeric: true }) < 0
  if (isOlder) throw new Error(`This kubeadm installs etcd ${wanted}, but ${etcd} is ${found}. ${ADVICE}`)
}

export interface ClusterOptions {
  readonly initHost: string
  /** The control planes; `FIRST_MEMBERS` by default. */
  readonly members?: readonly string[]
  /** The last byte of the addresses that differ from the hosts' numbers. */
  readonly addresses?: Record<string, number>
  /** kubeadm's `dataDir`. */
  readonly dataFolder?: string
  /** On every host, the data folder is a symbolic link to this one. */
  readonly linkedFolder?: string
  /** The API servers mount an audit policy, without which they do not start. */
  readonly hasAuditPolicy?: boolean
  /** HAProxy on `lb` by default. */
  readonly entryPoint?: StaticEntryPoint
  /** An entry point that the caller starts, before `kubeadm init`, instead of HAProxy on `lb`. */
  readonly ownEntryPoint?: { readonly endpoint: string; start(hosts: Network['hosts']): Promise<void> }
  /** What the hosts see besides the cluster's programs. */
  readonly extras?: Pick<NetworkOptions, 'programs' | 'folders'>
  /** The hosts that are QEMU guests, with a real kubelet, containerd and systemd. */
  readonly guests?: readonly string[]
}

export class Cluster {
  readonly network: Network
  readonly hosts: Network['hosts']
  readonly versions: Versions
  readonly members: readonly string[]
  readonly dataFolder: string
  readonly close: () => void
  private readonly endpoint: string

  private constructor(network: Network, versions: Versions, options: ClusterOptions) {
    this.network = network
    this.hosts = network.hosts
    this.close = network.close
    this.versions = versions
    this.members = options.members ?? FIRST_MEMBERS
    this.dataFolder = options.dataFolder ?? DEFAULT_DATA_FOLDER
    const address = options.entryPoint ? VIP_ADDRESS : network.hosts.lb.address
    this.endpoint = options.ownEntryPoint?.endpoint ?? `${address}:${portOf(options.entryPoint)}`
  }

  /** Creates the cluster, runs `task` and removes everything. */
  static async use<T>(options: ClusterOptions, task: (cluster: Cluster) => Promise<T>): Promise<T> {
    const programs = findClusterPrograms([
      ...KUBERNETES_PROGRAMS,
      ...(['etcd', 'etcdctl', 'etcdutl', 'haproxy'] as const),
      ...(options.entryPoint ? (['keepalived'] as const) : []),
    ])
    const versions = {
      kubernetes: versionOf(programs.kubeadm, 'version', '-o', 'short'),
      etcd: versionOf(programs.etcd, '--version'),
      haproxy: versionOf(programs.haproxy, '-v'),
      // It prints its version on the standard error.
      ...(options.entryPoint && { keepalived: versionOf('sh', '-c', '"$0" --version 2>&1', programs.keepalived) }),
    }
    const hosts = { ...HOSTS, ...options.addresses }
    const visible = { programs: { ...programs, ...options.extras?.programs }, folders: options.extras?.folders }
    const guests = options.guests && { names: options.guests, folder: findGuestFolder() }
    const network = await Network.open({ hosts, ...visible, guests, sharedPath: SHARED_PATH })
    const cluster = new Cluster(network, versions, options)
    try {
      await cluster.create(options)
      return await task(cluster)
    } catch (error) {
      for (const name of options.guests ?? []) await saveGuestLogs(cluster.hosts[name])
      throw error
    } finally {
      cluster.close()
    }
  }

  async powerOn(name: string, options?: { isConnected: boolean }): Promise<void> {
    const host = this.hosts[name]
    await host.powerOn(options)
    if (!(host instanceof Guest)) startKubelet(host)
  }

  /** Runs kubectl on `lb`, with the first day's credentials: through the entry point, or directly on `server`. */
  kubectl(args: string, { server, input }: { server?: string; input?: object } = {}): Promise<string> {
    const url = `https://${server ? `${this.hosts[server].address}:6443` : this.endpoint}`
    return this.hosts.lb.run(`kubectl --server ${url} --request-timeout 30s ${args}`, JSON.stringify(input))
  }

  etcdctl(name: string, args: string): Promise<string> {
    const timeouts = this.hosts[name] instanceof Guest ? '--dial-timeout 30s --command-timeout 30s' : ''
    return this.hosts[name].run(
      `cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert peer.crt --key peer.key ${timeouts} ${args}`,
    )
  }

  waitForApi(server: string): Promise<void> {
    return waitFor(`the API on ${server}`, () => this.kubectl('get --raw /readyz', { server }))
  }

  async balancedHosts(): Promise<string[]> {
    const table = await this.hosts.lb.run(`exec 3<> /dev/tcp/127.0.0.1/9000; echo 'show stat' >&3; cat <&3`)
    const rows = table.split('\n').map(row => row.split(','))
    const statusColumn = rows[0].indexOf('status')
    const servers = rows.filter(row => row[1] !== 'BACKEND' && row[statusColumn]?.startsWith('UP'))
    return servers.map(([, name]) => name).sort()
  }

  private async create(options: ClusterOptions): Promise<void> {
    const { initHost, linkedFolder, entryPoint, ownEntryPoint, hasAuditPolicy } = options
    const { lb, [initHost]: first } = this.hosts
    for (const host of Object.values(this.hosts)) {
      if (options.guests) writePatches(host)
      if (host instanceof Guest) continue
      for (const [name, script] of Object.entries(SCRIPTS))
        host.write(`/opt/scripts/${name}`, `#!/bin/bash\n${script}\n`, 0o755)
      for (const folder of [MANIFESTS, '/var/lib', dirname(this.dataFolder), linkedFolder ?? '/'])
        mkdirSync(host.path(folder), { recursive: true })
      // Relative, so that it leads to the same folder from outside the host.
      if (linkedFolder) symlinkSync(relative(dirname(this.dataFolder), linkedFolder), host.path(this.dataFolder))
    }
    const servers = this.members.map(name => this.hosts[name])
    await lb.powerOn()
    await ownEntryPoint?.start(this.hosts)
    const isBalancedByLb = !entryPoint && !ownEntryPoint
    if (isBalancedByLb) {
      lb.write(BALANCER_FILE, balancerConfig(servers))
      lb.start(['haproxy', '-W', '-f', BALANCER_FILE, '-p', '/run/haproxy.pid'], BALANCER_LOG)
    }

    const files = Object.entries({ [ENCRYPTION_FILE]: encryptionConfig(), ...entryPointFiles(entryPoint, servers) })
    const apiFiles: Record<string, string> = { 'encryption-provider-config': ENCRYPTION_FILE }
    if (hasAuditPolicy) {
      files.push([AUDIT_FILE, AUDIT_POLICY])
      apiFiles['audit-policy-file'] = AUDIT_FILE
    }
    const prepare = (name: string) => {
      for (const [file, content] of files) this.hosts[name].write(file, content)
      return this.powerOn(name)
    }
    // Guests boot slowly, so they start now. Another host could take the VIP before it has an API.
    await Promise.all(this.members.filter(name => name === initHost || options.guests?.includes(name)).map(prepare))
    first.write('/tmp/kubeadm.yaml', kubeadmConfig(this.endpoint, this, apiFiles, !!options.guests))
    // A guest has no working image of CoreDNS or kube-proxy.
    const skipped = options.guests ? '--skip-phases addon' : ''
    const output = await first.run(
      `kubeadm init --config /tmp/kubeadm.yaml --upload-certs ${skipped}; rm /tmp/kubeadm.yaml`,
    )
    const joinCommand = /kubeadm join [^]*?--certificate-key \w+/.exec(output)![0]
    lb.write('/root/.kube/config', first.read(ADMIN_CONF))
    for (const name of this.members.filter(member => member !== initHost)) {
      const host = this.hosts[name]
      if (!host.isOn) await prepare(name)
      await (host instanceof Guest ? joinSlowly(host, joinCommand) : host.run(joinCommand))
    }
    for (const name of this.members) await this.waitForApi(name)
    if (isBalancedByLb)
      await waitFor(
        'HAProxy to use every host',
        async () => (await this.balancedHosts()).length === this.members.length,
      )
  }
}

/**
 * With pinned versions, kubeadm looks nothing up and writes the flags that this etcd knows.
 *
 * @param apiFiles the files that the API server mounts, by the flag that names them
 */
function kubeadmConfig(
  endpoint: string,
  { dataFolder, versions }: Cluster,
  apiFiles: Record<string, string>,
  isSlow: boolean,
) {
  const { etcd, api, leases } = isSlow ? SLOW_MACHINE_FLAGS : { etcd: [], api: [], leases: [] }
  const flags = Object.entries(apiFiles).map(([name, value]) => ({ name, value }))
  const volumes = flags.map(({ name, value }) => ({ name, hostPath: value, mountPath: value, pathType: 'File' }))
  return `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v${versions.kubernetes}
controlPlaneEndpoint: ${endpoint}
etcd: {local: {imageTag: ${versions.etcd}-0, dataDir: ${dataFolder}, extraArgs: ${JSON.stringify(etcd)}}}
encryptionAlgorithm: ${isSlow ? 'ECDSA-P256' : 'RSA-2048'}
controllerManager: {extraArgs: ${JSON.stringify(leases)}}
scheduler: {extraArgs: ${JSON.stringify(leases)}}
apiServer:
  extraArgs: ${JSON.stringify([...flags, ...api])}
  extraVolumes: ${JSON.stringify(volumes)}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
${KUBELET_SETTING}
`
}

function encryptionConfig(): string {
  const keys = [{ name: 'key', secret: randomBytes(32).toString('base64') }]
  const resources = [{ resources: ['secrets'], providers: [{ secretbox: { keys } }] }]
  return JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources })
}
