import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { fieldGroupsOf, patchesOf } from './existing.ts'
import { printedCheckOf } from './printed-check.ts'
import { settingsOf } from './settings.ts'

const groupOf = (database: string, path: string) => fieldGroupsOf(database).findIndex(group => path in group)

it.each(['\n', '\r\n'])('makes one patch of each group of fields, with the line ending %j', ending => {
  const lines = ['# a. Un.', '#      a.b: 1', '#      a.c: (absent)', '# b. Deux.', '#      d: [{ e: f }]', '']
  expect(patchesOf(lines.join(ending))).toEqual([{ a: { b: 1, c: null } }, { d: [{ e: 'f' }] }])
})

describe.each(['files', 'vm', 'two-sites'] as const)('the steps for an existing %s database', variant => {
  const { database } = settingsOf(variant)
  const paths = fieldGroupsOf(database).flatMap(Object.keys)

  it('leave its storage alone', () => expect(patchesOf(database).flatMap(Object.keys)).not.toContain('storage'))

  it('shorten the shutdown no later than the first change that restarts the primary', () => {
    expect(paths).toContain('smartShutdownTimeout')
    const restart = paths.findIndex(path => /^(?:primaryLease|affinity)/.test(path))
    expect(paths.indexOf('smartShutdownTimeout')).toBeLessThan(restart)
  })

  it('let the operator restart the primary from the first change on', () => {
    expect(patchesOf(database)[0]).toMatchObject({ primaryUpdateStrategy: 'unsupervised' })
  })

  it('remove the deprecated fields instead of setting them', () => {
    expect(Object.assign({}, ...patchesOf(database))).toMatchObject({ minSyncReplicas: null, maxSyncReplicas: null })
  })

  it('end with a command that reads each of their fields', () => {
    const read = printedCheckOf(database).command.match(/(?<=\{\.spec\.)[\w.]+/g)
    expect(new Set(read)).toEqual(new Set(paths))
  })

  it('print a patch of the group that the Helm chart ignores', () => {
    const [, patch] = /kubectl patch cluster.*'([^']+)'/.exec(database)!
    const group = patchesOf(database)[groupOf(database, 'smartShutdownTimeout')]
    expect(parse(patch.replaceAll(/^#/gm, ''))).toEqual({ spec: group })
  })
})

it.each(['vm', 'two-sites'] as const)(
  'makes an existing %s database asynchronous before any pod restarts, and keeps its primary and its instances',
  variant => {
    const { database } = settingsOf(variant)
    expect(patchesOf(database)[0]).toMatchObject({
      minSyncReplicas: null,
      maxSyncReplicas: null,
      primaryUpdateMethod: 'restart',
      postgresql: { synchronous: null },
    })
    expect(groupOf(database, 'primaryLease.renewDeadlineSeconds')).toBeGreaterThan(0)
    expect(groupOf(database, 'instances')).toBe(-1)
    expect(fieldGroupsOf(database).flatMap(Object.values)).not.toContain('required')
  },
)

it('on three zones, prefers other zones before it adds an instance, and requires them last', () => {
  const { database } = settingsOf('files')
  const beforeAdding = patchesOf(database).slice(0, groupOf(database, 'instances'))
  expect(beforeAdding.at(-1)).toMatchObject({
    affinity: { topologyKey: 'topology.kubernetes.io/zone', podAntiAffinityType: 'preferred' },
  })
  expect(patchesOf(database).at(-1)).toEqual({ affinity: { podAntiAffinityType: 'required' } })
})
