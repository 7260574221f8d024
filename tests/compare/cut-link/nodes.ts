/** Adds workers to a kubeadm cluster, and what its scripted kubelets lack for a cut link. */
import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../hosts/host.ts'
import { LOCAL_API_MARK, MANIFESTS, STOPPED_MARK } from '../kubeadm/kubelet.ts'
import type { Bench } from './bench.ts'
import { startDns } from './dns.ts'
import { PROXY_CONFIG_FILE, startProxy } from './kube-proxy.ts'
import { addressOf, DATABASE_SERVICE, podSubnetOf, siteOfWorker } from './layout.ts'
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

export async function addNodes(bench: Bench, postgresFolder: string): Promise<void> {
  for (const name of bench.layout.controlPlanes) await addControlPlane(bench, name)
  for (const name of bench.layout.workers) await addWorker(bench, name, postgresFolder)
  await powerOnNodes(bench)
}

/** To be called once kubeadm has joined it. */
export async function addControlPlane(bench: Bench, name: string): Promise<void> {
  const host = bench.hosts[name]
  await bench.kubectl(`label node ${name} ${ZONE}=${bench.layout.siteOf(name)}`)
  host.write(LOCAL_API_MARK, '')
  const status = { addresses: [{ type: 'InternalIP', address: host.address }] }
  await bench.kubectl(`patch node ${name} --subresource status -p '${JSON.stringify({ status })}'`)
  await startServices(bench, host)
}

/** Starts the control planes and the workers that are off. */
export async function powerOnNodes(bench: Bench): Promise<void> {
  const { controlPlanes, workers } = bench.layout
  for (const name of [...controlPlanes, ...workers]) {
    const host = bench.hosts[name]
    if (host.isOn) continue
    await (controlPlanes.includes(name) ? bench.cluster.powerOn(name) : host.powerOn())
    await startServices(bench, host)
  }
}

/** A control plane needs the pods' routes and kube-proxy too, since its API server calls the operator's webhooks. */
async function startServices(bench: Bench, host: Host): Promise<void> {
  const routes = bench.layout.workers
    .filter(name => name !== host.name)
    .map(name => `ip route add ${podSubnetOf(name)}.0/24 via ${addressOf(name)}`)
  // This setting belongs to the host's network namespace.
  await host.run(`echo 1 > /proc/sys/net/ipv4/ip_forward; ${routes.join('; ')}`)
  host.write('/root/.kube/config', bench.hosts.lb.read('/root/.kube/config'))
  host.write(PROXY_CONFIG_FILE, PROXY_CONFIG)
  // Otherwise nft lists protocols by number, and kube-proxy deletes its own rules when its Node gets a zone.
  host.write('/etc/protocols', 'tcp 6\nudp 17\n')
  startProxy(host)
  if (bench.layout.controlPlanes.includes(host.name)) return void probeApiServer(host)
  startDns(host)
  host.start(scriptCommand('kubelet', ...nodesOf(host.name)), '/var/log/kubelet.log')
  host.start(scriptCommand('shop', DATABASE_SERVICE), '/var/log/shop.log')
}

const nodesOf = (worker: string) => [worker, ...(PODLESS_NODES[worker] ?? [])]

async function addWorker(bench: Bench, name: string, postgresFolder: string): Promise<void> {
  const host = bench.hosts[name]
  const items = nodesOf(name).flatMap(node => nodeObjects(node, host))
  await bench.kubectl('create -f -', { apiVersion: 'v1', kind: 'List', items })

  const kubeconfig = bench.hosts.lb.read('/root/.kube/config')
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
  const zone = siteOfWorker(name) === 'C' ? {} : { [ZONE]: siteOfWorker(name) }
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
    // A recovery stops the kubelet, and moves the manifests away.
    if (existsSync(host.path(STOPPED_MARK)) || !existsSync(host.path(manifest))) failuresLeft = STARTUP_FAILURES
    if (failuresLeft === 0 && !powerSignal.aborted) {
      host.write(manifest, `${host.read(manifest)}# restarted\n`)
      failuresLeft = STARTUP_FAILURES
    }
    await period
  }
}
