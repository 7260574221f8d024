import { expect, it } from 'vitest'
import { controlPlanes, setupOf, statefulSet, webDeployment, WORKERS } from '../../tests/support/sim/audit/cluster.ts'
import { listFixes } from './wording/advice.ts'
import { auditCluster } from './audit.ts'
import { formatReport } from './wording/text-report.ts'
import type { Answers } from './model/types.ts'

it.each<[string, Answers, string[]]>([
  ['AAA', {}, ['vers-deux-clusters']],
  ['AAB', {}, ['deja-etire']],
  ['AABB', {}, ['deja-etire']],
  ['AAB', { failover: 'all' }, ['deja-etire']],
  ['AAB', { failover: 'all', witness: 'A' }, ['deja-etire']],
  ['AAB', { failover: 'all', witness: 'elsewhere' }, []],
  ['AAABC', {}, []],
  ['ABC', { etcd: 'managed' }, []],
])(
  'advises control planes on %s with %j to back up etcd, and sends them to the plans %j, in the command too',
  (zones, answers, plans) => {
    const report = auditCluster(setupOf(controlPlanes(zones), answers))
    expect(listFixes(report).flatMap(fix => fix.plan ?? [])).toEqual(plans)
    expect(listFixes(report).filter(fix => fix.advice!.startsWith('Sauvegardez etcd'))).toHaveLength(1)
    expect(formatReport(report, []).match(/(?<=\/lire#).*/g) ?? []).toEqual(plans)
  },
)

it('names the site of the majority for the backup and for the primary', () => {
  const fixes = listFixes(auditCluster(setupOf(controlPlanes('YZZ'))))
  expect(fixes.flatMap(fix => fix.advice!.match(/\b[YZ]\b/g) ?? [])).toEqual(['Z', 'Z'])
})

it.each(['AAA', 'AAB'])('never tells a cluster on %s to use three sites', zones => {
  const report = auditCluster(setupOf([...controlPlanes(zones), WORKERS[0], ...statefulSet('zk', 'aaa', 'zookeeper')]))
  expect(formatReport(report, [])).not.toMatch(/Répartissez.*trois/)
})

it('names the setting to change, and links to no slide that ignores it', () => {
  const web = webDeployment({ tolerations: [{ operator: 'Exists' }] }, ['a'])
  const [{ advice, slide }] = listFixes(auditCluster(setupOf([...controlPlanes('ABC'), ...WORKERS, ...web])))
  expect(advice).toContain('tolerationSeconds')
  expect(slide).toBeUndefined()
})
