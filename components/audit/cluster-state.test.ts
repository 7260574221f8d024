import { expect, it } from 'vitest'
import { createNode } from '../../sim/audit/example.ts'
import { importCluster } from '../../sim/audit/import-cluster.ts'
import { readDump } from '../../sim/audit/input/read-dump.ts'
import type { Answers, Cluster } from '../../sim/ui/audit.ts'
import { extend, webDeployment, withLabels } from '../../tests/support/sim/audit/cluster.ts'
import { openCluster, withAnswers } from './cluster-state.ts'

const ZONES = { cp1: 'lyon', cp2: 'lyon', cp3: 'paris', a: 'lyon', b: 'paris' }
const ANSWERS: Answers = { loadBalancer: 'paris', etcd: ['lyon', 'lyon', 'paris'], failover: 'all', witness: 'lyon' }

const nodesOf = (zones: Record<string, string>) => Object.entries(zones).map(([name, zone]) => createNode(name, zone))
const exportOf = (nodes: object[]) => importCluster(readDump(JSON.stringify([...nodes, ...webDeployment()])))
function tableOf(column: string, zones: Record<string, string> = ZONES): Cluster {
  const rows = Object.entries(zones).map(([name, zone]) => `${name} Ready <none> 1d v1.34.3 ${zone}`)
  return importCluster(readDump([`NAME STATUS ROLES AGE VERSION ${column}`, ...rows].join('\n')))
}
const withUids = (prefix: string) => nodesOf(ZONES).map((node, i) => extend(node, 'metadata', { uid: prefix + i }))
const UNLABELLED = Object.fromEntries(Object.keys(ZONES).map(name => [name, '']))

const reopen = (first: Cluster, answers: Answers, second: Cluster) =>
  openCluster(withAnswers(openCluster(null, first, 'dump'), answers), second, 'dump')

it.each([
  ['the export after the table', tableOf('ZONE'), exportOf(withUids('x'))],
  ['the table after the export', exportOf(withUids('x')), tableOf('ZONE')],
  ['an export with another node', tableOf('ZONE'), exportOf(nodesOf({ ...ZONES, c: 'metz' }))],
  [
    'an export that shares only one node and its uid',
    exportOf(withUids('x')),
    exportOf([...withUids('y').with(0, withUids('x')[0])]),
  ],
])('keeps the answers with %s', (_, first, second) => {
  const { setup, earlierAnswers } = reopen(first, ANSWERS, second)
  expect([setup.answers, earlierAnswers]).toEqual([expect.objectContaining(ANSWERS), 'kept'])
  expect(setup.cluster).toBe(second)
})

it.each([
  ['other nodes', tableOf('ZONE'), tableOf('ZONE', { m1: 'lyon', m2: 'paris' })],
  ['the same names in other zones', tableOf('ZONE'), tableOf('ZONE', { ...ZONES, cp2: 'metz' })],
  ['the same names and other uids', exportOf(withUids('x')), exportOf(withUids('y'))],
])('drops the answers for a cluster with %s, and says so only if there were some', (_, first, second) => {
  expect(reopen(first, ANSWERS, second)).toMatchObject({ earlierAnswers: 'dropped', clusterCount: 2 })
  expect(reopen(first, ANSWERS, second).setup.answers).toEqual({})
  expect(reopen(first, { etcd: undefined, sites: { cp1: '' } }, second).earlierAnswers).toBeUndefined()
})

it('does not give a real cluster the answers of the example', () => {
  const example = withAnswers(openCluster(null, tableOf('ZONE'), 'example'), ANSWERS)
  expect(openCluster(example, tableOf('ZONE'), 'dump').setup.answers).toEqual({})
})

it('keeps the sites that were typed, and the answers that name them', () => {
  const unlabelled = exportOf(nodesOf(UNLABELLED))
  const placed = withAnswers(openCluster(null, tableOf('', UNLABELLED), 'dump'), { sites: ZONES })
  const { setup } = openCluster(withAnswers(placed, ANSWERS), unlabelled, 'dump')
  expect(setup.answers).toMatchObject({ ...ANSWERS, sites: ZONES })
})

it('finds the whole name of the label that a table shortens, or else places each node', () => {
  const rooms = Object.entries(ZONES).map(([name, room]) => withLabels(createNode(name, ''), { 'acme.org/room': room }))
  const placed = withAnswers(openCluster(null, tableOf('ROOM'), 'dump'), { siteLabel: 'room' })
  const answersWith = (nodes: object[]) =>
    openCluster(withAnswers(placed, ANSWERS), exportOf(nodes), 'dump').setup.answers
  expect(answersWith(rooms)).toMatchObject({ ...ANSWERS, siteLabel: 'acme.org/room' })
  expect(answersWith(nodesOf(UNLABELLED))).toMatchObject({ ...ANSWERS, siteLabel: undefined, sites: ZONES })
})

it('suspends an answer while an export lacks its site', () => {
  const { cp1, cp2, a } = ZONES
  const partial = reopen(tableOf('ZONE'), { loadBalancer: 'paris' }, tableOf('ZONE', { cp1, cp2, a }))
  expect([partial.setup.answers.loadBalancer, partial.suspended.length]).toEqual([undefined, 1])
  expect(openCluster(partial, tableOf('ZONE'), 'dump').setup.answers.loadBalancer).toBe('paris')
})
