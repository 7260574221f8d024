/** Removing an object that another one refers to, or respelling an address, never makes a verdict safe. */
import { expect, it } from 'vitest'
import { sampleForSuite, seedsForSuite } from '../../tests/support/amount.ts'
import {
  NODES,
  replaceInJson,
  service,
  statefulSet,
  webDeployment,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import {
  CALLERS,
  CALLERS_BY_IP,
  CALLERS_FROM_AFAR,
  CASE_DUMPS,
  listGreener,
  listReferenced,
  listRemovable,
  REPORTED_DUMPS,
  UNTRACEABLE_CALLERS,
  verdictsOf,
} from '../../tests/support/sim/audit/removals.ts'
import { createRandom, randomInt, streamOf } from '../kernel/random.ts'
import { createWorkload } from './example.ts'

const drawerOf = (seed: number, name: string) => {
  const random = streamOf(createRandom(seed), name)
  return <T>(choices: readonly T[]) => choices[randomInt(random, choices.length)]
}

const DUMPS = [...CASE_DUMPS, ...sampleForSuite(REPORTED_DUMPS, 4)]

it.each(DUMPS)('no missing object makes %s greener', (name, items) => {
  const referenced = listReferenced(items)
  expect(listGreener(items, new Set([1, 2, 3].map(seed => drawerOf(seed, name)(referenced))))).toEqual([])
})

it.each(seedsForSuite(40, 80))('no missing Service makes a verdict safe, with seed %i', seed => {
  const [name, items] = drawerOf(seed, 'caller')(CALLERS)
  expect(listGreener(items, listRemovable(items)), name).toEqual([])
})

it.each([CALLERS_BY_IP[0], CALLERS_BY_IP.at(-4)!, CALLERS_FROM_AFAR[0]])('no missing object hides %s', (_, items) => {
  expect([...verdictsOf(items)].filter(([name]) => name.endsWith('/web without A'))).toEqual([
    [expect.any(String), false],
  ])
  expect(listGreener(items, listRemovable(items))).toEqual([])
})

// The one limit of the property: these dumps are those of a cluster that never had the Service.
it.each(sampleForSuite(UNTRACEABLE_CALLERS, 4))('nothing but a bare word is left of %s', (_, items) => {
  const word = items.some(({ metadata }) => metadata.name === 'alias') ? 'alias' : 'orders'
  const left = items.filter(({ kind, metadata }) => kind !== 'Service' || metadata.name !== word)
  const others = left.filter(({ metadata }) => !metadata.name.startsWith('web'))
  expect(JSON.stringify(others)).not.toContain(word)
  expect(verdictsOf(left)).toEqual(verdictsOf(replaceInJson(left, word, 'memory')))
})

const SPELLINGS = {
  before: [
    '',
    'tcp:',
    'acme://',
    'acme://user:secret@',
    'jdbc:acme:@//',
    'Server=tcp:',
    'a=1;host=',
    '0@',
    '["',
    '(',
    '<a>',
    '-h',
    '-Dkey=',
    'a # ',
  ],
  host: ['db', 'DB', 'db.production', 'db.production.svc', 'db.production.svc.cluster.local.', 'db-0.db'],
  after: ['', ':5432', ',1433', ':5432/shop?ssl=1', '\\MAIN', ' 5432', ';a=1', '|other', '"]', ')', '</a>', '#1'],
}

it.each(seedsForSuite(40, 600))('no spelling of an address hides it, with seed %i', seed => {
  const draw = drawerOf(seed, 'address')
  const address = Object.values(SPELLINGS).map(draw).join('')
  const spec = draw([
    withVariables({ [draw(['DB_URL', 'STORE', 'OPTIONS'])]: address }),
    { containers: [{ args: ['web', '--store', address] }] },
  ])
  const database = [...statefulSet('db', 'a', 'acme'), service('db', { app: 'db' })]
  const dns = createWorkload('Deployment', 'coredns', ['a', 'b'], {}, { namespace: 'kube-system' })
  expect(
    verdictsOf([...NODES, ...dns, ...database, ...webDeployment(spec, ['b'])]).get('production/web without A'),
    address,
  ).toBe(false)
})
