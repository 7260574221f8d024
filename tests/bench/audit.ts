/**
 * Measures `sim audit` on a generated cluster with 30 pods per node, whose API survives every loss (the slow case).
 *
 * `node tests/bench/audit.ts NODES [json|yaml]` prints the CPU seconds of each stage and the peak memory of the
 * process.
 */
import process from 'node:process'
import { stringify } from 'yaml'
import { auditCluster } from '../../sim/audit/audit.ts'
import { createNode, createWorkload, spreadOverZones } from '../../sim/audit/example.ts'
import { importCluster } from '../../sim/audit/facts/import-cluster.ts'
import { readDump } from '../../sim/audit/input/read-dump.ts'

const PODS_PER_NODE = 30
const REPLICAS = 5

function generateDump(nodeCount: number, format: string): string {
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
    ...workloads.flat(),
  ]
  if (format === 'json') return JSON.stringify({ items, kind: 'List' }, null, 4)
  return `items:\n${items.map(item => stringify([item])).join('')}kind: List\n`
}

function timeCpu<T>(work: () => T): [result: T, seconds: number] {
  const start = process.cpuUsage()
  const result = work()
  const { user, system } = process.cpuUsage(start)
  return [result, Math.round((user + system) / 1e4) / 100]
}

const [nodes = '50', format = 'json'] = process.argv.slice(2)
const text = generateDump(Number(nodes), format)
const [cluster, readSeconds] = timeCpu(() => importCluster(readDump(text)))
const [, auditSeconds] = timeCpu(() => auditCluster({ cluster, answers: {} }))
const [inputMb, peakMb] = [text.length / 1e6, process.resourceUsage().maxRSS / 1e3].map(Math.round)
console.log(JSON.stringify({ nodes, format, inputMb, readSeconds, auditSeconds, peakMb }))
