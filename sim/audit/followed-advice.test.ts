/** An application that has followed our advice never looks worse in the report than the same one without it. */
import { describe, expect, it } from 'vitest'
import { countForSuite, sampleForSuite } from '../../tests/support/amount.ts'
import {
  controlPlanes,
  setupOf,
  specRequesting,
  statefulSet,
  staticPod,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createNode, createVolume, createWorkload, mountClaim, spreadOverZones } from './example.ts'
import { isSafe, isStopped } from './model/outcomes.ts'
import type { ApplicationReport, Fix, Setup } from './model/types.ts'
import { tallyOutcomes } from './wording/summary.ts'
import { tableOf } from './wording/table.ts'
import { isDoubtful } from './wording/text.ts'

const FIXES = Object.keys({ 'third-zone': 0, 'failover': 0, 'honor': 0 } satisfies Record<Fix, 0>) as Fix[]
const ZONE = 'topology.kubernetes.io/zone'
const SMALL = specRequesting({ cpu: '1' })
const HOST_PATH = { volumes: [{ hostPath: { path: '/data' } }] }
/** Its replacement finds no room. */
const crowding = (sites: string) => createWorkload('Deployment', 'big', [...sites], specRequesting({ cpu: '9' }))

const nodesOf = (votes: string, sites: string) => [
  ...controlPlanes(votes),
  ...[...sites].map(name => createNode(name, name.toUpperCase())),
  staticPod('haproxy', 'cp2'),
]
const web = (nodes: string, spec: object, kind = 'Deployment') => createWorkload(kind, 'web', [...nodes], spec)
const spread = (change = {}) => ({
  topologySpreadConstraints: [{ ...spreadOverZones('web').topologySpreadConstraints[0], ...change }],
})
const tolerating = (tolerationSeconds?: number) => ({
  tolerations: [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds }],
})
const APART = { topologyKey: ZONE, labelSelector: { matchLabels: { app: 'web' } } }
const antiAffinity = (podAntiAffinity: object) => ({ affinity: { podAntiAffinity } })

/** Each application without, then with, what the report advises for it. */
function listAdvice(sites: string, spec: object): Record<string, [object[], object[]]> {
  const app = (nodes: string, more = {}, kind?: string) => web(nodes, { ...spec, ...more }, kind)
  const honor = spread({ nodeTaintsPolicy: 'Honor' })
  const withVolume = (zones: string[]) => [...app('a', mountClaim('web')), ...createVolume('web', zones)]
  return {
    'Honor': [app(sites, spread()), app(sites, honor)],
    'ScheduleAnyway': [app(sites, spread()), app(sites, spread({ whenUnsatisfiable: 'ScheduleAnyway' }))],
    'no minDomains': [app(sites, spread({ nodeTaintsPolicy: 'Honor', minDomains: sites.length })), app(sites, honor)],
    'preferred affinity': [
      app(sites, antiAffinity({ requiredDuringSchedulingIgnoredDuringExecution: [APART] })),
      app(
        sites,
        antiAffinity({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: APART }] }),
      ),
    ],
    'tolerationSeconds': [app(sites, tolerating()), app(sites, tolerating(30))],
    'a Deployment': [app(sites, {}, 'StatefulSet'), app(sites)],
    'a controller': [[{ ...app('a')[1], metadata: { namespace: 'production', name: 'web' } }], app('a')],
    'pods on each site': [app('a'), app(sites)],
    'suitable nodes': [app('a', { nodeSelector: { [ZONE]: 'A' } }), app('a')],
    'smaller requests': [app(sites, specRequesting({ cpu: '5' })), app(sites, SMALL)],
    'a replicated volume': [withVolume(['A']), withVolume(['A', 'B'])],
    'votes on each site': [statefulSet('web', 'aab', 'etcd'), statefulSet('web', sites.padEnd(3, 'b'), 'etcd')],
  }
}

/** Higher is better. An outage and a reduced service are not compared: the report folds both. */
const rankOf = (line: ApplicationReport) =>
  [isStopped(line), isDoubtful(line), !isSafe(line) || line.outcome === 'recovers', true].indexOf(true)

function expectNoWorse(advice: string, before: ApplicationReport, after: ApplicationReport): void {
  expect.soft(rankOf(after), `${advice}: ${before.summary} → ${after.summary}`).toBeGreaterThanOrEqual(rankOf(before))
}
const webWithoutA = (setup: Setup) => auditSite(setup, 'A').applications.find(({ name }) => name === 'web')!

const LAYOUTS = [
  ['ABB', 'ab'],
  ['AAB', 'ab'],
  ['ABC', 'abc'],
]

describe.each(LAYOUTS.slice(0, countForSuite(1, LAYOUTS.length)))(
  'with votes on %s and workers on %s',
  (votes, sites) => {
    const situations: [string, object, object[]][] = [
      ['has room', SMALL, []],
      ['competes for room', SMALL, crowding(sites)],
      ['lacks room', specRequesting({ cpu: '9' }), []],
      ['uses the disk of its node', HOST_PATH, []],
    ]

    it.each(sampleForSuite(situations, 2))('no advice harms an application that %s', (_, spec, others) => {
      for (const [advice, versions] of Object.entries(listAdvice(sites, spec))) {
        const [broken, cured] = versions.map(objects => setupOf([...nodesOf(votes, sites), ...others, ...objects]))
        const before = webWithoutA(broken)
        expectNoWorse(advice, before, webWithoutA(cured))
        for (const fixes of advice === 'Honor' ? [...FIXES.map(fix => [fix]), FIXES] : [FIXES])
          expectNoWorse(`${fixes} instead of ${advice}`, before, webWithoutA({ ...broken, fixes }))
      }
    })
  },
)

it('lists at risk, and counts as a doubt, only the application that needs room in order to serve', () => {
  // The replacements of both applications just fit.
  const single = createWorkload('Deployment', 'single', ['a'], specRequesting({ cpu: '5' }))
  const objects = [...nodesOf('ABC', 'ab'), ...crowding('ab'), ...single, ...web('ab', { ...SMALL, ...spread() })]
  const [before, after] = [setupOf(objects), setupOf(objects, {}, ['honor'])].map(setup => auditCluster(setup))
  expect(tableOf(after).atRisk.map(([line]) => line.name)).toEqual(['API Kubernetes', 'single'])
  expect(after.zones.map(tallyOutcomes)).toEqual(before.zones.map(tallyOutcomes))
})

it('still judges an application whose Pending pod Honor would start', () => {
  const [controller, ...pods] = web('abb', spread())
  const pending = { ...pods[2], spec: spread(), status: { phase: 'Pending' } }
  const objects = [...nodesOf('ABC', 'ab'), controller, pods[0], pods[1], pending]
  const before = webWithoutA(setupOf(objects))
  expect(before.outcome).toBe('degraded')
  expectNoWorse('Honor', before, webWithoutA(setupOf(objects, {}, ['honor'])))
})

it('raises no doubt on a DaemonSet when a fix keeps the API, but not a webhook', () => {
  const objects = [
    ...nodesOf('AAB', 'ab'),
    ...web('ab', {}, 'DaemonSet'),
    ...createWorkload('Deployment', 'kyverno', ['a']),
  ]
  expect(webWithoutA(setupOf(objects, {}, ['third-zone'])).outcome).toBe('serving')
})
