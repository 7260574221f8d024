/** A speaker's own Kafka or Elasticsearch on the map: five voters on a site, four sites, and long names. */
import { describe, expect, it } from 'vitest'
import { filmAfter } from '../../../tests/support/motion/messages.ts'
import { findMotionFaults } from '../../../tests/support/motion/rules.ts'
import { boundsOf, byClass, distanceTo, parseShapes } from '../../../tests/support/motion/shapes.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'

const NETWORK = { sites: [...'ABCD'].map(name => ({ name })), links: [] }
const machines = (prefix: string, sites: string, fields = {}) =>
  [...sites].map((site, i) => ({ name: `${prefix}${i + 1}`, site, ...fields }))

function kafka(prefix: string) {
  const brokers = machines(`${prefix}b`, 'AABCD')
  const topics = [{ name: 'commandes', replicas: brokers.map(({ name }) => name) }]
  return { controllers: machines(`${prefix}k`, 'AAAAABCD'), brokers, topics }
}

const elasticsearch = (prefix: string) => ({
  nodes: [
    ...machines(`${prefix}m`, 'AAAAABCD', { roles: ['master'] }),
    ...machines(`${prefix}d`, 'AABC', { roles: ['data'] }),
  ],
  clients: [],
})

describe.each([
  ['kafka-three-sites', kafka],
  ['es-tiebreaker', elasticsearch],
])('%s, enlarged', (id, describeCluster) => {
  it.each(['', 'serveur-paris-'])(
    'keeps each voter on its site and hides nothing, with the prefix “%s”',
    async prefix => {
      const base = frozenScenario(id)
      const description = { ...(base.description as object), ...NETWORK, ...describeCluster(prefix) }
      const frames = await filmAfter(
        { ...base, description, story: base.story.slice(0, 1) },
        { actions: [], seconds: 1 },
      )
      expect(findMotionFaults(frames)).toEqual([])
      const countInside = byClass(parseShapes(frames[0].markup), 'site').map(
        site => byClass(site, 'voter').filter(voter => distanceTo(boundsOf(site.children[0]), voter) === 0).length,
      )
      expect(countInside).toEqual([5, 1, 1, 1])
    },
  )
})
