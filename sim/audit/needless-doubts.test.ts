/** Each kind of doubt that an operator would dismiss, beside the nearest one that must stay. */
import { describe, expect, it } from 'vitest'
import {
  lineOnThreeSites,
  PINNED_TO_A,
  served,
  service,
  specRequesting,
  statefulSet,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { createWorkload } from './example.ts'

describe('the start script of Redis with its sentinels', () => {
  const MONITOR = 'echo "sentinel monitor main $1 6379 ${VOTES_QUORUM}" >> sentinel.conf'
  const DEMOTE = 'demote() {\n  echo "replica-priority 0" >> redis.conf\n}'
  const containers = [
    { name: 'redis', image: 'redis' },
    { name: 'sentinel', image: 'redis' },
  ]
  const outcomeWith = (init: object, data = {}) => {
    const spec = { containers, initContainers: [init], volumes: [{ configMap: { name: 'scripts' } }] }
    const redis = createWorkload('StatefulSet', 'redis', [...'abc'], spec, { labels: { app: 'redis-ha' } })
    return lineOnThreeSites('redis', redis, {
      kind: 'ConfigMap',
      metadata: { namespace: 'production', name: 'scripts' },
      data,
    }).outcome
  }

  it.each([
    ['a quorum that is left', 'recovers', `VOTES_QUORUM="2"\n${MONITOR}`],
    ['such a quorum as a default', 'recovers', `export VOTES_QUORUM=\${VOTES_QUORUM:-2}\n${MONITOR}`],
    ['a quorum that is lost', 'conditional', `VOTES_QUORUM=3\n${MONITOR}`],
    ['a quorum that it changes', 'conditional', `VOTES_QUORUM=2\nVOTES_QUORUM=$(count)\n${MONITOR}`],
    ['a quorum for something else', 'conditional', 'QUORUM=2\nacme --needed "$QUORUM"'],
    ['a demand in a variable', 'conditional', 'N=2\necho "min-replicas-to-write $N" >> redis.conf'],
    ['a message', 'recovers', 'echo "waiting, quorum=2"'],
    ['a function that nothing calls', 'recovers', DEMOTE],
    ['a function that only such a function calls', 'recovers', `${DEMOTE}\nfunction unused { demote; }`],
    ['a function that it calls', 'conditional', `${DEMOTE}\nmain() {\n  demote\n}\nmain`],
  ])('with %s gives "%s"', (_, outcome, script) => {
    expect(outcomeWith({ command: ['sh', 'init.sh'] }, { 'init.sh': script })).toBe(outcome)
  })

  it('counts a function that another script calls', () => {
    expect(outcomeWith({}, { 'lib.sh': DEMOTE, 'init.sh': '. lib.sh\ndemote' })).toBe('conditional')
  })

  it.each([
    ['2', 'recovers'],
    ['3', 'conditional'],
  ])('weighs a quorum of %s in a command or a variable', (value, outcome) => {
    expect(outcomeWith({ command: ['sh', '-c', `VOTES_QUORUM=${value}\n${MONITOR}`] })).toBe(outcome)
    expect(outcomeWith({ env: [{ name: 'VOTES_QUORUM', value }] }, { 'init.sh': MONITOR })).toBe(outcome)
  })
})

it.each([
  ['LDAP_HOST', 'annuaire01', 'serving'],
  ['LDAP_URL', 'ldaps://annuaire01:636', 'serving'],
  ['LDAP_HOST', 'annuaire.production.svc', 'conditional'],
])('takes %s=%s, in a whole export, for "%s"', (name, value, outcome) => {
  const web = served('web', 'abc', withVariables({ [name]: value }))
  expect(lineOnThreeSites('web', web, served('wiki', 'a', PINNED_TO_A)).outcome).toBe(outcome)
})

describe('an emptyDir', () => {
  const onEmptyDir = (mountPath: string, container: object) => ({
    containers: [{ volumeMounts: [{ name: 'files', mountPath }], ...container }],
    volumes: [{ name: 'files', emptyDir: {} }],
  })

  it.each([
    ['abc', false],
    ['ab', false],
    ['aa', true],
  ])('of full replicas on %s loses data: %s', (nodes, loses) => {
    const labels = { 'app.kubernetes.io/name': 'prometheus' }
    const set = createWorkload('StatefulSet', 'metrics', [...nodes], onEmptyDir('/prometheus', {}), { labels })
    expect(lineOnThreeSites('metrics', set).caveats.includes('scratch-data')).toBe(loses)
  })

  it.each([
    ['HELM_DATA_HOME', 'recovers'],
    ['APP_DATA_HOME', 'conditional'],
  ])('named by %s gives "%s"', (name, outcome) => {
    const spec = onEmptyDir('/work', { env: [{ name, value: '/work' }] })
    expect(lineOnThreeSites('web', served('web', 'a', spec)).outcome).toBe(outcome)
  })

  it('of an ingress holds no data', () => {
    expect(lineOnThreeSites('traefik', served('traefik', 'ab', onEmptyDir('/data', {}))).outcome).toBe('serving')
  })

  it('shows its outage and its data to the callers of its store, and to theirs', () => {
    const objects = [
      served('store', 'a', onEmptyDir('/data', { image: 'redis' })),
      served('cart', 'abc', withVariables({ REDIS_HOST: 'store' })),
      served('web', 'abc', withVariables({ CART_HOST: 'cart' })),
    ]
    const [cart, web] = ['cart', 'web'].map(name => lineOnThreeSites(name, ...objects))
    expect(cart.summary).toMatch(/^dépend de store, qui revient après \d\smin.* sans ses données$/)
    expect(web.summary).toMatch(/^dépend de cart, qui revient après \d\smin.* sans les données de store$/)
    expect([cart.caveats, web.caveats]).toEqual([['dependency-data'], ['dependency-data']])
  })
})

describe('pods that find no room', () => {
  const small = served('small', 'a', specRequesting({ memory: '128Mi' }))
  const big = (nodes: string, memory: string) => served('big', nodes, specRequesting({ memory }))

  it('take none from the others if they fit nowhere', () => {
    expect(lineOnThreeSites('small', small, big('abc', '40Gi')).outcome).toBe('recovers')
  })

  it('evict nobody if they would still fit nowhere', () => {
    const urgent = served('big', 'abc', { ...specRequesting({ memory: '40Gi' }), priority: 1000 })
    expect(lineOnThreeSites('small', small, urgent).outcome).toBe('recovers')
  })

  it('are named if they could have come first', () => {
    const others = [big('aab', '32Gi'), served('other', 'c', specRequesting({ memory: '40Gi' }))]
    const medium = served('medium', 'a', specRequesting({ memory: '1Gi' }))
    expect(lineOnThreeSites('medium', medium, ...others).summary).toContain('si production/big lui laisse de la place')
  })
})

it('takes no word after a pipe for a host', () => {
  const web = served('web', 'abc', { containers: [{ command: ['sh', '-c', 'info | grep master_host | db'] }] })
  expect(lineOnThreeSites('web', web, statefulSet('db', 'a', 'acme'), service('db', { app: 'db' })).outcome).toBe(
    'serving',
  )
})

it('sees no quorum in the first administrator of a set, nor in the hidden password of its database', () => {
  const env = [
    { name: 'BOOTSTRAP_ADMIN_USERNAME', value: 'admin' },
    { name: 'APP_DB_PASSWORD', valueFrom: { secretKeyRef: { name: 'login' } } },
  ]
  const set = createWorkload('StatefulSet', 'login', [...'ab'], { containers: [{ env }] })
  expect(lineOnThreeSites('login', set)).toMatchObject({ outcome: 'degraded', caveats: [] })
})

it.each([
  ['registry-trivy', 'serving'],
  ['registry-index', 'conditional'],
])('ties a release to %s: "%s"', (name, outcome) => {
  const labels = { 'app.kubernetes.io/instance': 'registry' }
  const portal = createWorkload('Deployment', 'portal', ['b'], {}, { labels })
  expect(lineOnThreeSites('portal', portal, statefulSet(name, 'a', 'acme', labels)).outcome).toBe(outcome)
})
