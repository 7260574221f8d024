/**
 * Tests the variants (one setting changed) with which an etcd cluster can be compared side by side. The custom cluster
 * is the etcd cluster that users configure on the lab page.
 */
import { expect, it } from 'vitest'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import { settingsOf, type EtcdDescription } from '../../../sim/worlds/etcd/description.ts'
import { etcd } from '../../../sim/worlds/etcd/world.ts'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER, ETCD_VERSIONS } from '../../lab/custom-cluster.ts'
import { variantsOf } from './comparison.ts'

const scenarios = scenariosOfWorld('etcd')

const customCluster = (layout: Partial<typeof DEFAULT_CUSTOM_CLUSTER>) =>
  customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, ...layout }, 1).description as EtcdDescription
const variant = (description: EtcdDescription, id: string) => variantsOf(description).find(t => t.id === id)!
const membersPerSite = ({ members, sites }: EtcdDescription) =>
  sites.map(s => members.filter(m => m.site === s.name && !m.spare).length)

it('every variant of a scenario or custom cluster is valid and differs from the original', () => {
  const customClusters = [[1], [3], [0, 2], [2, 1], [2, 2, 1], [3, 3, 3]].flatMap(members =>
    [false, true].map(hasSpares => customCluster({ membersPerSite: members, hasSpares, writesPerSecond: 5 })),
  )
  for (const description of [...scenarios.map(s => s.description as EtcdDescription), ...customClusters]) {
    for (const each of variantsOf(description)) {
      expect(etcd.validateDescription(each.description), each.title).toBeNull()
      expect(each.description, each.title).not.toEqual(description)
    }
  }
})

it.each(ETCD_VERSIONS)('inverts the default pre-vote setting of %s', version => {
  const { settings, ...rest } = customCluster({ version })
  const { preVote: _, ...otherSettings } = settings!
  const description = { ...rest, settings: otherSettings }
  const hadPreVote = settingsOf(description).preVote
  const { title, description: other } = variant(description, 'pre-vote')
  expect(settingsOf(other).preVote).toBe(!hadPreVote)
  expect(title).toBe(hadPreVote ? 'Sans pré-vote' : 'Avec pré-vote')
})

it.each<[members: number[], title: string, founders: number]>([
  [[2, 1], 'À cinq membres', 5],
  [[1], 'À cinq membres', 5],
  [[2, 2, 1], 'À trois membres', 3],
  [[2, 2], 'À trois membres', 3],
])('resizes %j (%s) and keeps the spare machines', (members, title, initialMemberCount) => {
  const { title: actual, description } = variant(customCluster({ membersPerSite: members, hasSpares: true }), 'members')
  expect(actual).toBe(title)
  expect(description.members.filter(m => !m.spare)).toHaveLength(initialMemberCount)
  expect(description.members.filter(m => m.spare)).toHaveLength(members.length)
  for (const client of description.clients) expect(client.endpoints.length).toBeGreaterThan(0)
})

it.each<[members: number[], title: string, after: number[]]>([
  [[3], 'Sur deux sites', [2, 1]],
  [[2, 1], 'Sur trois sites', [1, 1, 1]],
  [[2, 2, 1], 'Sur deux sites', [2, 3]],
])('changes the site count of %j (%s), giving %j members per site', (members, title, after) => {
  const { title: actual, description } = variant(customCluster({ membersPerSite: members, hasSpares: true }), 'sites')
  expect([actual, membersPerSite(description)]).toEqual([title, after])
})
