/** Removing an object that another one refers to, or respelling an address, never makes a verdict safe. */
import { expect, it } from 'vitest'
import { sampleForSuite, seedsForSuite } from '../../tests/support/amount.ts'
import { NODES, service, statefulSet, webDeployment, withVariables } from '../../tests/support/sim/audit/cluster.ts'
import {
  CALLERS,
  CASE_DUMPS,
  listGreener,
  listReferenced,
  listRemovable,
  REPORTED_DUMPS,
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
