/**
 * Applies the Elasticsearch blocks of the article as printed, then freezes zone A, which holds the master, while
 * a client writes. Fault detection keeps its defaults.
 */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { readSnippets } from '../summary/snippets.ts'
import type { SummaryRun } from '../summary/record.ts'
import { waitFor } from '../wait.ts'
import { DATA_NODES, groupByShard, zoneOf } from './cases.ts'
import { OpenSearchCluster } from './cluster.ts'

const WRITE_INTERVAL_MS = 200

interface Count {
  readonly count: number
  readonly _shards: { readonly successful: number }
}

/** @throws Error when a confirmed document is lost, or when writes or searches do not resume */
export async function checkSheet(binary: string): Promise<SummaryRun> {
  const blocks = readSnippets('elasticsearch', ['node', 'tiebreaker', 'requests'])
  // a1 and b1 keep the default roles, which make them master-eligible.
  const cluster = new OpenSearchCluster(binary, 'a1', node =>
    node === 'c1'
      ? blocks.tiebreaker
      : `${blocks.node.replace('zone: A', `zone: ${zoneOf(node)}`)}\n${node.endsWith('2') ? 'node.roles: [data]' : ''}`,
  )
  // conda-forge's build adds “-SNAPSHOT”.
  const [version] = (await cluster.start()).split('-')
  await cluster.request('PUT', 'logs', { settings: { number_of_shards: 4, number_of_replicas: 0 } })
  for (const [, method, path, body] of blocks.requests.matchAll(/^(PUT) (\S+)\n([^]*?)(?=^PUT|$(?![^]))/gm))
    await cluster.request(method, path, JSON.parse(body) as object)
  assert.equal(await cluster.setPresentNodes(DATA_NODES, 'pause'), 'green')
  const findings = await loseZone(cluster)
  const named = Object.entries(blocks).map(([name, code]) => [`elasticsearch-${name}`, code] as const)
  return { versions: { opensearch: version }, findings, blocks: Object.fromEntries(named) }
}

async function loseZone(cluster: OpenSearchCluster) {
  const readMaster = async () => (await cluster.request<{ node: string }[]>('GET', '_cat/master?format=json'))[0].node
  const count = (index: string) => cluster.request<Count>('GET', `${index}/_count`)
  // One shard in each zone and no replica, to see what a search returns without one of its shards.
  const settings = { 'number_of_shards': 2, 'number_of_replicas': 0, 'routing.allocation.include._name': 'a1,b1' }
  await cluster.request('PUT', 'unreplicated', { settings })
  for (let id = 0; id < 6; id++) await cluster.request('PUT', `unreplicated/_doc/${id}?refresh`, {})
  const wholeCount = await count('unreplicated')

  const confirmed: { id: string; at: number }[] = []
  const writer = new AbortController()
  const writing = (async () => {
    for (let id = 0; !writer.signal.aborted; id++, await sleep(WRITE_INTERVAL_MS)) {
      const response = await cluster.request('PUT', `logs/_doc/${id}`, {}).catch(() => null)
      if (response) confirmed.push({ id: String(id), at: Date.now() })
    }
  })()
  await waitFor('the first writes', () => confirmed.length >= 20)
  assert.equal(await readMaster(), 'a1')
  const confirmedBefore = confirmed.length
  await cluster.setPresentNodes(['b1', 'b2'], 'pause')
  writer.abort()
  await writing

  await cluster.request('POST', 'logs/_refresh')
  const found = await cluster.request<{ hits: { hits: { _id: string }[] } }>('GET', 'logs/_search?size=10000')
  const lost = confirmed.filter(({ id }) => !found.hits.hits.some(hit => hit._id === id)).length
  assert.equal(lost, 0, 'Confirmed documents are missing from the search.')
  assert.ok(confirmed.length > confirmedBefore + 20, 'Writes did not resume.')
  const copies = Object.values(groupByShard(await cluster.request('GET', '_cat/shards/logs?format=json')))
  assert.ok(
    copies.every(nodes => nodes.includes('-')),
    'Forced awareness let B take both copies of a shard.',
  )
  const pauseMs = Math.max(...confirmed.slice(1).map(({ at }, i) => at - confirmed[i].at))
  return {
    confirmedBefore,
    confirmedAfter: confirmed.length - confirmedBefore,
    lost,
    pauseSeconds: Math.round(pauseMs / 1_000),
    newMaster: await readMaster(),
    unreplicatedCounts: [wholeCount, await count('unreplicated')].map(c => ({
      docs: c.count,
      shards: c._shards.successful,
    })),
  }
}
