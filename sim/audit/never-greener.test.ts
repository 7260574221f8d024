/** Removing an object that another one refers to, or respelling an address, never makes a verdict safe. */
import { expect, it } from 'vitest'
import { sampleForSuite, seedsForSuite } from '../../tests/support/amount.ts'
import { CASES, readArchive, type Item } from '../../tests/support/sim/audit/cases.ts'
import {
  NODES,
  service,
  setupOf,
  statefulSet,
  webDeployment,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { createRandom, randomInt, streamOf } from '../kernel/random.ts'
import { auditCluster } from './audit.ts'
import { createWorkload } from './example.ts'
import { isSafe } from './outcomes.ts'

const ANSWERS = { etcd: 'stacked', loadBalancer: 'redundant', storageSurvives: true } as const

/** Whether each application is safe without each site. Empty if the dump is not called complete. */
function verdictsOf(items: object[]): Map<string, boolean> {
  const { isComplete, zones } = auditCluster(setupOf(items, ANSWERS))
  const lines = zones.flatMap(({ zone, applications }) =>
    applications.map(line => [`${line.namespace}/${line.name} without ${zone}`, isSafe(line)] as const),
  )
  return new Map(isComplete ? lines : [])
}

const listGreener = (before: Map<string, boolean>, items: object[]) =>
  [...verdictsOf(items)].filter(([name, isGreen]) => isGreen && before.get(name) === false).map(([name]) => name)

const drawerOf = (seed: number, name: string) => {
  const random = streamOf(createRandom(seed), name)
  return <T>(choices: readonly T[]) => choices[randomInt(random, choices.length)]
}

/** Nothing refers to a pod or to a route, and a label that repeats a name is no reference. */
function listReferenced(items: readonly Item[]): Item[] {
  const texts = items.map(item =>
    JSON.stringify(item, (key, value: unknown) => (/labels|selector/i.test(key) ? undefined : value)),
  )
  return items.filter(({ kind, metadata: { name } }, i) => {
    if (/^(?:Pod|Secret|Ingress|\w*Route)$/.test(kind)) return false
    const reference =
      kind === 'Service'
        ? `(?://|@|"value":"|"(?:service|backendRefs)":\\[?\\{"name":")${name}[.:"/]`
        : `"${name}(?:"|-\\w+")`
    return texts.some((text, other) => other !== i && new RegExp(reference).test(text))
  })
}

const DUMPS = [
  ...Object.entries(CASES).filter(([, { check }]) => !check.incomplete),
  ...sampleForSuite(Object.entries(readArchive('reported-cases') as Record<string, { items: Item[] }>), 4),
]

it.each(DUMPS)('no missing object makes %s greener', (name, { items }) => {
  const [before, referenced] = [verdictsOf(items), listReferenced(items)]
  const removals = new Set(seedsForSuite(3, 30).map(seed => drawerOf(seed, name)(referenced)))
  const faults = [...removals].flatMap(removed => {
    const others = items.filter(item => item !== removed)
    return listGreener(before, others).map(line => `${line}, and without ${removed.kind} ${removed.metadata.name}`)
  })
  expect(faults).toEqual([])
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
