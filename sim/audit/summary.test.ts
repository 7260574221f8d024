import { describe, expect, it } from 'vitest'
import {
  controlPlanes,
  NODES,
  setupOf,
  statefulSet,
  webDeployment,
  WORKERS,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster } from './audit.ts'
import { runAudit } from './command.ts'
import { createExample, createNode, createWorkload } from './example.ts'
import {
  keepNamespaces,
  listHeadlines,
  listVerdictDetails,
  overallVerdict,
  scopeText,
  tallyOutcomes,
} from './wording/summary.ts'
import type { Answers } from './model/types.ts'

const ANSWERED: Answers = { etcd: 'stacked', loadBalancer: 'redundant' }
const example = auditCluster(setupOf(createExample()))

it.each<[string, object[], Answers, string]>([
  ['no site', [], { siteLabel: 'absent' }, 'unknown'],
  ['an etcd that is not placed', [], {}, 'unknown'],
  ['a lost quorum', controlPlanes('AAB'), {}, 'down'],
  ['an open question', controlPlanes('ABC'), {}, 'conditional'],
  ['a lost database', [...NODES, ...statefulSet('db', 'a', 'x')], ANSWERED, 'down'],
  ['a pod that returns', [...NODES, ...webDeployment({}, ['a'])], ANSWERED, 'recovers'],
  ['no finding', [...NODES, ...webDeployment()], ANSWERED, 'serving'],
])('gives a cluster with %s the verdict of its worst cell', (_, objects, answers, outcome) => {
  expect(overallVerdict(auditCluster(setupOf([...WORKERS, ...objects], answers))).outcome).toBe(outcome)
})

it('names every site that cannot be lost', () => {
  expect(overallVerdict(example).summary).toMatch(/Paris.*Lyon/)
})

it('counts the same reduced services in the headline and in the tally, platform included', () => {
  expect(listHeadlines(example)[0]).toContain('3 en service réduit')
  expect(tallyOutcomes(example.zones[0]).find(({ outcome }) => outcome === 'degraded')!.summary).toMatch(/3$/)
})

const audit = (...objects: object[][]) => auditCluster(setupOf(objects.flat(), ANSWERED))
const GPU = [createNode('gpu-1', '')]

describe('what is not evaluated', () => {
  it('comes first with the node that needs a site, and fails the command whatever is acknowledged', async () => {
    const objects = [...NODES, ...GPU, ...webDeployment()]
    const sentence = /pas évaluées.*gpu-1/
    expect(overallVerdict(audit(objects))).toEqual({ outcome: 'unknown', summary: expect.stringMatching(sentence) })
    const files = [{ name: 'dump', content: new Blob([JSON.stringify(objects)]) }]
    const { output, passes } = await runAudit(files, { acknowledge: ['production/web'] })
    expect(output.split('\n')[1]).toMatch(sentence)
    expect([/aucun arrêt/i.test(output), passes]).toEqual([false, false])
  })

  it('comes right after a certain stop', () => {
    const report = audit(controlPlanes('AAB'), NODES.slice(3), GPU, webDeployment())
    const order = /^Sans A.{1,3}l’API s’arrête.*pas évaluées.*gpu-1/
    expect(overallVerdict(report)).toEqual({ outcome: 'down', summary: expect.stringMatching(order) })
    expect(listHeadlines(report).slice(0, 2).join()).toMatch(order)
  })

  it('is told of one application whose placement is not simulated', () => {
    const doubtful = ['one', 'two'].flatMap(name => statefulSet(name, 'aab', 'acme'))
    const batch = createWorkload('Deployment', 'batch', ['cp2'], { schedulerName: 'other' })
    const report = audit(NODES, webDeployment(), batch, doubtful)
    expect(overallVerdict(report).summary).toMatch(/pas évaluée/)
    expect(listVerdictDetails(report).at(-1)).toMatch(/Non évalué.*production\/batch/)
    expect(listHeadlines(report).find(line => line.startsWith('Sans C'))).toMatch(/^Sans C\s: 1 non évalué/)
  })

  it('names few nodes in the headline if their names are long, and the others below it', () => {
    const names = [1, 2, 3].map(i => `ip-10-0-${i}-100.eu-west-3.compute.internal`)
    const report = audit(
      NODES,
      webDeployment(),
      names.map(name => createNode(name, '')),
    )
    expect(overallVerdict(report).summary).toContain(`${names[0]} et de 2 autres nœuds`)
    for (const name of names) expect(listVerdictDetails(report).join()).toContain(name)
  })

  it('is counted even if no node has a site', () => {
    const report = auditCluster(setupOf(createExample(), { siteLabel: 'absent' }))
    expect([report.zones, scopeText(report)]).toEqual([[], scopeText(example)])
    const [filtered, expected] = [report, example].map(each => scopeText(keepNamespaces(each, ['kube-system'])))
    expect(filtered).toBe(expected)
  })
})

it.each([
  ['AAB', ['one', 'two'], 'Sans A, l’API s’arrête, ainsi que 2 applications.'],
  ['AAB', ['one'], 'Sans A, l’API s’arrête, ainsi qu’une application.'],
  ['ABC', ['one', 'two'], 'Sans A, 2 applications s’arrêtent.'],
  ['ABC', ['a-name-that-fills-a-line'], 'Sans A, une application s’arrête.'],
])('with votes on %s, counts %j in the headline, and names them below it', (zones, names, headline) => {
  const report = audit(controlPlanes(zones), NODES.slice(3), ...names.map(name => statefulSet(name, 'a', name)))
  expect(overallVerdict(report).summary).toBe(headline)
  for (const name of names) expect(listVerdictDetails(report).join()).toContain(`production/${name}`)
})
