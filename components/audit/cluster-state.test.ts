import { expect, it } from 'vitest'
import { createExample, createNode } from '../../sim/audit/example.ts'
import { importCluster } from '../../sim/audit/import-cluster.ts'
import { collectObjects, readDump } from '../../sim/audit/input/read-dump.ts'
import type { Answers, Cluster } from '../../sim/ui/audit.ts'
import { extend, webDeployment, withLabels } from '../../tests/support/sim/audit/cluster.ts'
import { findLastAnswered, openCluster, takeBackAnswers, withAnswers, type ClusterState } from './cluster-state.ts'

const ZONES = { cp1: 'lyon', cp2: 'lyon', cp3: 'paris', a: 'lyon', b: 'paris' }
const ANSWERS: Answers = { loadBalancer: 'paris', etcd: ['lyon', 'lyon', 'paris'], failover: 'all', witness: 'lyon' }

const nodesOf = (zones: Record<string, string>) => Object.entries(zones).map(([name, zone]) => createNode(name, zone))
const exportOf = (nodes: object[]) => importCluster(readDump(JSON.stringify([...nodes, ...webDeployment()])))
function tableOf(column: string, zones: Record<string, string> = ZONES): Cluster {
  const rows = Object.entries(zones).map(([name, zone]) => `${name} Ready <none> 1d v1.34.3 ${zone}`)
  return importCluster(readDump([`NAME STATUS ROLES AGE VERSION ${column}`, ...rows].join('\n')))
}
const withUids = (prefix: string, zones = ZONES) =>
  nodesOf(zones).map((node, i) => extend(node, 'metadata', { uid: prefix + i }))
const UNLABELLED = Object.fromEntries(Object.keys(ZONES).map(name => [name, '']))

const PROD = exportOf(withUids('prod'))
const STAGING = exportOf(withUids('staging'))
const TABLE = tableOf('ZONE')
const TAKE_BACK = 'take back'

type Step = Cluster | Answers | typeof TAKE_BACK

/** Opens a first export. Each next step opens another, answers, or presses the button. */
function play(first: Cluster, ...steps: Step[]): ClusterState {
  return steps.reduce<ClusterState>(
    (state, step) => {
      if (step === TAKE_BACK) return takeBackAnswers(state)
      return 'nodes' in step ? openCluster(state, step, 'dump') : withAnswers(state, step)
    },
    openCluster(null, first, 'dump'),
  )
}
const answersAfter = (first: Cluster, ...steps: Step[]) => play(first, ...steps).current.setup.answers

it.each([
  ['the same export', PROD],
  ['an export that shares only one uid', exportOf(withUids('new').with(0, withUids('prod')[0]))],
  ['an export in which a label was corrected', exportOf(withUids('prod', { ...ZONES, a: 'paris' }))],
])('keeps the answers unasked with %s', (_, second) => {
  const state = play(PROD, ANSWERS, second)
  expect(state).toMatchObject({ origin: 'kept', current: { setup: { answers: ANSWERS }, suspended: [] } })
  expect(state.current.setup.cluster).toBe(second)
  expect(findLastAnswered(state)).toBeUndefined()
})

it.each([
  ['the export after the table', TABLE, PROD],
  ['the table after the export', PROD, TABLE],
  ['the same table', TABLE, TABLE],
  ['a table in which a worker changed zones', TABLE, tableOf('ZONE', { ...ZONES, a: 'paris' })],
  ['a table in which a worker has a new zone', TABLE, tableOf('ZONE', { ...ZONES, b: 'metz' })],
  ['nodes that were recreated', PROD, STAGING],
  ['nodes that were renamed', TABLE, tableOf('ZONE', { m1: 'lyon', m2: 'paris' })],
])('judges %s without the answers, until they are taken back', (_, first, second) => {
  expect(answersAfter(first, ANSWERS, second)).toEqual({})
  const state = play(first, ANSWERS, second, TAKE_BACK)
  expect(state).toMatchObject({ origin: 'taken-back', current: { setup: { answers: ANSWERS }, suspended: [] } })
  expect(state.current.setup.cluster).toBe(second)
  expect(findLastAnswered(state)).toBeUndefined()
})

it('offers nothing if no question was answered', () => {
  const state = play(TABLE, { etcd: undefined, sites: { cp1: '' } }, PROD)
  expect([findLastAnswered(state), state.origin]).toEqual([undefined, undefined])
})

it('still offers the last answers after several files', () => {
  expect(answersAfter(TABLE, ANSWERS, PROD, STAGING, TABLE, TAKE_BACK)).toMatchObject(ANSWERS)
})

it('does not let a table pass the answers of one cluster to another', () => {
  expect(answersAfter(PROD, ANSWERS, TABLE, STAGING)).toEqual({})
  expect(answersAfter(PROD, ANSWERS, TABLE, TAKE_BACK, STAGING)).toEqual({})
})

it('gives each cluster its own answers when the user goes back to it', () => {
  const steps = [ANSWERS, STAGING, { loadBalancer: 'lyon' }, TABLE, PROD]
  expect(answersAfter(PROD, ...steps)).toMatchObject(ANSWERS)
  expect(answersAfter(PROD, ...steps, STAGING)).toMatchObject({ loadBalancer: 'lyon', witness: undefined })
})

it('does not offer another cluster’s answers in place of a cluster’s own', () => {
  const steps: Step[] = [ANSWERS, STAGING, { loadBalancer: 'lyon' }, PROD]
  expect(findLastAnswered(play(PROD, ...steps))).toBeUndefined()
  expect(answersAfter(PROD, ...steps, TAKE_BACK)).toMatchObject(ANSWERS)
})

it('offers what was changed on a table, beside the answers that the export had', () => {
  const steps: Step[] = [ANSWERS, TABLE, TAKE_BACK]
  expect(findLastAnswered(play(PROD, ...steps, PROD))).toBeUndefined()
  steps.push({ loadBalancer: 'redundant' }, PROD)
  expect(answersAfter(PROD, ...steps).loadBalancer).toBe('paris')
  expect(answersAfter(PROD, ...steps, TAKE_BACK).loadBalancer).toBe('redundant')
  expect(answersAfter(PROD, ...steps, TABLE, TAKE_BACK).loadBalancer).toBe('redundant')
})

it('does not give a real cluster the answers of the example', () => {
  const example = withAnswers(openCluster(null, importCluster(collectObjects(createExample())), 'example'), ANSWERS)
  const copy = importCluster(collectObjects(createExample()))
  expect(openCluster(example, copy, 'dump').current.setup.answers).toEqual({})
})

it('takes back the sites that were typed, and the answers that name them', () => {
  const steps: Step[] = [{ sites: ZONES }, ANSWERS, exportOf(nodesOf(UNLABELLED)), TAKE_BACK]
  expect(answersAfter(tableOf('', UNLABELLED), ...steps)).toMatchObject({ ...ANSWERS, sites: ZONES })
})

it('finds the whole name of the label that a table shortens, or else places each node', () => {
  const rooms = Object.entries(ZONES).map(([name, room]) => withLabels(createNode(name, ''), { 'acme.org/room': room }))
  const answersWith = (nodes: object[]) =>
    answersAfter(tableOf('ROOM'), { siteLabel: 'room' }, ANSWERS, exportOf(nodes), TAKE_BACK)
  expect(answersWith(rooms)).toMatchObject({ ...ANSWERS, siteLabel: 'acme.org/room' })
  expect(answersWith(nodesOf(UNLABELLED))).toMatchObject({ ...ANSWERS, siteLabel: undefined, sites: ZONES })
})

it('suspends an answer while an export lacks its site', () => {
  const partial = exportOf(withUids('prod').slice(0, 2))
  const { setup, suspended } = play(PROD, { loadBalancer: 'paris' }, partial).current
  expect([setup.answers.loadBalancer, suspended.length]).toEqual([undefined, 1])
  expect(answersAfter(PROD, { loadBalancer: 'paris' }, partial, PROD).loadBalancer).toBe('paris')
})
