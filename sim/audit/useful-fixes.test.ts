/** What the panel of a verdict offers: the line's own advice, and the fixes that change it. */
import { expect, it } from 'vitest'
import {
  controlPlanes,
  service,
  setupOf,
  webDeployment,
  withVariables,
  WORKERS,
} from '../../tests/support/sim/audit/cluster.ts'
import { adviceOf } from './wording/advice.ts'
import { auditSite } from './audit.ts'
import { CAUSES } from './wording/causes.ts'
import { createExample, createWorkload } from './example.ts'
import type { Fix, Setup } from './model/types.ts'
import { listUsefulFixes } from './useful-fixes.ts'

function offersOf(setup: Setup, site: string, name?: string) {
  const zone = auditSite(setup, site)
  const line = zone.applications.find(each => each.name === name)
  return { advice: adviceOf(zone, 2, line)?.advice, fixes: listUsefulFixes(setup, zone, line) }
}

it('offers the taint, and no fix, to a StatefulSet that awaits it and to its client', () => {
  const cache = [...createWorkload('StatefulSet', 'cache', ['a']), service('cache', { app: 'cache' })]
  const setup = setupOf([
    ...controlPlanes('ABB'),
    ...WORKERS,
    ...cache,
    ...webDeployment(withVariables({ HOST: 'cache' })),
  ])
  expect(offersOf(setup, 'A', 'cache')).toEqual({ advice: CAUSES.fencing.advice, fixes: [] })
  expect(offersOf(setup, 'A', 'web')).toEqual({ advice: expect.stringMatching(/cache.*out-of-service/), fixes: [] })
})

it.each<[string, string, Fix[], Fix[]]>([
  ['paiement', 'Paris', [], ['third-zone', 'failover']],
  ['boutique', 'Paris', [], ['third-zone', 'failover']],
  ['boutique', 'Paris', ['third-zone'], ['honor']],
  ['boutique', 'Lyon', [], ['honor']],
  ['bus', 'Paris', [], []],
  ['base', 'Lyon', [], []],
])('%s without %s, with %j, is offered %j', (name, site, ticked, fixes) => {
  expect(offersOf(setupOf(createExample(), {}, ticked), site, name).fixes).toEqual(fixes)
})

it('does not offer three zones to a control plane that has them', () => {
  expect(offersOf(setupOf(createExample(), { etcd: ['Paris', 'Lyon', 'third'] }), 'Paris').fixes).not.toContain(
    'third-zone',
  )
})
