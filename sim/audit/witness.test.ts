import { expect, it } from 'vitest'
import {
  controlPlanes,
  NODES,
  setupOf,
  statefulSet,
  staticPod,
  webDeployment,
  WORKERS,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster, auditSite } from './audit.ts'
import { CAVEATS } from './wording/caveats.ts'
import { runAudit } from './command.ts'
import { findLabLayout } from './scenes/lab-layout.ts'
import { listHeadlines, overallVerdict } from './wording/summary.ts'
import { formatReport } from './wording/text-report.ts'
import type { Answers } from './model/types.ts'

const TWO_SITES = [...controlPlanes('AAB'), ...WORKERS, staticPod('haproxy', 'cp2')]
const WEB = webDeployment({}, ['a'])
const ANSWERS: Answers = { etcd: 'stacked', loadBalancer: 'redundant', failover: 'all' }

it.each<[Answers, string, string, string]>([
  [{}, 'A', 'conditional', 'conditional'],
  [{}, 'B', 'conditional', 'conditional'],
  [{ witness: 'elsewhere' }, 'A', 'recovers', 'recovers'],
  [{ witness: 'A' }, 'A', 'down', 'down'],
  [{ witness: 'A' }, 'B', 'serving', 'serving'],
  [{ witness: 'B' }, 'A', 'recovers', 'recovers'],
  [{ witness: 'B' }, 'B', 'down', 'down'],
  [{ failover: 'control-plane' }, 'A', 'conditional', 'conditional'],
  [{ failover: 'control-plane', witness: 'A' }, 'A', 'down', 'manual'],
  [{ failover: 'control-plane', witness: 'B' }, 'B', 'down', 'serving'],
  [{ failover: 'none', witness: 'B' }, 'B', 'serving', 'serving'],
  [{ etcd: 'managed' }, 'A', 'serving', 'conditional'],
])('with %j and without %s, the API is %s and an application of A is %s', (answers, site, ...outcomes) => {
  const zone = auditSite(setupOf([...TWO_SITES, ...WEB], { ...ANSWERS, ...answers }), site)
  expect([zone.controlPlane.outcome, zone.applications[0].outcome]).toEqual(outcomes)
})

it.each([
  ['C', 'serving'],
  ['A', 'down'],
])('on 1/1/1 with workers on A and B, losing %s and the witness leaves the API %s', (witness, outcome) => {
  expect(auditSite(setupOf(NODES, { ...ANSWERS, witness }), witness).controlPlane.outcome).toBe(outcome)
})

it.each<[string, object[], Answers]>([
  ['nodes alone', [], {}],
  ['a database that stops anyway', statefulSet('db', 'b', 'postgres'), { failover: 'control-plane' }],
])('names the witness in the headlines until it is placed, for %s', (_, objects, answers) => {
  const namesWitness = (witness?: string) => {
    const report = auditCluster(setupOf([...TWO_SITES, ...objects], { ...ANSWERS, ...answers, witness }))
    return [overallVerdict(report).summary, listHeadlines(report).join()].map(text => text.includes('témoin'))
  }
  expect([...namesWitness(), ...namesWitness('elsewhere')]).toEqual([true, true, false, false])
})

it.each<[Answers['failover'], boolean]>([
  ['all', false],
  ['control-plane', true],
])('with the failover of %s, the command repeats the condition in its lines: %s', (failover, isRepeated) => {
  const report = auditCluster(setupOf([...TWO_SITES, ...WEB], { ...ANSWERS, failover }))
  const output = formatReport(report, [], true)
  expect([CAVEATS.witness.short, CAVEATS.witness.text].map(text => output.includes(text))).toEqual([
    isRepeated,
    isRepeated,
  ])
  expect(output.match(/ne vaut que/g)).toHaveLength(isRepeated ? 2 : 1)
})

it('asks for the witness in the command, which fails only once the answer is bad', async () => {
  const files = [{ name: 'dump', content: new Blob([JSON.stringify([...TWO_SITES, ...WEB])]) }]
  expect(await runAudit(files, { failover: 'all' })).toEqual({
    passes: true,
    output: expect.stringContaining('--witness'),
  })
  expect((await runAudit(files, { failover: 'all', witness: 'A' })).passes).toBe(false)
  await expect(runAudit(files, { failover: 'all', witness: 'typo' })).rejects.toThrow('--witness')
})

it.each([
  ['B', 'A'],
  ['A', 'B'],
  ['elsewhere', 'C'],
])('puts a witness of %s on site %s of the lab, when B has the most votes', (witness, labSite) => {
  const layout = findLabLayout(setupOf([...controlPlanes('ABB'), ...WORKERS], { ...ANSWERS, witness }))
  expect(layout).toMatchObject({ architecture: { witness: labSite }, differences: [] })
})
