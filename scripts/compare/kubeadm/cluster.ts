/** Three control planes, m1 to m3, made by real kubeadm behind HAProxy (`lb`), and spare machines m4 to m6. */
import { randomBytes } from 'node:crypto'
import process from 'node:process'
import type { Host } from '../hosts/host.ts'
import { Network } from '../hosts/network.ts'
import { findPrograms, versionOf } from '../programs.ts'
import { waitFor } from '../wait.ts'
import { ADMIN_CONF, startKubelet } from './kubelet.ts'

export const FIRST_MEMBERS = ['m1', 'm2', 'm3']
const BALANCER_LOG = '/var/log/haproxy.log'
/** A setting that differs from the default, to show that a recovery keeps the kubelets' configuration. */
export const KUBELET_SETTING = 'maxPods: 123'

/** The addresses and paths are the examples of the summary sheet. */
const HOSTS = { m1: 1, m2: 2, m3: 3, m4: 4, m5: 5, m6: 6, lb: 10 }
const SHARED_PATH = '/mnt/sauvegarde'
const ENCRYPTION_FILE = '/etc/kubernetes/chiffrement.yaml'

const KUBERNETES_PROGRAMS = [
  'kubeadm',
  'kubectl',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
] as const
const ADVICE =
  'Install the programs listed in docs/check-kubernetes.md, then add their folder to PATH or set KUBE_BIN to it.'

/** The hosts have neither a container runtime, which the preflight checks need, nor systemd. */
const SCRIPTS = {
  kubeadm: `case $1 in init | join | reset) set -- "$@" --skip-phases preflight ;; esac; exec /opt/bin/kubeadm "$@"`,
  systemctl: `case "$*" in re*' haproxy') kill -USR2 "$(cat /run/haproxy.pid)" ;; esac`,
}

export type Versions = Readonly<Record<'kubernetes' | 'etcd' | 'haproxy', string>>

export class Cluster {
  readonly hosts: Network['hosts']
  readonly versions: Versions
  readonly close: () => void

  private constructor(network: Network, versions: Versions) {
    this.hosts = network.hosts
    this.close = network.close
    this.versions = versions
  }

  /**
   * Creates the cluster, runs `task` and removes everything.
   *
   * @param addresses the last byte of the addresses that differ from the hosts' numbers
   */
  static async use<T>(
    { initHost, addresses }: { initHost: string; addresses?: Record<string, number> },
    task: (cluster: Cluster) => Promise<T>,
  ): Promise<T> {
    const names = [...KUBERNETES_PROGRAMS, 'etcd', 'etcdctl', 'etcdutl', 'haproxy'] as const
    const programs = findPrograms(names, process.env.KUBE_BIN, ADVICE)
    const versions = {
      kubernetes: versionOf(programs.kubeadm, 'version', '-o', 'short'),
      etcd: versionOf(programs.etcd, '--version'),
      haproxy: versionOf(programs.haproxy, '-v'),
    }
    const network = await Network.open({ hosts: { ...HOSTS, ...addresses }, programs, sharedPath: SHARED_PATH })
    const cluster = new Cluster(network, versions)
    try {
      await cluster.create(network.hosts[initHost])
      return await task(cluster)
    } finally {
      cluster.close()
    }
  }

  async powerOn(name: string): Promise<void> {
    await this.hosts[name].powerOn()
    startKubelet(this.hosts[name])
  }

  /** Runs kubectl on `lb`, with the credentials of the first day: through HAProxy, or directly on the host `server`. */
  kubectl(args: string, { server = 'lb', input }: { server?: string; input?: object } = {}): Promise<string> {
    const url = `https://${this.hosts[server].address}:6443`
    return this.hosts.lb.run(`kubectl --server ${url} --request-timeout 30s ${args}`, JSON.stringify(input))
  }

  etcdctl(name: string, args: string): Promise<string> {
    return this.hosts[name].run(
      `cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert peer.crt --key peer.key ${args}`,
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

  private async create(initHost: Host): Promise<void> {
    const { lb } = this.hosts
    for (const host of Object.values(this.hosts))
      for (const [name, script] of Object.entries(SCRIPTS))
        host.write(`/opt/scripts/${name}`, `#!/bin/bash\n${script}\n`, 0o755)
    await lb.powerOn()
    lb.write('/etc/haproxy/haproxy.cfg', balancerConfig(FIRST_MEMBERS.map(name => this.hosts[name])))
    lb.start(['haproxy', '-W', '-f', '/etc/haproxy/haproxy.cfg', '-p', '/run/haproxy.pid'], BALANCER_LOG)

    const encryption = encryptionConfig()
    for (const name of FIRST_MEMBERS) {
      this.hosts[name].write(ENCRYPTION_FILE, encryption)
      await this.powerOn(name)
    }
    initHost.write('/tmp/kubeadm.yaml', kubeadmConfig(lb.address, this.versions))
    const output = await initHost.run('kubeadm init --config /tmp/kubeadm.yaml --upload-certs; rm /tmp/kubeadm.yaml')
    const joinCommand = /kubeadm join [^]*?--certificate-key \w+/.exec(output)![0]
    lb.write('/root/.kube/config', initHost.read(ADMIN_CONF))
    for (const name of FIRST_MEMBERS) if (name !== initHost.name) await this.hosts[name].run(joinCommand)
    await waitFor('three control planes behind HAProxy', async () => (await this.balancedHosts()).length === 3)
  }
}

/** The timeouts and health check are those that kubeadm's "High Availability Considerations" recommends. */
function balancerConfig(servers: readonly Host[]): string {
  return `global
  stats socket ipv4@127.0.0.1:9000
defaults
  mode tcp
  option redispatch
  retries 1
  timeout queue 20s
  timeout connect 5s
  timeout client 35s
  timeout server 35s
  timeout check 10s
frontend apiserver
  bind *:6443
  default_backend apiserverbackend
backend apiserverbackend
  balance roundrobin
  option httpchk
  http-check connect ssl
  http-check send meth GET uri /healthz
  http-check expect status 200
${servers.map(({ name, address }) => `  server ${name} ${address}:6443 check verify none\n`).join('')}`
}

/** With pinned versions, kubeadm looks nothing up and writes the flags that this etcd knows. */
function kubeadmConfig(endpoint: string, versions: Versions): string {
  return `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v${versions.kubernetes}
controlPlaneEndpoint: ${endpoint}:6443
etcd: {local: {imageTag: ${versions.etcd}-0}}
apiServer:
  extraArgs: [{name: encryption-provider-config, value: ${ENCRYPTION_FILE}}]
  extraVolumes: [{name: encryption, hostPath: ${ENCRYPTION_FILE}, mountPath: ${ENCRYPTION_FILE}, pathType: File}]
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
