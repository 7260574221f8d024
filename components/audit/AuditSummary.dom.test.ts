import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { animateLoss, auditCluster, createExample, DUMP_REMINDER, findLabLayout } from '../../sim/ui/audit.ts'
import type { PlatformView } from '../../sim/ui/platform.ts'
import { createNode, createWorkload } from '../../sim/audit/example.ts'
import { controlPlanes, NODES, PINNED_TO_A, setupOf, statefulSet } from '../../tests/support/sim/audit/cluster.ts'
import AuditCutLink from './AuditCutLink.vue'
import AuditSummary from './AuditSummary.vue'

it('gives a site the same side and colour in the table, the scene and the lab', () => {
  // Y is the worst site to lose and the first in the alphabet, but Z has the most votes.
  const setup = setupOf(controlPlanes('YZZ'), { failover: 'all', witness: 'Y' })
  const headers = mount(AuditSummary, { props: { setup, report: auditCluster(setup), sourceKind: 'dump' } }).findAll(
    'thead .site',
  )
  const { sites } = animateLoss(setup, 'Y').steps[0].view as PlatformView
  const orders = [headers.map(each => each.text()[0]), sites.map(({ name }) => name), findLabLayout(setup)!.sites]
  expect(orders.map(order => order.join(''))).toEqual(['ZY', 'ZY', 'ZY'])
  expect(headers[0].attributes('style')).toContain('--site-a')
})

it('names the witness in the headline alone when every cell depends on it, and keeps the cells amber', () => {
  const setup = setupOf(createExample(), { failover: 'all' })
  const summary = mount(AuditSummary, { props: { setup, report: auditCluster(setup), sourceKind: 'example' } })
  const cells = summary.findAll('tbody strong')
  expect(summary.get('h2').text()).toContain('témoin')
  expect(cells).toHaveLength(14)
  expect(cells.filter(cell => /témoin/.test(cell.text()) || !cell.attributes('style')!.includes('--warning'))).toEqual(
    [],
  )
})

it('puts the third site between the two others, as the scenes do', () => {
  const setup = setupOf(controlPlanes('XYYZZ'))
  const summary = mount(AuditSummary, { props: { setup, report: auditCluster(setup), sourceKind: 'dump' } })
  const headers = summary
    .findAll('thead .site')
    .map(each => each.text()[0] + /site-(.)/.exec(each.attributes('style')!)![1])
  expect(headers).toEqual(['Ya', 'Xc', 'Zb'])
})

it.each([
  ['ABB', ['B', 'A', 'A', 'B']],
  ['AAB', null],
])('with votes on %s, names only the sites that the lab renames', (zones, names) => {
  const setup = setupOf(controlPlanes(zones))
  const card = mount(AuditCutLink, { props: { setup, report: auditCluster(setup) } })
  expect(
    card
      .get('small')
      .text()
      .match(/\b[AB]\b/g),
  ).toEqual(names)
})

it.each([
  ['ABC', true],
  ['AAB', false],
])('with votes on %s, recalls that it only read a dump: %s', (zones, isRecalled) => {
  const setup = setupOf(controlPlanes(zones))
  const summary = mount(AuditSummary, { props: { setup, report: auditCluster(setup), sourceKind: 'dump' } })
  expect(summary.text().includes(DUMP_REMINDER)).toBe(isRecalled)
})

const mountWith = (objects: object[]) => {
  const setup = setupOf([...NODES, ...objects])
  const summary = mount(AuditSummary, { props: { setup, report: auditCluster(setup), sourceKind: 'dump' } })
  return { summary, rows: summary.findAll('tbody th span').map(each => each.text()) }
}
const thirteen = (objectsOf: (name: string) => object[]) =>
  Array.from({ length: 13 }, (_, i) => objectsOf(`app${i}`)).flat()

it('names a platform component that stops, and shows its row before the doubts', () => {
  const doubtful = thirteen(name => statefulSet(name, 'abb', 'acme'))
  const { summary, rows } = mountWith([
    ...doubtful,
    ...createWorkload('StatefulSet', 'sync', ['a'], {}, { namespace: 'argocd' }),
  ])
  expect(summary.get('h2').text()).toContain('argocd/sync s’arrête')
  expect([rows[1], rows.length]).toEqual(['argocd/sync', 12])
})

it('names what stops on each of two sites, and shows those rows however many are worse', () => {
  const pinned = thirteen(name => createWorkload('Deployment', name, ['a'], PINNED_TO_A))
  const { summary, rows } = mountWith([
    ...pinned,
    ...createWorkload('StatefulSet', 'queue', ['b']),
    ...statefulSet('db', 'b', 'x'),
  ])
  expect(summary.text()).toMatch(
    /Sans A\s: production\/app0.*10.autres applications.*Sans B\s: production\/db et production\/queue/,
  )
  expect([rows.length, rows.includes('production/queue')]).toEqual([12, true])
})

it.each<[Record<string, string>, RegExp | null]>([
  [{ cp0: 'A', cp1: '' }, null],
  [{ cp1: 'B', cp2: 'C' }, /cp1 à B au lieu de A\s; cp2 à C au lieu de B/],
])('with the typed sites %j, says beside the verdict which labels they contradict', (sites, expected) => {
  const setup = setupOf([...controlPlanes('AAB'), createNode('bare', '')], { sites: { ...sites, bare: 'A' } })
  const summary = mount(AuditSummary, { props: { setup, report: auditCluster(setup), sourceKind: 'dump' } })
  const notes = summary.findAll('[role=note]').map(note => note.text())
  expect(notes).toEqual(expected ? [expect.stringMatching(expected)] : [])
})
