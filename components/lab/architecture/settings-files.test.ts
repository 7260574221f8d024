import { expect, it } from 'vitest'
import { COMPARED, withRemedy, type Architecture } from '../../../sim/ui/architecture.ts'
import { adaptationsOf, appliedDatabaseFileOf, databaseFileOf, purposesOf } from './settings-files.ts'

it.each<[string, Partial<Architecture>, RegExp]>([
  ['haproxy.cfg', { controlPlanes: [3, 2, 0] }, /5/],
  ['keepalived.conf', { entrySite: 'B' }, /priorités/],
  ['base-bascule-vm.yaml', { remedies: ['stretchedWorkers'] }, /failoverDelay/],
  ['base-bascule-vm.yaml', { controlPlanes: [1, 2, 0] }, /B le site préféré/],
  ['base-bascule-vm.yaml', { witness: 'A' }, /témoin/],
])('says what to adapt in %s for %j', (file, change, expected) => {
  const { vmFailoverConditions: intended } = COMPARED
  expect(adaptationsOf(file, { ...intended, ...change }).join()).toMatch(expected)
  expect(adaptationsOf(file, intended).join()).not.toMatch(expected)
})

it.each<[Partial<Architecture>, RegExp[]]>([
  [{}, []],
  [{ controlPlanes: [2, 2, 0] }, [/majorité.*primaire/]],
  [{ controlPlanes: [1, 1, 1] }, [/base-trois-zones/]],
  [{ controlPlanes: [2, 2, 0], witness: 'C' }, [/base-bascule-vm/]],
])('says how %j differs from what the two-site file assumes', (change, expected) => {
  const adaptations = adaptationsOf('base-deux-sites.yaml', { ...COMPARED.twoOne, remedies: ['sameZone'], ...change })
  expect(adaptations).toEqual(expected.map(pattern => expect.stringMatching(pattern) as string))
})

it.each<[Partial<Architecture>, isOnB: boolean]>([
  [{ controlPlanes: [2, 1, 0], remedies: ['sameZone'] }, false],
  [{ controlPlanes: [1, 2, 0], remedies: ['sameZone'] }, true],
  [{ controlPlanes: [1, 2, 0], witness: 'C', remedies: ['stretchedWorkers'] }, true],
  [{ controlPlanes: [1, 1, 1], remedies: ['synchronous'] }, false],
  [{ controlPlanes: [1, 3, 1], remedies: ['synchronous'] }, true],
])('keeps the primary of %j with etcd’s majority', (change, isOnB) => {
  const architecture = { ...COMPARED.twoOne, ...change }
  const adaptations = adaptationsOf(appliedDatabaseFileOf(architecture)!, architecture)
  expect(adaptations.some(text => /B.*majorité.*primaire/.test(text))).toBe(isOnB)
})

const DATABASE_FILES = [
  ['twoOne', 'base-deux-sites.yaml'],
  ['vmFailover', 'base-bascule-vm.yaml'],
  ['thirdZone', 'base-trois-zones.yaml'],
] as const

it.each(DATABASE_FILES)('names a remedy that gives %s its own database file, and no other', (key, expected) => {
  const { name, remedy } = databaseFileOf(COMPARED[key])
  const cured = withRemedy(withRemedy(COMPARED[key], 'sameZone'), remedy)
  expect(name).toBe(expected)
  expect(purposesOf(name, COMPARED[key])).toEqual([])
  expect(DATABASE_FILES.flatMap(([, file]) => (purposesOf(file, cured).length > 0 ? file : []))).toEqual([expected])
})
