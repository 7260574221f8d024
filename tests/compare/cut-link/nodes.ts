/** Adds workers to a kubeadm cluster, and what its scripted kubelets lack for a cut link. */
import { mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../hosts/host.ts'
import type { Cluster } from '../kubeadm/cluster.ts'
import { ADMIN_CONF, MANIFESTS } from '../kubeadm/kubelet.ts'
import { startDns } from './dns.ts'
import {
  addressOf,
  ALL_WORKERS,
  API_ENDPOINT,
  CONTROL_PLANES,
  DATABASE_SERVICE,
  OBSERVER,
  podSubnetOf,
  siteOf,
} from './layout.ts'
import { addUsers, scriptCommand } from './programs.ts'

const ZONE = 'topology.kubernetes.io/zone'
/** Which kubelets stay on a failing API server is a matter of chance, so A and B also have Nodes without a host. */
const PODLESS_NODES: Record<string, string[]> = { a2: ['a3', 'a4', 'a5', 'a6'], b2: ['b3', 'b4', 'b5', 'b6'] }
/** The probes of kubeadm's manifest for the API server. */
const [PROBE_PERIOD_MS, LIVENESS_FAILURES, STARTUP_FAILURES] = [10_000, 8, 24]

/** The zeros keep kube-proxy from changing any setting of the real machine. */
const PROXY_CONFIG = `apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: /root/.kube/config}
mode: nftables
oomScoreAdj: 0
conntrack:
  maxPerCore: 0
  min: 0
  tcpEstablishedTimeout: 0s
  tcpCloseWaitTimeout: 0s
  udpTimeout: 0s
  udpStreamTimeout: 0s
`

export async function addNodes(cluster: Cluster, postgresFolder: string): Promise<void> {
  for (const [site, name] of Object.entries(CONTROL_PLANES)) {
    const host = cluster.hosts[name]
    await cluster.kubectl(`label node ${name} ${ZONE}=${site}`, OBSERVER)
    // Since kubeadm 1.33, a control plane's kubelet uses the local API server.
    host.write(ADMIN_CONF, host.read(ADMIN_CONF).replace(API_ENDPOINT, `${host.address}:6443`))
    const status = { addresses: [{ type: 'InternalIP', address: host.address }] }
    await cluster.kubectl(`patch node ${name} --subresource status -p '${JSON.stringify({ status })}'`, OBSERVER)
    await startServices(cluster, host)
  }
  for (const name of ALL_WORKERS) await addWorker(cluster, name, postgresFolder)
  await powerOnNodes(cluster)
}

/** Starts the control planes and the workers that are off. */
export async function powerOnNodes(cluster: Cluster): Promise<void> {
  for (const name of [...cluster.members, ...ALL_WORKERS]) {
    const host = cluster.hosts[name]
    if (host.isOn) continue
    await (cluster.members.includes(name) ? cluster.powerOn(name) : host.powerOn())
    await startServices(cluster, host)
  }
}

/** A control plane needs the pods' routes and kube-proxy too, since its API server calls the operator's webhooks. */
async function startServices(cluster: Cluster, host: Host): Promise<void> {
  const routes = ALL_WORKERS.filter(name => name !== host.name).map(
    name => `ip route add ${podSubnetOf(name)}.0/24 via ${addressOf(name)}`,
  )
  // This setting belongs to the host's network namespace.
  await host.run(`echo 1 > /proc/sys/net/ipv4/ip_forward; ${routes.join('; ')}`)
  host.write('/root/.kube/config', cluster.hosts.lb.read('/root/.kube/config'))
  host.write('/etc/kube-proxy.yaml', PROXY_CONFIG)
  // Otherwise nft lists protocols by number, and kube-proxy deletes its own rules when its Node gets a zone.
  host.write('/etc/protocols', 'tcp 6\nudp 17\n')
  host.start(['kube-proxy', '--config', '/etc/kube-proxy.yaml'], '/var/log/kube-proxy.log')
  if (cluster.members.includes(host.name)) return void probeApiServer(host)
  startDns(host)
  host.start(scriptCommand('kubelet', ...nodesOf(host.name)), '/var/log/kubelet.log')
  host.start(scriptCommand('shop', DATABASE_SERVICE), '/var/log/shop.log')
}

const nodesOf = (worker: string) => [worker, ...(PODLESS_NODES[worker] ?? [])]

async function addWorker(cluster: Cluster, name: string, postgresFolder: string): Promise<void> {
  const host = cluster.hosts[name]
  const items = nodesOf(name).flatMap(node => nodeObjects(node, host))
  await cluster.kubectl('create -f -', { ...OBSERVER, input: { apiVersion: 'v1', kind: 'List', items } })

  const kubeconfig = cluster.hosts.lb.read('/root/.kube/config')
  for (const [file, field] of Object.entries({ ca: 'authority', cert: 'client-certificate', key: 'client-key' }))
    host.write(`/etc/kubelet/${file}.pem`, atob(new RegExp(`${field}-data: (\\S+)`).exec(kubeconfig)![1]))
  addUsers(host)
  // What the pods would find in the images of PostgreSQL and of the operator.
  for (const program of readdirSync(postgresFolder).filter(file => /^(?:pg_|postgres|psql|initdb)/.test(file)))
    symlinkSync(`${postgresFolder}/${program}`, host.path(`/opt/bin/${program}`))
  mkdirSync(host.path('/operator'))
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch
  for (const path of ['/manager', `/operator/manager_${architecture}`]) symlinkSync('/opt/bin/manager', host.path(path))
}

function nodeObjects(name: string, host: Host): object[] {
  // The commands of base-trois-zones.yaml must label C's worker.
  const zone = siteOf(name) === 'C' ? {} : { [ZONE]: siteOf(name) }
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', ...zone } },
    spec: { unschedulable: name !== host.name },
    status: {
      allocatable: { pods: '110', cpu: '8', memory: '32Gi' },
      addresses: [{ type: 'InternalIP', address: host.address }],
    },
  }
  const lease = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace: 'kube-node-lease' },
    spec: { holderIdentity: name, leaseDurationSeconds: 40 },
  }
  return [node, lease]
}

/** Restarts the API server when its probe keeps failing, by changing its manifest. */
async function probeApiServer(host: Host): Promise<void> {
  const manifest = `${MANIFESTS}/kube-apiserver.yaml`
  let failuresLeft = LIVENESS_FAILURES
  const { powerSignal } = host
  while (!powerSignal.aborted) {
    const period = sleep(PROBE_PERIOD_MS, null, { ref: false })
    failuresLeft = await host.run(`curl -fsk -m 15 https://${host.address}:6443/livez`).then(
      () => LIVENESS_FAILURES,
      () => failuresLeft - 1,
    )
    if (failuresLeft === 0 && !powerSignal.aborted) {
      host.write(manifest, `${host.read(manifest)}# restarted\n`)
      failuresLeft = STARTUP_FAILURES
    }
    await period
  }
}
