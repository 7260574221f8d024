/**
 * A script in place of a control plane's kubelet. It runs the command of each static pod manifest as a plain process,
 * restarts it when it ends or its manifest changes, and publishes the Node and the mirror pods that kubeadm reads.
 */
import { randomBytes } from 'node:crypto'
import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { parse } from 'yaml'
import type { Host } from '../hosts/host.ts'
import { readyCondition } from '../kubernetes/real/kubelet.ts'

export const MANIFESTS = '/etc/kubernetes/manifests'
export const ADMIN_CONF = '/etc/kubernetes/admin.conf'
const KUBELET_CONF = '/etc/kubernetes/kubelet.conf'
/** `systemctl restart kubelet` creates this file. */
export const RESTART_REQUEST = '/run/restart-kubelet'
/** `systemctl stop kubelet` creates this file. The pods go on. */
export const STOPPED_MARK = '/run/kubelet-stopped'
/** With this file, the kubelet uses its own host's API server, as kubeadm sets it to since 1.33. */
export const LOCAL_API_MARK = '/etc/kubelet-uses-local-api'
/** One file per running pod, named after its UID, with its PID. */
export const CONTAINERS = '/run/containers'

const SYNC_MS = 500
/** The kubelet's defaults: first restart back-off, termination grace period, and heartbeat. */
const RESTART_DELAY_MS = 10_000
const GRACE_PERIOD_MS = 30_000
const HEARTBEAT_MS = 10_000

/** kubeadm waits for the kubelet's health endpoint. */
const HEALTH_SERVER = `frontend healthz
  mode http
  timeout client 5s
  bind 127.0.0.1:10248
  http-request return status 200 content-type text/plain string ok
`

interface StaticPod {
  readonly metadata: { readonly name: string; readonly annotations?: object }
  readonly spec: { readonly containers: readonly { readonly command: string[] }[] }
}

export const podLog = (host: Host, pod: string) => `/var/log/pods/kube-system_${pod}-${host.name}/${pod}/0.log`

export function startKubelet(host: Host): void {
  host.write('/run/healthz.cfg', HEALTH_SERVER)
  host.start(['haproxy', '-f', '/run/healthz.cfg'], '/var/log/healthz.log')
  const running = new Map<string, { manifest: string; stop: () => void }>()
  const published = new Set<string>()
  const isStopped = () => existsSync(host.path(STOPPED_MARK))
  rmSync(host.path(STOPPED_MARK), { force: true })
  mkdirSync(host.path(CONTAINERS), { recursive: true })
  host.powerSignal.addEventListener('abort', () => rmSync(host.path(CONTAINERS), { recursive: true, force: true }))
  void repeat(host, SYNC_MS, () => {
    if (isStopped()) return
    if (existsSync(host.path(RESTART_REQUEST))) {
      rmSync(host.path(RESTART_REQUEST))
      published.clear()
    }
    const manifests = readManifests(host)
    // A kubelet deletes no pod until it has reached an API since it started: its "sources aren't ready yet".
    if (published.size > 0)
      for (const [name, { manifest, stop }] of running) if (manifests.get(name) !== manifest) stop()
    for (const [name, manifest] of manifests) {
      if (running.has(name)) continue
      const { stop, ended } = startPod(host, parse(manifest) as StaticPod)
      running.set(name, { manifest, stop })
      void ended.then(() => running.delete(name))
    }
    // Stands for the TLS bootstrap, whose result `kubeadm join` waits for.
    if (existsSync(host.path('/etc/kubernetes/bootstrap-kubelet.conf'))) {
      // A copy in place empties the file for a moment, and kubeadm fails if it reads it then.
      const partial = host.path(`${KUBELET_CONF}.partial`)
      copyFileSync(host.path(ADMIN_CONF), partial)
      renameSync(partial, host.path(KUBELET_CONF))
    }
  })
  void repeat(host, HEARTBEAT_MS, () => isStopped() || publish(host, published))
}

/** A failed round is dropped: the API may be down, or a manifest half written. */
async function repeat(host: Host, periodMs: number, task: () => unknown): Promise<void> {
  for (const signal = host.powerSignal; !signal.aborted; await sleep(periodMs, null, { ref: false }))
    await Promise.resolve()
      .then(task)
      .catch(() => {})
}

/** Like the kubelet, reads every file that is not hidden. Returns each text by pod name. */
function readManifests(host: Host): Map<string, string> {
  const files = readdirSync(host.path(MANIFESTS)).filter(file => !file.startsWith('.'))
  const texts = files.map(file => host.read(`${MANIFESTS}/${file}`))
  return new Map(texts.map(text => [/^ {2}name: (\S+)/m.exec(text)?.[1] ?? '', text] as const).filter(([name]) => name))
}

function startPod(host: Host, { metadata, spec }: StaticPod) {
  const pidFile = `${CONTAINERS}/${randomBytes(16).toString('hex')}`
  const command = ['bash', '-c', 'echo $$ > "$0"; exec "$@"', pidFile, ...spec.containers[0].command]
  const service = host.start(command, podLog(host, metadata.name))
  void service.ended.then(() => rmSync(host.path(pidFile), { force: true }))
  let killTimer: NodeJS.Timeout | undefined
  const stop = () => {
    if (killTimer) return
    service.kill('SIGTERM')
    killTimer = setTimeout(service.kill, GRACE_PERIOD_MS, 'SIGKILL')
  }
  const ended = service.ended.then(() =>
    killTimer ? clearTimeout(killTimer) : sleep(RESTART_DELAY_MS, undefined, { ref: false }),
  )
  return { stop, ended }
}

/** Like the kubelet, registers once per start: a deleted Node stays deleted until the next. */
async function publish(host: Host, published: Set<string>): Promise<void> {
  // `kubeadm join` writes admin.conf earlier, and refuses a Node that is already there.
  if (!existsSync(host.path(KUBELET_CONF))) return
  const server = existsSync(host.path(LOCAL_API_MARK)) ? `--server https://${host.address}:6443` : ''
  const kubectl = (args: string, input: object) =>
    host.run(`kubectl --kubeconfig ${ADMIN_CONF} ${server} --request-timeout 5s ${args}`, JSON.stringify(input))
  const status = { conditions: [readyCondition()] }
  const labels = { 'kubernetes.io/hostname': host.name }
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: host.name, labels }, status }
  const mirrorPods = [...readManifests(host).values()].map(text => mirrorPod(host, parse(text) as StaticPod))
  const items = [node, ...mirrorPods].filter(({ metadata }) => !published.has(metadata.name))
  // `--force` replaces the mirror pod of an earlier manifest.
  if (items.length > 0)
    await kubectl('apply --force --grace-period 0 --validate=false -f -', { apiVersion: 'v1', kind: 'List', items })
  for (const { metadata } of items) published.add(metadata.name)
  await kubectl(`patch node ${host.name} --subresource status -p "$(cat)"`, { status })
}

function mirrorPod(host: Host, pod: StaticPod) {
  const annotations = { ...pod.metadata.annotations, 'kubernetes.io/config.mirror': 'scripted' }
  const metadata = { ...pod.metadata, name: `${pod.metadata.name}-${host.name}`, annotations }
  return { ...pod, metadata, spec: { ...pod.spec, nodeName: host.name } }
}
