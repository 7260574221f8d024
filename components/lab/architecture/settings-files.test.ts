import { expect, it } from 'vitest'
import { COMPARED, withRemedy, type Architecture } from '../../../sim/ui/architecture.ts'
import { adaptationsOf, databaseFileOf, purposesOf } from './settings-files.ts'

it.each<[string, Partial<Architecture>, RegExp]>([
  ['base-deux-sites.yaml', { controlPlanes: [2, 2, 0] }, /majorité/],
  ['base-deux-sites.yaml', { controlPlanes: [1, 2, 0] }, /sur B/],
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
