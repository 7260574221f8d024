/** A real five-node OpenSearch cluster on loopback, with its configuration and data in a temporary folder. */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { DATA_NODES, groupByShard, zoneOf, type Allocation, type AllocationCase } from './cases.ts'

/** The node of the third zone, which never fails. It takes the requests. */
const ENTRY_NODE = 'c1'
const HOST = '127.0.0.1'
const POLL_MS = 500
const TIMEOUT_MS = 600_000
/** The cluster looks idle for a moment between two relocations, so one idle answer is not enough. */
const REQUIRED_IDLE_POLLS = 5
/** Small heaps and the C1 compiler only, so that five JVMs fit on a laptop. The agent is required by OpenSearch 3. */
const JVM_OPTIONS = [
  '-Xms320m',
  '-Xmx320m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-javaagent:agent/opensearch-agent.jar',
]
const LOG_OPTIONS = [
  'appender.out.type=Console',
  'appender.out.name=out',
  'rootLogger.level=info',
  'rootLogger.appenderRef.out.ref=out',
]
const ACTIVITY_COUNTERS = [
  'relocating_shards',
  'initializing_shards',
  'delayed_unassigned_shards',
  'number_of_pending_tasks',
  'number_of_in_flight_fetch',
]

/** A suspended node is detected in about 7 s instead of 32 s. */
const allocationYamlOf = (node: string) => `node.roles: [${node === ENTRY_NODE ? 'cluster_manager' : 'data'}]
node.attr.zone: ${zoneOf(node)}
cluster.fault_detection.follower_check: { timeout: 3s, retry_count: 2 }`

export class OpenSearchCluster {
  private readonly binary: string
  private readonly firstMaster: string
  private readonly yamlOf: (node: string) => string
  private readonly folder = mkdtempSync(join(tmpdir(), 'opensearch-'))
  private readonly processes = new Map<string, ChildProcess>()
  /** The entry node's HTTP port, and the first master's transport port. The system picks the others. */
  private ports = { http: 0, transport: 0 }
  private failure: Error | null = null

  /** @param yamlOf a node's roles, zone and other lines of `opensearch.yml` */
  constructor(binary: string, firstMaster = ENTRY_NODE, yamlOf = allocationYamlOf) {
    this.binary = binary
    this.firstMaster = firstMaster
    this.yamlOf = yamlOf
    process.on('exit', () => this.stop())
  }

  /** Starts every node and returns the OpenSearch version. */
  async start(): Promise<string> {
    this.ports = { http: await findFreePort(), transport: await findFreePort() }
    this.startNode(ENTRY_NODE)
    await this.setPresentNodes(DATA_NODES, 'pause')
    return (await this.request<{ version: { number: string } }>('GET', '')).version.number
  }

  async play({ awareness, forcedZones, indices, steps, fault }: AllocationCase): Promise<Allocation[]> {
    await this.setPresentNodes(steps[0].split(' '), 'pause')
    await this.request('PUT', '_cluster/settings', {
      persistent: {
        'cluster.routing.allocation.awareness.attributes': awareness ? 'zone' : null,
        'cluster.routing.allocation.awareness.force.zone.values': forcedZones?.join() ?? null,
      },
    })
    for (const { name, shards, replicas } of indices) {
      await this.request('PUT', name, {
        settings: {
          'number_of_shards': shards,
          'number_of_replicas': replicas,
          'unassigned.node_left.delayed_timeout': '3s',
        },
      })
    }
    const allocations: Allocation[] = []
    for (const step of steps) {
      const health = await this.setPresentNodes(step.split(' '), fault)
      allocations.push({ health, shards: groupByShard(await this.request('GET', '_cat/shards?format=json')) })
    }
    for (const { name } of indices) await this.request('DELETE', name)
    return allocations
  }

  private stop(): void {
    for (const node of this.processes.keys()) this.killNode(node)
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 })
  }

  async setPresentNodes(presentNodes: readonly string[], fault: AllocationCase['fault']): Promise<string> {
    for (const node of DATA_NODES) {
      const child = this.processes.get(node)
      if (presentNodes.includes(node)) {
        if (child) child.kill('SIGCONT')
        else this.startNode(node)
      } else if (fault === 'crash') this.killNode(node)
      else child?.kill('SIGSTOP')
    }
    let idlePolls = 0
    for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await sleep(POLL_MS)) {
      if (this.failure) throw this.failure
      // Requests fail until the master has started.
      const health = await this.request<Record<string, unknown>>('GET', '_cluster/health').catch(() => null)
      const isIdle =
        health?.number_of_data_nodes === presentNodes.length && ACTIVITY_COUNTERS.every(name => health[name] === 0)
      idlePolls = isIdle ? idlePolls + 1 : 0
      if (idlePolls === REQUIRED_IDLE_POLLS) return String(health?.status)
    }
    throw new Error(`OpenSearch did not become idle with nodes ${presentNodes.join(', ')}.`)
  }

  private startNode(node: string): void {
    const config = join(this.folder, node, 'config')
    const logFile = join(this.folder, `${node}.log`)
    mkdirSync(config, { recursive: true })
    writeFileSync(join(config, 'jvm.options'), JVM_OPTIONS.join('\n'))
    writeFileSync(join(config, 'log4j2.properties'), LOG_OPTIONS.join('\n'))
    const lines = Object.entries(this.settingsOf(node)).map(([key, value]) => `${key}: ${JSON.stringify(value)}`)
    writeFileSync(join(config, 'opensearch.yml'), [...lines, this.yamlOf(node)].join('\n'))
    const log = openSync(logFile, 'w')
    const env = { ...process.env, OPENSEARCH_PATH_CONF: config, OPENSEARCH_TMPDIR: this.folder }
    const child = spawn(this.binary, { env, stdio: ['ignore', log, log] })
    child.on('error', () => {
      this.failure = new Error(`Cannot run "${this.binary}". Install OpenSearch 3 or set OPENSEARCH_BIN.`)
    })
    child.on('exit', () => {
      if (this.processes.get(node) === child)
        this.failure = new Error(`Node ${node} exited:\n${readFileSync(logFile, 'utf8').slice(-3_000)}`)
    })
    this.processes.set(node, child)
  }

  private killNode(node: string): void {
    this.processes.get(node)?.kill('SIGKILL')
    this.processes.delete(node)
  }

  private settingsOf(node: string): object {
    return {
      'cluster.name': basename(this.folder),
      'node.name': node,
      'path.data': join(this.folder, node, 'data'),
      'path.logs': join(this.folder, node, 'logs'),
      'network.host': HOST,
      'http.port': node === ENTRY_NODE ? this.ports.http : 0,
      'transport.port': node === this.firstMaster ? this.ports.transport : 0,
      'discovery.seed_hosts': [`${HOST}:${this.ports.transport}`],
      'cluster.initial_cluster_manager_nodes': [this.firstMaster],
      // Results must not depend on the free disk space of this machine.
      'cluster.routing.allocation.disk.threshold_enabled': false,
    }
  }

  async request<T>(method: string, path: string, body?: object): Promise<T> {
    const response = await fetch(`http://${HOST}:${this.ports.http}/${path}`, {
      method,
      headers: { 'content-type': 'application/json' },
      body: body && JSON.stringify(body),
    })
    if (!response.ok) throw new Error(`${method} /${path}: ${await response.text()}`)
    return (await response.json()) as T
  }
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, HOST)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}
