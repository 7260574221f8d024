/** A refused action returns a reason and leaves the state unchanged. */
import { expect, it } from 'vitest'
import { hashOf, checkpointOf } from '../../kernel/trace.ts'
import { saveKeyframe } from '../../kernel/world.ts'
import type { ElasticAction } from './actions.ts'
import { runFor, applyAction, nodesOnSites, startCluster } from '../../../tests/support/sim/elasticsearch/helpers.ts'
import { elasticsearch } from './world.ts'

/** Three nodes on three sites. b is down and c is paused. A–B and a–c are cut. */
function startDegradedCluster() {
  const engine = startCluster(
    nodesOnSites(3, { indices: [{ name: 'logs' }], clients: [{ name: 'k', site: 'A', nodes: ['a', 'b', 'c'] }] }),
  )
  runFor(engine, 5)
  applyAction(engine, { type: 'lose-site', site: 'B' })
  applyAction(engine, { type: 'pause', node: 'c' })
  applyAction(engine, { type: 'cut', from: 'A', to: 'B' })
  applyAction(engine, { type: 'cut', from: 'a', to: 'c' })
  runFor(engine, 0.1)
  return engine
}

it.each<[string, unknown]>([
  ['already-up', { type: 'start', node: 'a' }],
  ['already-up', { type: 'start', node: 'c' }],
  ['already-down', { type: 'crash', node: 'b' }],
  ['already-down', { type: 'pause', node: 'b' }],
  ['already-paused', { type: 'pause', node: 'c' }],
  ['not-paused', { type: 'resume', node: 'a' }],
  ['unknown-node', { type: 'crash', node: 'z' }],
  ['unknown-node', { type: 'isolate', node: 'A' }],
  ['already-cut', { type: 'cut', from: 'A', to: 'B' }],
  ['already-cut', { type: 'cut', from: 'c', to: 'a' }],
  ['not-cut', { type: 'heal', from: 'B', to: 'C' }],
  ['not-isolated', { type: 'rejoin', node: 'b' }],
  ['same-place', { type: 'cut', from: 'a', to: 'a' }],
  ['unknown-link', { type: 'cut', from: 'a', to: 'B' }],
  ['unknown-link', { type: 'delay', from: 'A', to: 'Z', latency: 1 }],
  ['unknown-site', { type: 'lose-site', site: 'Z' }],
  ['site-already-lost', { type: 'lose-site', site: 'B' }],
  ['site-already-up', { type: 'restore-site', site: 'A' }],
  ['unknown-client', { type: 'index', client: 'z' }],
  ['unknown-index', { type: 'index', client: 'k', index: 'z' }],
  ['unknown-node', { type: 'count', client: 'k', node: 'z' }],
  ['node-down', { type: 'index', client: 'k', node: 'b' }],
  ['unknown-action', { type: 'reboot' }],
])('refuses with %s, and changes nothing: %j', (reason, action) => {
  const engine = startDegradedCluster()
  const { state, kernel } = engine
  // The hash of the events recorded so far, and a copy of the whole simulation state.
  const snapshot = () => [hashOf(checkpointOf(kernel.trace)), saveKeyframe(engine)]
  const before = snapshot()
  const refusal = elasticsearch.act(state, kernel, action as ElasticAction)
  expect(refusal?.refused).toBe(reason)
  expect(snapshot()).toEqual(before)
  // 'Action impossible' is the fallback text for a refusal that has no explanation of its own.
  expect(elasticsearch.explainRefusal(refusal!)).not.toContain('Action impossible')
})

it('refuses a request to a node that the client cannot reach', () => {
  const engine = startDegradedCluster()
  applyAction(engine, { type: 'cut', from: 'A', to: 'C' })
  expect(elasticsearch.act(engine.state, engine.kernel, { type: 'index', client: 'k', node: 'c' })?.refused).toBe(
    'out-of-reach',
  )
})
