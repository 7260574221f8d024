import { expect, it } from 'vitest'
import { applyAction, nodesOnSites, startCluster } from '../../../tests/support/sim/elasticsearch/helpers.ts'
import { elasticsearch } from '../../../sim/worlds/elasticsearch/world.ts'
import { menuItemsFor } from './menu-items.ts'

it('offers to reconnect a node only while it is isolated', () => {
  const engine = startCluster(nodesOnSites(2))
  const offered = () =>
    menuItemsFor(elasticsearch.view(engine.state, engine.kernel), { kind: 'node', name: 'a' })
      .flatMap(item => ('action' in item ? item.action.type : []))
      .filter(type => type === 'isolate' || type === 'rejoin')
  applyAction(engine, { type: 'cut', from: 'A', to: 'B' })
  expect(offered()).toEqual(['isolate'])
  applyAction(engine, { type: 'isolate', node: 'a' })
  expect(offered()).toEqual(['rejoin'])
  applyAction(engine, { type: 'rejoin', node: 'a' })
  expect(offered()).toEqual(['isolate'])
})

it('offers to cut a link in both directions only, then to repair it', () => {
  const engine = startCluster(nodesOnSites(2))
  const link = { from: 'A', to: 'B' }
  const offered = () =>
    menuItemsFor(elasticsearch.view(engine.state, engine.kernel), { kind: 'link', ...link }).flatMap(item =>
      'action' in item && !item.more ? item.action : [],
    )
  expect(offered()).toEqual([{ type: 'cut', ...link }])
  applyAction(engine, { type: 'cut', ...link, oneWay: true })
  expect(offered()).toEqual([{ type: 'heal', ...link }])
})
