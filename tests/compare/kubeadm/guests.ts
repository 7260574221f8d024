/** What a cluster needs when some of its control planes are the QEMU guests that `build-guest.sh` makes. */
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { userPath } from '../command.ts'
import { GO_SETTINGS } from '../hosts/guest.ts'
import type { Host } from '../hosts/host.ts'
import { findPrograms } from '../programs.ts'

/** With the defaults, an emulated machine loses elections and leases whenever it starts a program. */
export const SLOW_MACHINE_FLAGS = {
  etcd: [
    { name: 'heartbeat-interval', value: '500' },
    { name: 'election-timeout', value: '5000' },
    // kubeadm's 5 s would wake each of the API server's connections, one per kind of object.
    { name: 'watch-progress-notify-interval', value: '10m' },
  ],
  api: [
    // These statistics read every kind of object from etcd, each minute.
    { name: 'etcd-count-metric-poll-period', value: '0' },
    { name: 'feature-gates', value: 'SizeBasedListCostEstimate=false' },
    { name: 'etcd-healthcheck-timeout', value: '9s' },
    { name: 'etcd-readycheck-timeout', value: '9s' },
  ],
  leases: [
    { name: 'leader-elect-lease-duration', value: '60s' },
    { name: 'leader-elect-renew-deadline', value: '50s' },
    { name: 'leader-elect-retry-period', value: '5s' },
  ],
}

const PATCHES = '/etc/kubernetes/patches'
/** kubeadm asks for two processors, and a guest has one. */
export const GUEST_KUBEADM_OPTIONS = `--ignore-preflight-errors=NumCPU --patches=${PATCHES}`

/** A readiness probe per second, each with its TLS handshake, would use up the processor. Liveness probes are kept. */
export function writePatches(host: Host): void {
  const env = Object.entries(GO_SETTINGS).map(([name, value]) => ({ name, value }))
  const readinessProbe = { periodSeconds: 30 }
  const changes = {
    // With its default share of a busy processor, etcd times out while it joins.
    'etcd': { readinessProbe, resources: { requests: { cpu: '400m' } } },
    'kube-apiserver': { readinessProbe },
    'kube-scheduler': { readinessProbe },
    'kube-controller-manager': {},
  }
  for (const [name, change] of Object.entries(changes)) {
    const container = { name, env, ...change }
    host.write(`${PATCHES}/${name}.json`, JSON.stringify({ spec: { containers: [container] } }))
  }
}

/** Does what `joinCommand` does, with longer time limits, which only a configuration file can set. */
export async function joinSlowly(guest: Host, joinCommand: string): Promise<void> {
  const after = (word: string) => new RegExp(`${word} (\\S+)`).exec(joinCommand)![1]
  const bootstrapToken = { apiServerEndpoint: after('join'), token: after('--token'), caCertHashes: [after('-hash')] }
  const configuration = {
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    kind: 'JoinConfiguration',
    discovery: { bootstrapToken },
    controlPlane: { certificateKey: after('--certificate-key') },
    nodeRegistration: { ignorePreflightErrors: ['NumCPU'] },
    patches: { directory: PATCHES },
    timeouts: {
      controlPlaneComponentHealthCheck: '10m',
      etcdAPICall: '10m',
      kubernetesAPICall: '5m',
      tlsBootstrap: '10m',
    },
  }
  guest.write('/tmp/join.json', JSON.stringify(configuration))
  await guest.run('kubeadm join --config /tmp/join.json')
}

export function findGuestFolder(): string {
  const advice = 'See tests/compare/recovery/README.md.'
  findPrograms(['qemu-system-x86_64', 'qemu-img', 'ssh'], undefined, advice)
  const folder = userPath(process.env.KUBE_GUEST ?? '')
  if (!existsSync(join(folder, 'disk.img'))) throw new Error(`KUBE_GUEST must name a built guest. ${advice}`)
  return folder
}

export async function readGuestVersions(guest: Host): Promise<Record<string, string>> {
  const versions: Record<string, string> = {}
  for (const program of ['kubelet', 'containerd', 'crictl'])
    versions[program] = /\d+\.\d+\.\d+/.exec(await guest.run(`${program} --version`))![0]
  return versions
}

const LOG_COMMANDS = [
  'uptime; head -n 1 /proc/stat; free -m; ps -eo etime,time,comm --sort -time | head',
  'journalctl --no-pager --unit kubelet --lines 1000 | cut -c 1-400',
  'tail -v -n 40 /var/log/pods/*/*/*.log | cut -c 1-400',
]

/** A guest's disk is deleted with its cluster. A log that cannot be read must not hide the first failure. */
export async function saveGuestLogs(guest: Host): Promise<void> {
  if (!guest.isOn) return
  const logs: string[] = []
  for (const command of LOG_COMMANDS) logs.push(await guest.run(command).catch(String))
  const file = join(mkdtempSync(join(tmpdir(), 'guest-')), `${guest.name}.log`)
  writeFileSync(file, logs.join('\n\n'))
  console.error(`The logs of ${guest.name} are in ${file}.`)
}
