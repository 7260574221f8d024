/**
 * Measures `sim audit` on a generated cluster with 30 pods per node, whose API survives every loss (the slow case).
 *
 * `node tests/bench/audit.ts NODES [json|yaml] [--shape mixed] [--against CHECKOUT]` prints the CPU seconds of each
 * stage and the peak memory of the process. With `--against`, it alternates with another checkout, such as that of the
 * previous release, and prints the median of each.
 */
import { execFileSync } from 'node:child_process'
import { resolve } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { stringify } from 'yaml'
import { createNode, createVolume, createWorkload, mountClaim, spreadOverZones } from '../../sim/audit/example.ts'
import type * as Reader from '../../sim/audit/input/read-dump.ts'
import type * as Audit from '../../sim/ui/audit.ts'
import { ZONE_LABEL } from '../../sim/worlds/platform/kubernetes/node-spec.ts'

const PODS_PER_NODE = 30
const REPLICAS = 5
const ROUNDS = 3
const ROOT = resolve(import.meta.dirname, '../..')

function generateDump(nodeCount: number, format: string, shape?: string): string {
  const workers = Array.from({ length: nodeCount - 3 }, (_, i) => `n${i}`)
  const env = Array.from({ length: 20 }, (_, i) => ({ name: `SETTING_${i}`, value: 'x'.repeat(40) }))
  const resources = { requests: { cpu: '200m', memory: '512Mi' } }
  // Pods go to the workers in turn. One workload in five is spread over zones, and one in ten is a StatefulSet.
  // Each has a Service, and calls the StatefulSet before it.
  const workloads = Array.from({ length: (nodeCount * PODS_PER_NODE) / REPLICAS }, (_, i) => {
    const nodes = Array.from({ length: REPLICAS }, (_, pod) => workers[(i * REPLICAS + pod) % workers.length])
    const containers = [{ env: [...env, { name: 'DB_URL', value: `db://w${i - (i % 10)}:5432/app` }], resources }]
    const service = {
      kind: 'Service',
      metadata: { namespace: 'production', name: `w${i}` },
      spec: { selector: { app: `w${i}` } },
    }
    const spec = { containers, ...(i % 5 === 1 && spreadOverZones(`w${i}`)) }
    return [service, ...createWorkload(i % 10 === 0 ? 'StatefulSet' : 'Deployment', `w${i}`, nodes, spec)]
  })
  const items = [
    // `true` makes the node a control plane.
    ...['A', 'B', 'C'].map(zone => createNode(`cp-${zone}`, zone, true)),
    ...workers.map((name, i) => createNode(name, 'ABC'[i % 3])),
    ...(shape === 'mixed' ? generateMixed(workers) : workloads.flat()),
  ]
  if (format === 'json') return JSON.stringify({ items, kind: 'List' }, null, 4)
  return `items:\n${items.map(item => stringify([item])).join('')}kind: List\n`
}

/** Deployments of one to three pods, as in real clusters: some with a volume, and some with anti-affinity. */
function generateMixed(workers: readonly string[]): object[] {
  return Array.from({ length: (workers.length * PODS_PER_NODE) / 2 }, (_, i) => {
    const name = `w${i}`
    const nodes = Array.from({ length: 1 + (i % 3) }, (_, pod) => workers[(7 * i + pod) % workers.length])
    const term = { topologyKey: ZONE_LABEL, labelSelector: { matchLabels: { app: name } } }
    const hasVolume = i % 12 === 0
    const spec = {
      containers: [{ resources: { requests: { cpu: `${50 + 100 * (i % 4)}m` } } }],
      ...(i % 12 === 1 && {
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
      }),
      ...(hasVolume && mountClaim(name)),
    }
    return [...createWorkload('Deployment', name, nodes, spec), ...(hasVolume ? createVolume(name) : [])]
  }).flat()
}

function timeCpu<T>(work: () => T): [result: T, seconds: number] {
  const start = process.cpuUsage()
  const result = work()
  const { user, system } = process.cpuUsage(start)
  return [result, Math.round((user + system) / 1e4) / 100]
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { shape: { type: 'string', default: 'even' }, against: { type: 'string' }, root: { type: 'string' } },
})
const [nodes = '50', format = 'json'] = positionals

async function measure(root: string) {
  const load = (path: string): Promise<unknown> => import(pathToFileURL(resolve(root, path)).href)
  const { auditCluster, importCluster } = (await load('sim/ui/audit.ts')) as typeof Audit
  const { readDump } = (await load('sim/audit/input/read-dump.ts')) as typeof Reader
  const text = generateDump(Number(nodes), format, values.shape)
  const [cluster, readSeconds] = timeCpu(() => importCluster(readDump(text)))
  const [, auditSeconds] = timeCpu(() => auditCluster({ cluster, answers: {} }))
  const [inputMb, peakMb] = [text.length / 1e6, process.resourceUsage().maxRSS / 1e3].map(Math.round)
  return { nodes, format, inputMb, readSeconds, auditSeconds, peakMb }
}

/** Each measure has its own process, so that neither inherits the other's memory or compiled code. */
function measureApart(root: string) {
  const args = [import.meta.filename, nodes, format, '--shape', values.shape, '--root', root]
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as Awaited<ReturnType<typeof measure>>
}

function compare(other: string) {
  const rounds = Array.from({ length: ROUNDS }, () => [other, ROOT].map(measureApart))
  const [baseline, current] = [0, 1].map(
    side => rounds.map(round => round[side]).sort((a, b) => a.auditSeconds - b.auditSeconds)[ROUNDS >> 1],
  )
  return { baseline, current, ratio: Number((current.auditSeconds / baseline.auditSeconds).toFixed(2)) }
}

console.log(JSON.stringify(values.against ? compare(values.against) : await measure(values.root ?? ROOT)))
