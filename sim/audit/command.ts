/** `sim audit`: reads a kubectl dump and returns a report on the loss of each site. `sim/cli.ts` does the I/O. */
import { decodeText } from '../formats/text-file.ts'
import { auditCluster } from './audit.ts'
import { importCluster } from './input/import-cluster.ts'
import { checkSize, InputError } from './input/limits.ts'
import { toPlainText } from './input/objects.ts'
import { readDump } from './input/read-dump.ts'
import type { Answers, Cluster } from './types.ts'
import { formatReport } from './wording.ts'

interface Flags {
  readonly 'json'?: boolean
  readonly 'site'?: readonly string[]
  readonly 'etcd'?: string
  readonly 'failover'?: string
  readonly 'storage-survives'?: boolean
}

export async function runAudit(input: AsyncIterable<Uint8Array<ArrayBuffer>>, flags: Flags) {
  const chunks = []
  let size = 0
  for await (const chunk of input) {
    size += chunk.length
    checkSize(size)
    chunks.push(chunk)
  }
  const cluster = importCluster(readDump(decodeText(new Uint8Array(await new Blob(chunks).arrayBuffer()))))
  const report = auditCluster({ cluster, answers: toAnswers(cluster, flags) })
  return { output: flags.json ? `${JSON.stringify(report)}\n` : formatReport(report), survives: report.survives }
}

function toAnswers(cluster: Cluster, { site = [], etcd, failover = 'none', ...flags }: Flags): Answers {
  if (failover !== 'none' && failover !== 'control-plane' && failover !== 'all')
    throw new InputError('--failover attend none, control-plane ou all.')
  const nodeSites = site.map(toPlainText).flatMap(value => {
    const [, name, nodes] = /^([^=]+)=(.+)$/.exec(value) ?? []
    if (!name) throw new InputError('--site attend SITE=NODE,NODE.')
    return nodes.split(',').map(node => [node, name] as const)
  })
  const unknownNode = nodeSites.map(([name]) => name).find(name => !cluster.nodes.some(node => node.name === name))
  if (unknownNode !== undefined) throw new InputError(`Nœud inconnu : « ${unknownNode} ».`)
  const isKeyword = etcd === undefined || etcd === 'stacked' || etcd === 'managed'
  const knownSites = [...cluster.nodes.map(node => node.zone), ...nodeSites.map(([, name]) => name)]
  if (!isKeyword && !etcd.includes(',') && !knownSites.includes(etcd))
    throw new InputError('--etcd attend stacked, managed, ou les sites des membres, séparés par des virgules.')
  return {
    sites: Object.fromEntries(nodeSites),
    etcd: isKeyword
      ? etcd
      : toPlainText(etcd)
          .split(',')
          .map(name => name.trim())
          .filter(Boolean),
    failover,
    storageSurvives: flags['storage-survives'],
  }
}
