/** Less input is never greener: without a namespace or a kind, no verdict improves or the headline says what to add. */
import { describe, expect, it } from 'vitest'
import { seedsForSuite } from '../../tests/support/amount.ts'
import type { Item } from '../../tests/support/sim/audit/cases.ts'
import { NODES, served, setupOf, withVariables } from '../../tests/support/sim/audit/cluster.ts'
import { createWholeExport, namespaceWithItsCertificate } from '../../tests/support/sim/audit/whole-export.ts'
import { auditCluster } from './audit.ts'
import { runAudit } from './command.ts'
import { rankOf } from './model/outcomes.ts'
import type { Report } from './model/types.ts'
import { keyOf } from './model/workload-id.ts'
import { listHeadlines, overallVerdict } from './wording/summary.ts'

const audit = (items: object[]) => auditCluster(setupOf(items, { etcd: 'stacked', loadBalancer: 'redundant' }))

const ranksOf = ({ zones }: Report) =>
  new Map(zones.flatMap(({ zone, applications }) => applications.map(line => [`${keyOf(line)}@${zone}`, rankOf(line)])))

function listImproved(before: Report, after: Report): string[] {
  const ranks = ranksOf(before)
  return [...ranksOf(after)].flatMap(([name, rank]) => (rank > (ranks.get(name) ?? Infinity) ? name : []))
}

/** Nothing refers to these. The dump is refused without nodes. */
const UNREFERENCED = /^(?:Node|ValidatingWebhookConfiguration)$/

describe.each(seedsForSuite(3, 60))('a whole export drawn with seed %i', seed => {
  const items = createWholeExport(seed)
  const whole = audit(items)
  const without = (isRemoved: (item: Item) => boolean) => audit(items.filter(item => !isRemoved(item)))

  it('is complete', () => expect([whole.isComplete, whole.missing]).toEqual([true, undefined]))

  it('names any namespace whose objects are taken out', () => {
    for (const { metadata } of items.filter(({ kind }) => kind === 'Namespace')) {
      const report = without(item => item.metadata.namespace === metadata.name)
      expect([report.isComplete, report.missing?.namespaces]).toEqual([false, [metadata.name]])
      expect(listHeadlines(report)[0]).toMatch(new RegExp(`incomplet.*${metadata.name}`))
    }
  })

  it('gets no better verdict without a kind, unless it names that kind', () => {
    for (const kind of new Set(items.map(item => item.kind).filter(each => !UNREFERENCED.test(each)))) {
      const report = without(item => item.kind === kind)
      const isNamed = report.missing?.kinds.some(name => name.startsWith(kind.toLowerCase()))
      expect(isNamed ? [] : listImproved(whole, report), kind).toEqual([])
    }
  })
})

describe('an application that calls another namespace', () => {
  const calling = (url: string) => [...NODES, ...served('web', 'ab', withVariables({ LOGIN_URL: url }))]
  const listing = (...names: string[]) => names.flatMap(namespaceWithItsCertificate)
  const outcomesOf = ({ zones }: Report) => [...new Set(zones.map(zone => zone.applications[0].outcome))]

  it.each(['http://portal.login.svc', 'portal.login:8080'])('at %s is in doubt if its objects are left out', url => {
    const report = audit([...calling(url), ...listing('production', 'kube-system'), listing('login')[0]])
    expect([report.missing?.namespaces, outcomesOf(report)]).toEqual([['login'], ['conditional']])
    expect(overallVerdict(report)).toEqual({
      outcome: 'conditional',
      summary: expect.stringMatching(/^L’export.*login/),
    })
  })

  it('makes the dump incomplete if it has no list of namespaces', () => {
    expect(audit(calling('http://portal.login.svc.cluster.local')).missing?.namespaces).toEqual(['login'])
  })

  it('only raises a doubt if the list shows that this namespace does not exist', () => {
    const report = audit([...calling('http://portal.login.svc'), ...listing('production', 'kube-system')])
    expect([report.isComplete, outcomesOf(report)]).toEqual([true, ['conditional']])
  })

  it('is not taken to do so by a public name', () => {
    const report = audit([...calling('https://example.org'), ...listing('production', 'kube-system')])
    expect(report.survives).toBe(true)
  })
})

it('gives the verdicts of a single namespace under the headline, and fails the check unless that is acknowledged', async () => {
  const items = [...NODES.filter(item => (item as Item).kind === 'Node'), ...served('web', 'a'), ...served('api', 'ab')]
  const run = (...acknowledge: string[]) =>
    runAudit([{ name: '', content: new Blob([JSON.stringify(items)]) }], { acknowledge })
  const { output, passes } = await run('production/web')
  expect([passes, (await run('production/web', 'export/kube-system')).passes]).toEqual([false, true])
  expect(output).toMatch(/^.*\nL’export est incomplet.*kube-system[^]*production\/web[^]*6.min/)
})

it('does not ask for a namespace that is being deleted, nor for the unused ones if ConfigMaps are left out', () => {
  const deleted = { kind: 'Namespace', metadata: { name: 'old', deletionTimestamp: '2026-01-01T00:00:00Z' } }
  const unused = { kind: 'Namespace', metadata: { name: 'kube-node-lease' } }
  expect(audit([...NODES, ...served('web', 'ab'), deleted, unused]).missing).toBeUndefined()
})
