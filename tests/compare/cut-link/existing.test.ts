import { expect, it } from 'vitest'
import { patchesOf } from './existing.ts'
import { settingsOf } from './settings.ts'

const SPEC = 'spec: { a: 1, b: 2, postgresql: { c: { d: 3 }, e: 4 } }'

it('copies the named fields, wherever they are in the spec', () => {
  expect(patchesOf(`# reportez seulement a et c.\n# reportez aussi b, d et e.\n${SPEC}`)).toEqual([
    { a: 1, postgresql: { c: { d: 3 } } },
    { b: 2, postgresql: { c: { d: 3 }, e: 4 } },
  ])
})

it('refuses a field that the file does not have', () => {
  expect(() => patchesOf(`# reportez seulement a et z.\n${SPEC}`)).toThrow(/ z /)
})

it.each(['files', 'vm', 'two-sites'] as const)(
  'leaves the instances and volumes of an existing %s database',
  variant => {
    const fields = patchesOf(settingsOf(variant).database).flatMap(Object.keys)
    expect(fields).toContain('smartShutdownTimeout')
    expect(fields).not.toContain('instances')
    expect(fields).not.toContain('storage')
  },
)

it.each(['vm', 'two-sites'] as const)(
  'makes an existing %s database asynchronous before any pod restarts, and moves none',
  variant => {
    const patches = patchesOf(settingsOf(variant).database)
    const removed = { minSyncReplicas: null, maxSyncReplicas: null, primaryUpdateMethod: null }
    expect(patches[0]).toEqual({ ...removed, postgresql: { synchronous: null } })
    expect(patches.flatMap(Object.keys)).not.toContain('affinity')
  },
)
