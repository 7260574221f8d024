import { expect, it } from 'vitest'
import { elasticsearch } from '../../../sim/worlds/elasticsearch/world.ts'
import { applyAction, nodesOnSites, runFor, startCluster } from '../../../tests/support/sim/elasticsearch/helpers.ts'
import { siteHeading } from './labels.ts'

it('leaves a site on when the only node restarted since its loss crashes', () => {
  const cluster = nodesOnSites(2)
  const engine = startCluster({ ...cluster, nodes: cluster.nodes.map(node => ({ ...node, site: 'A' })) })
  const actions = [
    { type: 'lose-site', site: 'A' },
    { type: 'restart', node: 'a' },
    { type: 'crash', node: 'a' },
  ] as const
  const isLostAfterEach = actions.map(action => {
    runFor(engine, 5)
    applyAction(engine, action)
    return siteHeading(elasticsearch.view(engine.state, engine.kernel), 'A').lost
  })
  expect(isLostAfterEach).toEqual([true, false, false])
})
