/**
 * The audit on an invented kubeadm cluster, shaped like a real one: two sites, 62 workloads. The expected verdicts are
 * model-labelled from the products' documentation, and were not tried on a control plane.
 */
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { listFixes } from './wording/advice.ts'
import { auditCluster, auditSite } from './audit.ts'
import { setupOf } from '../../tests/support/sim/audit/cluster.ts'
import { tableOf } from './wording/table.ts'

const archive = readFileSync(new URL('realistic-cluster.json.br', import.meta.url))
const setup = setupOf([JSON.parse(brotliDecompressSync(archive).toString())])
const report = auditCluster(setup)

it.each([
  ['paie-db', 'down copies', 'serving none'],
  ['commandes-db', 'manual api', 'conditional no-resource'],
  ['bus', 'down kafka-quorum', 'conditional min-isr'],
  ['logs', 'down elastic-quorum', 'conditional awareness'],
  ['vault', 'down quorum', 'conditional storage'],
  ['rabbitmq-server', 'conditional queues', 'down quorum'],
  ['redis-node', 'manual quorum', 'conditional storage'],
  ['ingress-nginx-controller', 'degraded api', 'serving none'],
  ['alertmanager-main', 'degraded api', 'degraded fencing'],
])('%s is "%s" without dc-nord and "%s" without dc-sud', (name, ...verdicts) => {
  const lines = report.zones.map(zone => zone.applications.find(line => line.name === name)!)
  expect(
    lines.map(({ outcome, cause, caveats }) => `${outcome} ${outcome === 'conditional' ? caveats[0] : cause}`),
  ).toEqual(verdicts)
})

it('gives a firm verdict to at least four workloads in five, for each site', () => {
  for (const { workloads } of report.zones)
    expect(
      workloads.filter(({ outcome }) => !['unknown', 'conditional'].includes(outcome)).length / workloads.length,
    ).toBeGreaterThanOrEqual(0.8)
})

it('puts the applications first, and sets aside node helpers and what is already broken', () => {
  const { atRisk, interrupted, holding, platform } = tableOf(report)
  expect(atRisk.filter(([line]) => line.isPlatform).map(([line]) => line.kind)).toEqual(['API'])
  expect(
    [...atRisk, ...interrupted, ...holding, ...platform].filter(([line]) =>
      /instance-manager|maquette/.test(line.name),
    ),
  ).toEqual([])
  expect(report.alreadyBroken).toMatchObject([{ name: 'maquette', ready: 0 }])
  expect(
    listFixes(report)
      .filter(fix => fix.names)
      .slice(0, 2),
  ).toMatchObject([{ names: expect.stringMatching(/^etcd.*kafka/) }, { names: 'paie/paie-db' }])
})

it.each(['failover', 'third-zone'] as const)('what keeps serving without a fix still does with %s', fix => {
  const [zone] = report.zones
  const [before, after] = [zone, auditSite({ ...setup, fixes: [fix] }, zone.zone)].map(({ applications }) =>
    applications.filter(line => line.outcome === 'serving').map(line => line.name),
  )
  expect(before.filter(name => !after.includes(name))).toEqual([])
})
