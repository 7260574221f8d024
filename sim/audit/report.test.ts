/** What the headline, the rows and the advice must not leave out. */
import { describe, expect, it } from 'vitest'
import {
  NODES,
  served,
  service,
  setupOf,
  specRequesting,
  statefulSet,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster } from './audit.ts'
import { createWorkload } from './example.ts'
import { listFixes } from './wording/advice.ts'
import { listHeadlines, overallVerdict } from './wording/summary.ts'
import { listCells } from './wording/table.ts'
import { formatReport } from './wording/text-report.ts'

const audit = (...objects: object[][]) =>
  auditCluster(setupOf([...NODES, ...objects.flat()], { etcd: 'stacked', loadBalancer: 'redundant' }))
const cellOf = (report: ReturnType<typeof audit>, name: string) =>
  listCells(report.zones.find(({ zone }) => zone === 'A')!).find(cell => cell.name === name)!

const EMPTY_DIR = {
  volumes: [{ name: 'data', emptyDir: {} }],
  containers: [{ volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
}
const calling = (...names: string[]) => withVariables(Object.fromEntries(names.map(name => [`${name}_HOST`, name])))

describe('a certain outage', () => {
  const mayCallDb = withVariables({ API_HOST: 'api', SMTP_HOST: 'db' })
  const stoppedDb = [...statefulSet('db', 'a', 'acme'), service('db', { app: 'db' })]

  it.each<[string, object[][]]>([
    ['a doubt on its data', [served('web', 'a', EMPTY_DIR)]],
    ['a doubt on its image', [served('web', 'a', { containers: [{ imagePullPolicy: 'Never' }] })]],
    ['a scheduler that is not simulated', [served('web', 'a', { schedulerName: 'other' })]],
    [
      'a reduced service',
      [served('web', 'aa', specRequesting({ cpu: '6' })), served('api', 'b', specRequesting({ cpu: '6' }))],
    ],
    ['a doubt on another link', [served('web', 'b', mayCallDb), served('api', 'a'), stoppedDb]],
    [
      'a doubt on what it calls',
      [served('web', 'b', calling('hub')), served('hub', 'b', mayCallDb), served('api', 'a'), stoppedDb],
    ],
  ])('is not hidden by %s', (_, objects) => {
    const report = audit(...objects)
    expect(cellOf(report, 'web').outcome).not.toBe('recovers')
    expect(cellOf(report, 'web').summary).toMatch(/^coupure/)
    expect(listHeadlines(report).join('\n')).toMatch(/^Sans A.*coupure certaine/m)
    expect(overallVerdict(report).summary).not.toContain('Aucun arrêt trouvé')
  })

  it('is not claimed through a probable link', () => {
    const report = audit(served('web', 'b', withVariables({ SMTP_HOST: 'db' })), served('db', 'a', EMPTY_DIR))
    expect(cellOf(report, 'web')).toMatchObject({ outcome: 'conditional', outageSeconds: undefined })
  })
})

it('names in a grouped row each part that stops or is interrupted', () => {
  const labels = { 'app.kubernetes.io/instance': 'shop' }
  const parts = Object.entries({ one: 'StatefulSet', two: 'StatefulSet', three: 'Deployment', four: 'Deployment' })
  const report = audit(
    ...parts.map(([name, kind]) => createWorkload(kind, name, ['a'], { containers: [{ image: name }] }, { labels })),
    createWorkload('Deployment', 'five', ['b'], {}, { labels }),
  )
  expect(
    cellOf(report, 'shop')
      .summary.match(/one|two|three|four|five/g)
      ?.sort(),
  ).toEqual(['four', 'one', 'three', 'two'])
})

it('warns of a store whose clients it has not found', () => {
  const stores = ['orders', 'sessions'].map(name => served(name, 'a', { containers: [{ image: 'redis' }] }))
  const { notes } = audit(...stores, served('web', 'ab', calling('orders')))
  expect(notes.find(note => note.includes('client'))?.match(/production\/\w+/g)).toEqual(['production/sessions'])
})

describe('the report of a cluster with many applications', () => {
  const report = audit(
    served('load', 'a'),
    served('api', 'a'),
    served('web', 'ab', calling('api')),
    served('dashboards', 'a', EMPTY_DIR, 'monitoring'),
    createWorkload('StatefulSet', 'deployer', ['b'], {}, { namespace: 'argocd' }),
    ...Array.from({ length: 40 }, (_, i) => served(`quiet${'x'.repeat(i)}`, 'ab')),
  )

  it('advises on what stays down, then on what others depend on, with advice that fits the cause', () => {
    expect(listFixes(report).slice(0, 3)).toMatchObject([
      { names: 'argocd/deployer', advice: expect.stringContaining('out-of-service') },
      { names: 'production/api et production/load', advice: expect.stringContaining('deux pods') },
      { names: 'monitoring/dashboards', advice: expect.stringContaining('volume persistant') },
    ])
  })

  it('gives each piece of advice once, and names what keeps serving only in its details', () => {
    const text = formatReport(report, [])
    for (const { advice } of listFixes(report)) expect(text.split(advice!)).toHaveLength(2)
    expect([text, formatReport(report, [], true)].map(each => each.includes('quiet'))).toEqual([false, true])
  })
})
