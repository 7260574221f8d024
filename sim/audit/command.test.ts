/** Tests the options of `sim audit` and the files that it reads, without starting it as a process. */
import { execSync } from 'node:child_process'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { extend, NODES, statefulSet, webDeployment } from '../../tests/support/sim/audit/cluster.ts'
import { runAudit } from './command.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'
import { DUMP_REMINDER } from './wording/summary.ts'

const fileOf = (content: BlobPart, name = 'dump') => ({ name, content: new Blob([content]) })
const WORKLOADS = [...webDeployment(), ...createWorkload('StatefulSet', 'db', ['a'], {}, { namespace: 'data' })]
const FILES = [fileOf(JSON.stringify([...NODES, ...WORKLOADS]))]

it.each([
  [{}, false],
  [{ namespace: ['production'] }, true],
  [{ 'namespace': ['production'], 'load-balancer': 'A' }, false],
  [{ acknowledge: ['data/db'] }, true],
  [{ acknowledge: ['api,data/db@A=manual'] }, true],
  [{ acknowledge: ['data/db@B'] }, false],
  [{ acknowledge: ['data/db=conditional'] }, false],
])('with %j, passing is %s', async (flags, passes) => {
  expect((await runAudit(FILES, flags)).passes).toBe(passes)
})

it('lists findings as they can be acknowledged, which does not change `survives`', async () => {
  const { unacknowledged } = JSON.parse((await runAudit(FILES, { json: true })).output)
  expect(unacknowledged).toEqual(['data/db@A=manual'])
  const { output } = await runAudit(FILES, { json: true, acknowledge: unacknowledged })
  expect(JSON.parse(output)).toMatchObject({ survives: false, unacknowledged: [] })
})

it.each([
  { namespace: ['typo'] },
  { 'site-label': 'typo' },
  { 'load-balancer': 'typo' },
  { acknowledge: ['typo'] },
  { 'storage-class': ['typo=A'] },
])('refuses %j and names the option', flags =>
  expect(runAudit(FILES, flags)).rejects.toThrow(`--${Object.keys(flags)[0]}`),
)

it('reads several files, compressed or not, as one dump', async () => {
  const files = [fileOf(gzipSync(JSON.stringify(NODES))), fileOf(JSON.stringify(WORKLOADS))]
  expect(await runAudit(files, {})).toEqual(await runAudit(FILES, {}))
})

it.each([
  [gzipSync('[]').subarray(0, 15), /other.*gunzip/],
  [gzipSync(`${'\0'.repeat(257)}ustar`), /other.*tar xf/],
  ['{"items": [', /other.*tronqué/],
])('names the file that it cannot read (%#)', (content, message) =>
  expect(runAudit([...FILES, fileOf(content, 'other')], {})).rejects.toThrow(message),
)

it('says that a picture is no dump, instead of asking for another encoding', () =>
  expect(runAudit([fileOf('\u0089PNG\r\n\u001a\n\0\0\0\rIHDR')], {})).rejects.toThrow('pas un export'))

const tableOf = (...rows: string[]) =>
  ['NAME STATUS ROLES AGE VERSION ZONE', ...rows.map(row => row.replace(' ', ' Ready master 1d v1.30.1 ')), ''].join(
    '\n',
  )

it.each([
  ['other nodes', tableOf('other1 A')],
  ['other zones', tableOf('cp1 B', 'cp2 B')],
])('refuses a second table with %s, in one text or in two files', async (_, second) => {
  const first = tableOf('cp1 A', 'cp2 B')
  for (const texts of [[first + second], [first, second]])
    await expect(
      runAudit(
        texts.map(text => fileOf(text)),
        {},
      ),
    ).rejects.toThrow('mêle plusieurs clusters')
})

describe.each([
  ['JSON', (items: object[]) => JSON.stringify({ kind: 'List', items })],
  [
    'YAML',
    (items: object[]) =>
      stringify({ apiVersion: 'v1', items, kind: 'List' }, { indentSeq: false, aliasDuplicateObjects: false }),
  ],
])('two %s lists of nodes', (_, toText) => {
  const nodes = (prefix: string, zones: string, isControlPlane = true) =>
    [...zones].map((zone, i) => createNode(`${prefix}${i}`, zone, isControlPlane))
  const withUids = (list: object[]) => list.map((node, i) => extend(node, 'metadata', { uid: `uid-${i}` }))
  const inputsOf = (...lists: object[][]) => [
    lists.map(list => fileOf(toText(list))),
    [fileOf(lists.map(toText).join(''))],
  ]

  it.each([
    ['other names', nodes('east', 'AAB'), nodes('west', 'CCD')],
    ['other zones', nodes('cp', 'AAB'), nodes('cp', 'ABC')],
    [
      'other workers',
      [...nodes('cp', 'AAB'), ...nodes('east', 'AB', false)],
      [...nodes('cp', 'AAB'), ...nodes('west', 'AB', false)],
    ],
    ['a control plane in only one', [...nodes('cp', 'AAB'), ...nodes('east', 'AB', false)], nodes('west', 'AB', false)],
    ['no control plane', nodes('east', 'AB', false), nodes('west', 'AB', false)],
  ])('with %s are refused, in two files or in one', async (_, first, second) => {
    for (const files of inputsOf(first, second))
      await expect(runAudit(files, {})).rejects.toThrow('mêle plusieurs clusters')
  })

  it.each([
    ['a node was added', nodes('cp', 'AAB'), nodes('cp', 'AABB')],
    ['a node got another label', withUids(nodes('cp', 'AAB')), withUids(nodes('cp', 'AAC'))],
    ['one has the workers', nodes('cp', 'AAB'), nodes('n', 'AB', false)],
  ])('are one cluster if %s', async (_, first, second) => {
    for (const files of inputsOf(first, second)) expect((await runAudit(files, {})).output).toContain('l’API s’arrête')
  })
})

it('refuses a table and a list of nodes of two clusters', () =>
  expect(runAudit([fileOf(tableOf('east0 A')), fileOf(JSON.stringify(NODES))], {})).rejects.toThrow('mêle plusieurs'))

it.each([{ json: true }, {}])('recognises its own report, made with %j, and skips it beside a dump', async flags => {
  const dump = fileOf(JSON.stringify(NODES))
  const report = fileOf((await runAudit([dump], flags)).output)
  for (const files of [[report], [report, report]]) await expect(runAudit(files, {})).rejects.toThrow('un rapport')
  expect((await runAudit([report, dump], {})).output).toContain('1 fichier ignoré')
})

it('reads the same table twice, and keeps the zones of the one that has them', async () => {
  const table = tableOf('cp1 A', 'cp2 B')
  const plain = table.replace(/ (?:ZONE|A|B)$/gm, '')
  expect(await runAudit([fileOf(table + table + plain)], {})).toEqual(await runAudit([fileOf(table)], {}))
})

it('skips the unrelated files of a folder, and names them', async () => {
  const others = [fileOf('replicas: 3', 'values.yaml'), fileOf('{ // comment\n}', 'tsconfig.json')]
  const { output } = await runAudit([fileOf(JSON.stringify(NODES)), ...others], {})
  expect(output).toContain('values.yaml, tsconfig.json')
})

it('advises logging in when kubectl was not authenticated', () =>
  expect(runAudit([fileOf('error: You must be logged in to the server (Unauthorized)')], {})).rejects.toThrow(
    'Reconnectez',
  ))

const reportOn = (objects: object[], flags = {}) => runAudit([fileOf(JSON.stringify([...NODES, ...objects]))], flags)

it.each(['db', `l'été "$HOME" *`, 'a,b@c=d'])(
  'ends with an option that acknowledges %s through a shell',
  async name => {
    const objects = [...statefulSet(name, 'ab', 'x'), ...statefulSet('other', 'ab', 'y')]
    const site = ['Lyon, salle 1=a,cp0']
    const { output, passes } = await reportOn(objects, { site })
    const echoed = execSync(`echo ${output.trim().split('\n').at(-1)}`, { encoding: 'utf8' })
    const [option, ...acknowledge] = echoed.trim().split(' ')
    expect([passes, option]).toEqual([false, '--acknowledge'])
    expect(await reportOn(objects, { site, acknowledge })).toEqual({
      passes: true,
      output: expect.not.stringContaining('--acknowledge'),
    })
  },
)

it('does not offer to acknowledge a stop', async () => {
  expect((await reportOn(WORKLOADS)).output).not.toContain('--acknowledge')
})

it('recalls that it only read a dump, unless every site stops something', async () => {
  expect((await reportOn(webDeployment())).output).toContain(DUMP_REMINDER)
  const stores = [...statefulSet('one', 'a', 'x'), ...statefulSet('two', 'b', 'y')]
  expect((await reportOn(stores, { 'load-balancer': 'C' })).output).not.toContain(DUMP_REMINDER)
})

it.each([
  [{ etcd: 'a,a,b' }, { etcd: 'A,A,B' }],
  [{ site: ['b=a'] }, { site: ['B=a'] }],
  [
    { 'etcd': 'A,Saint Étienne,saint-etienne', 'load-balancer': 'saint-etienne' },
    { 'etcd': 'A,Saint Étienne,Saint Étienne', 'load-balancer': 'Saint Étienne' },
  ],
])('reads the sites of %j as those of %j', async (typed, exact) => {
  expect(await runAudit(FILES, typed)).toEqual(await runAudit(FILES, exact))
})

it('says that an application whose volume is lost has stopped', async () => {
  const base = createWorkload('Deployment', 'base', ['a'], mountClaim('data'))
  expect((await reportOn([...base, ...createVolume('data', ['A'])])).output).toContain(
    'reste à l’arrêt, 1 volume perdu',
  )
})

it('gives no sites for a product whose pods were not exported', async () => {
  const { output } = await reportOn(statefulSet('zookeeper', 'aab', 'zookeeper').slice(0, 1))
  expect(output).toMatch(/ZooKeeper.: 3 voix$/m)
})
