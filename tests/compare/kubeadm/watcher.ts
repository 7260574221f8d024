/**
 * A client that caches the names of the default namespace's ConfigMaps, through HAProxy. It lists once, watches from
 * the last revision that it saw, and lists again only when the server answers that this revision is gone. The API asks
 * no more of a client, although client-go also lists again after some errors.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from './cluster.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const GONE = 410
const RETRY_MS = 2_000

interface Item {
  readonly metadata: { readonly name: string; readonly resourceVersion: string }
  /** Set on the status that an `ERROR` event carries. */
  readonly code?: number
}

export async function listConfigMaps(cluster: Cluster, server?: string) {
  const { items, metadata } = JSON.parse(await cluster.kubectl(`get --raw ${PATH}`, { server })) as Item & {
    items: Item[]
  }
  return { names: items.map(item => item.metadata.name), revision: metadata.resourceVersion }
}

export class Watcher {
  completedWatches = 0
  private names = new Set<string>()
  private revision: string | null = null
  private readonly cluster: Cluster

  /** Runs until the cluster is closed. */
  constructor(cluster: Cluster) {
    this.cluster = cluster
    void (async () => {
      while (cluster.hosts.lb.isOn) await this.watch().catch(() => sleep(RETRY_MS))
    })()
  }

  async isCurrent(server?: string): Promise<boolean> {
    const { names } = await listConfigMaps(this.cluster, server)
    return names.length === this.names.size && names.every(name => this.names.has(name))
  }

  private async watch(): Promise<void> {
    if (this.revision === null) {
      const { names, revision } = await listConfigMaps(this.cluster)
      this.names = new Set(names)
      this.revision = revision
    }
    const events = await this.cluster.kubectl(
      `get --raw '${PATH}?watch=1&timeoutSeconds=5&resourceVersion=${this.revision}'`,
    )
    for (const line of events.split('\n').filter(Boolean)) {
      const { type, object } = JSON.parse(line) as { type: string; object: Item }
      if (type === 'ERROR') {
        if (object.code === GONE) this.revision = null
        return
      }
      if (type === 'DELETED') this.names.delete(object.metadata.name)
      else this.names.add(object.metadata.name)
      this.revision = object.metadata.resourceVersion
    }
    this.completedWatches++
  }
}
