/**
 * Less input is never greener: without a namespace or a kind, no verdict improves or the report says what it lacks.
 * And a whole export is never incomplete, whatever the cluster has installed and does not use, or has deleted.
 */
import { describe, expect, it } from 'vitest'
import { seedsForSuite } from '../../tests/support/amount.ts'
import type { Item } from '../../tests/support/sim/audit/cases.ts'
import {
  endpoints,
  extend,
  NODES,
  NOT_READY,
  served,
  service,
  setupOf,
  statefulSet,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import {
  BARE_EXPORT,
  createWholeExport,
  drawLeftovers,
  drawUnused,
  LEFTOVERS,
  namespaceWithItsCertificate,
  UNUSED,
} from '../../tests/support/sim/audit/whole-export.ts'
import { auditCluster } from './audit.ts'
import { runAudit } from './command.ts'
import { createWorkload } from './example.ts'
import { isSafe, rankOf } from './model/outcomes.ts'
import type { Report } from './model/types.ts'
import { keyOf } from './model/workload-id.ts'
import { listHeadlines, overallVerdict, unseenText } from './wording/summary.ts'

const audit = (items: object[]) => auditCluster(setupOf(items, { etcd: 'stacked', loadBalancer: 'redundant' }))

const ranksOf = ({ zones }: Report) =>
  new Map(zones.flatMap(({ zone, applications }) => applications.map(line => [`${keyOf(line)}@${zone}`, rankOf(line)])))

function listImproved(before: Report, after: Report): string[] {
  const ranks = ranksOf(before)
  return [...ranksOf(after)].flatMap(([name, rank]) => (rank > (ranks.get(name) ?? Infinity) ? name : []))
}

/** Nothing names an object of these kinds, so their absence is only out of view, with these words. */
const UNNAMED_KINDS: Readonly<Partial<Record<string, string>>> = {
  ValidatingWebhookConfiguration: 'webhooks d’admission',
  Ingress: 'autres routes',
  IngressRoute: 'autres routes',
}

/** An object of these kinds that is named and absent may have been deleted, so a stop may become a doubt. */
const DELETABLE_KINDS = ['Gateway', 'Middleware', 'IngressClass']

const listSafe = ({ zones }: Report) =>
  zones.flatMap(({ zone, applications }) => applications.filter(isSafe).map(line => `${keyOf(line)}@${zone}`))

const run = (items: object[], ...acknowledge: string[]) =>
  runAudit([{ name: '', content: new Blob([JSON.stringify(items)]) }], { acknowledge })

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
    for (const kind of new Set(items.map(item => item.kind).filter(each => each !== 'Node'))) {
      const report = without(item => item.kind === kind)
      const isNamed = report.missing?.kinds.some(name => name.startsWith(kind.toLowerCase()))
      if (UNNAMED_KINDS[kind]) expect(unseenText(report)).toContain(UNNAMED_KINDS[kind])
      else if (DELETABLE_KINDS.includes(kind))
        expect(listSafe(whole), kind).toEqual(expect.arrayContaining(listSafe(report)))
      else expect(isNamed ? [] : listImproved(whole, report), kind).toEqual([])
    }
  })
})

it.each(Object.keys(UNUSED))('a whole export with %s is complete', name => {
  expect(setupOf([...BARE_EXPORT, ...UNUSED[name]]).cluster.missing).toBeUndefined()
})

describe.each(seedsForSuite(6, 200))('a whole export with unused objects drawn with seed %i', seed => {
  const unused = drawUnused(seed)
  const items = [
    ...(seed % 2 ? BARE_EXPORT : createWholeExport(seed)),
    ...unused.flatMap(name => UNUSED[name]),
  ] as Item[]

  it('is complete', () => {
    const { isComplete, missing } = audit(items)
    expect([isComplete, missing], unused.join()).toEqual([true, undefined])
  })

  it('still names any namespace whose objects are taken out', () => {
    for (const { metadata } of items.filter(({ kind }) => kind === 'Namespace')) {
      const { missing } = setupOf(items.filter(item => item.metadata.namespace !== metadata.name)).cluster
      expect(missing?.namespaces).toEqual([metadata.name])
    }
  })
})

it.each(seedsForSuite(8, 200))('leftovers drawn with seed %i never make a whole export incomplete', seed => {
  const leftovers = drawLeftovers(seed)
  const items = [
    ...(seed % 2 ? BARE_EXPORT : createWholeExport(seed)),
    ...drawUnused(seed).flatMap(name => UNUSED[name]),
    ...leftovers.flatMap(name => LEFTOVERS[name].objects),
  ]
  expect(setupOf(items).cluster.missing, leftovers.join()).toBeUndefined()
})

it.each(Object.entries(LEFTOVERS))(
  '%s that is gone is at most a doubt on its application',
  (_, { objects, absent }) => {
    const report = audit([...BARE_EXPORT, ...objects])
    const lines = report.zones.flatMap(zone => zone.applications)
    const doubtful = lines.filter(line => line.caveats.includes('absent-object'))
    expect(report.isComplete).toBe(true)
    expect(doubtful.map(line => line.name)).toEqual(absent ? ['web', 'web', 'web'] : [])
    for (const { summary } of doubtful) expect(summary).toMatch(new RegExp(`non exporté ou supprimé.*${absent}`))
  },
)

describe('the annotation of a pool that the dump lacks', () => {
  const annotations = { 'metallb.io/ip-allocated-from-pool': 'public' }
  const balanced = (name: string) =>
    extend(service(name, { app: name }, { type: 'LoadBalancer' }), 'metadata', { annotations })
  const speakers = createWorkload('DaemonSet', 'metallb-speaker', ['a', 'b'])
  const caveatsOfWeb = (...objects: object[]) =>
    audit([...BARE_EXPORT, ...objects]).zones[0].applications.find(line => line.name === 'web')!.caveats

  it('is harmless if no speaker runs', () => {
    const stopped = speakers.map((each, i) => (i === 0 ? each : extend(each, 'status', NOT_READY.status)))
    expect([caveatsOfWeb(balanced('web')), caveatsOfWeb(balanced('web'), ...stopped)]).toEqual([[], []])
  })

  it('does not spread to other applications, beside a route to a deleted Gateway', () => {
    const sftp = [...createWorkload('Deployment', 'sftp', ['a', 'b']), balanced('sftp')]
    const route = {
      kind: 'HTTPRoute',
      metadata: { namespace: 'production', name: 'old' },
      spec: { parentRefs: [{ name: 'deleted' }], rules: [{ backendRefs: [{ name: 'sftp' }] }] },
    }
    expect(caveatsOfWeb(...sftp, ...speakers, route)).toEqual([])
  })

  it('is a doubt on what the ingress publishes, or may publish', () => {
    const proxy = [...createWorkload('Deployment', 'traefik', ['a', 'b']), balanced('traefik'), ...speakers]
    const spec = { ingressClassName: 'traefik', defaultBackend: { service: { name: 'web' } } }
    const ingress = { kind: 'Ingress', metadata: { namespace: 'production', name: 'web' }, spec }
    expect([caveatsOfWeb(...proxy, ingress), caveatsOfWeb(...proxy)]).toEqual([['absent-object'], ['ingress']])
  })
})

it('is in doubt about the caller of a Service of which only the Endpoints are left', () => {
  const store = [...statefulSet('db', 'a', 'acme'), endpoints('orders', ['db-0'])]
  const { isComplete, zones } = audit([
    ...BARE_EXPORT,
    ...store,
    ...served('shop', 'b', withVariables({ STORE: 'orders' })),
  ])
  const outcomeWithout = (site: string) =>
    zones.find(({ zone }) => zone === site)!.applications.find(line => line.name === 'shop')!.outcome
  expect([isComplete, outcomeWithout('A'), outcomeWithout('C')]).toEqual([true, 'conditional', 'serving'])
})

it.each([
  ['webhook', [], 'webhooks d’admission'],
  ['webhook', UNUSED['the webhook of a deleted namespace'], 'webhooks de mutation'],
  ['webhook', UNUSED['the webhook on pods of a deleted namespace'], 'webhooks de validation'],
  ['route', UNUSED['an ingress controller'], 'autres routes'],
  ['MetalLB', UNUSED['speakers and a pool'], 'annonces de MetalLB'],
])('says once that it saw no %s (%#)', (word, objects, text) => {
  const { unseen } = audit([...BARE_EXPORT, ...objects])
  expect(unseen.filter(each => each.includes(word))).toEqual([expect.stringContaining(text)])
})

it('asks for the kind of route that a listener counts', () => {
  const gateway = {
    kind: 'Gateway',
    metadata: { namespace: 'edge', name: 'outer' },
    spec: { gatewayClassName: 'traefik', listeners: [{ name: 'db', protocol: 'TCP' }] },
    status: { listeners: [{ name: 'db', attachedRoutes: 1 }] },
  }
  expect(audit([...BARE_EXPORT, gateway]).missing?.kinds).toEqual(['tcproutes.gateway.networking.k8s.io'])
})

describe('a database whose settings the dump does not show', () => {
  const lineOf = (report: Report) => report.zones[0].applications.find(line => line.name === 'db')!
  const ownedBy = (kind: string, [set, ...rest]: object[]) => [
    extend(set, 'metadata', { ownerReferences: [{ kind, name: 'db' }] }),
    ...rest,
  ]
  const spilo = statefulSet('db', 'abb', 'spilo-17', { 'application': 'spilo', 'cluster-name': 'db' })

  it('is in doubt without an operator, and the report asks for no object', () => {
    const report = audit([...BARE_EXPORT, ...spilo])
    expect(report.zones.find(({ zone }) => zone === 'A')!.applications[0].caveats).toEqual(['synchronous'])
    expect([report.missing, lineOf(report).summary]).toEqual([undefined, expect.not.stringContaining('export')])
  })

  it('makes the dump incomplete if its owner is of a kind that has no object', () => {
    const other = { kind: 'postgresql', metadata: { namespace: 'production', name: 'other' } }
    const items = [...BARE_EXPORT, ...ownedBy('postgresql', spilo)]
    expect([audit(items).missing?.kinds, audit([...items, other]).missing]).toEqual([
      ['postgresqls.acid.zalan.do'],
      undefined,
    ])
  })
})

describe.each([
  ['envFrom', (configMapRef: object) => ({ containers: [{ envFrom: [{ configMapRef }] }] })],
  [
    'a variable',
    (configMapKeyRef: object) => ({ containers: [{ env: [{ name: 'DB_URL', valueFrom: { configMapKeyRef } }] }] }),
  ],
  ['a volume', (configMap: object) => ({ volumes: [{ configMap }] })],
  ['a projected volume', (configMap: object) => ({ volumes: [{ projected: { sources: [{ configMap }] } }] })],
])('an optional ConfigMap that is absent, in %s,', (_, specOf) => {
  const stores = [
    ...statefulSet('db', 'a', 'postgres'),
    service('db', { app: 'db' }),
    ...served('redis', 'a', { containers: [{ image: 'redis' }] }, 'edge'),
  ]
  const withShop = (spec: object) => [...BARE_EXPORT, ...stores, ...createWorkload('Deployment', 'shop', ['b'], spec)]
  const items = withShop(specOf({ name: 'overrides', key: 'url', optional: true })) as Item[]

  it('changes nothing in the report', () => expect(audit(items)).toEqual(audit(withShop({}))))

  it('is only a doubt if no ConfigMap was exported', () => {
    const { missing, zones } = audit(items.filter(({ kind }) => kind !== 'ConfigMap'))
    expect([missing, zones[0].applications.find(line => line.name === 'shop')!.outcome]).toEqual([
      undefined,
      'conditional',
    ])
  })
})

describe('an acknowledged gap', () => {
  const whole = [...BARE_EXPORT, ...served('api', 'a')]
  const partial = [...whole, { kind: 'Namespace', metadata: { name: 'billing' } }]

  it('leaves the exit code of the verdicts, with the option that the report gives', async () => {
    const { passes, output } = await run(partial)
    const [, option] = /--acknowledge (export\S+)/.exec(output)!
    expect([passes, option, (await run(partial, option)).passes]).toEqual([false, 'export/billing', true])
    expect((await run([...partial, ...statefulSet('db', 'a', 'postgres')], option)).passes).toBe(false)
  })

  it('is still announced, and does not cover another gap', async () => {
    expect((await run(partial, 'export/billing')).output).toMatch(/incomplet.*billing/)
    const withTwoGaps = [...partial, { kind: 'Namespace', metadata: { name: 'stock' } }]
    expect((await run(withTwoGaps, 'export/billing', 'production/api')).passes).toBe(false)
  })

  it('is harmless once it no longer exists, as is a doubt that it caused', async () => {
    const known = [
      'export/deleted',
      'export/ingresses',
      'export/middlewares.traefik.io',
      'production/api@A=conditional',
    ]
    expect((await run([...whole, ...UNUSED['the webhook of a deleted namespace']], ...known)).passes).toBe(true)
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
  const { output, passes } = await run(items, 'production/web')
  expect([passes, (await run(items, 'production/web', 'export/kube-system')).passes]).toEqual([false, true])
  expect(output).toMatch(/^.*\nL’export est incomplet.*kube-system[^]*production\/web[^]*6.min/)
})

it('does not ask for a namespace that is being deleted, nor for the unused ones if ConfigMaps are left out', () => {
  const deleted = { kind: 'Namespace', metadata: { name: 'old', deletionTimestamp: '2026-01-01T00:00:00Z' } }
  const unused = { kind: 'Namespace', metadata: { name: 'kube-node-lease' } }
  expect(audit([...NODES, ...served('web', 'ab'), deleted, unused]).missing).toBeUndefined()
})
