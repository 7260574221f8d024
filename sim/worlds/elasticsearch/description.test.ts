/** Tests the validation of Elasticsearch cluster descriptions and user actions. Error messages are in French. */
import { describe, expect, it } from 'vitest'
import { validateDescription, settingsOf, type ElasticDescription } from './description.ts'
import { elasticsearch } from './world.ts'
import { nodesOnSites } from '../../../tests/support/sim/elasticsearch/helpers.ts'

const valid = nodesOnSites(3, {
  links: [{ between: ['A', 'B'], latency: 2_500 }],
  indices: [{ name: 'logs' }],
  clients: [{ name: 'k', site: 'A', nodes: ['a', 'b'] }],
} satisfies Partial<ElasticDescription>)
const [nodeA, ...otherNodes] = valid.nodes

describe('a description', () => {
  it('is accepted when valid and gets Elasticsearch’s defaults', () => {
    expect(validateDescription(valid)).toBeNull()
    expect(settingsOf(valid)).toMatchObject({
      autoShrink: true,
      awareness: false,
      forcedZones: [],
      delayedTimeout: 60_000_000,
      minimumMasterNodes: null,
    })
  })

  it.each([
    ['an unknown field', { ...valid, racks: [] }, 'racks'],
    ['an unknown role', { ...valid, nodes: [{ ...nodeA, roles: ['ingest'] }] }, 'voting_only'],
    ['a name twice', { ...valid, nodes: [nodeA, nodeA] }, '« a »'],
    ['a node named like a site', { ...valid, nodes: [{ ...nodeA, name: 'B' }, ...otherNodes] }, '« B »'],
    ['an index twice', { ...valid, indices: [{ name: 'logs' }, { name: 'logs' }] }, '« logs »'],
    ['a node on an unknown site', { ...valid, nodes: [{ ...nodeA, site: 'Z' }, ...otherNodes] }, '« Z »'],
    ['a client of an unknown node', { ...valid, clients: [{ name: 'k', site: 'A', nodes: ['z'] }] }, '« z »'],
    ['a link to an unknown site', { ...valid, links: [{ between: ['A', 'Z'], latency: 1 }] }, '« Z »'],
    ['an unknown forced zone', { ...valid, settings: { forcedZones: ['Z'] } }, '« Z »'],
    ['a link twice', { ...valid, links: [...valid.links, { between: ['B', 'A'], latency: 1 }] }, 'links.1'],
    [
      'voting_only without the master role',
      { ...valid, nodes: [...valid.nodes, { name: 'tb', site: 'C', roles: ['voting_only'] }] },
      '« tb »',
    ],
    [
      'an initial master that is not eligible',
      { ...valid, nodes: [...valid.nodes, { name: 'd', site: 'C', roles: ['data'] }], initialMasterNodes: ['d'] },
      '« d »',
    ],
    [
      'only voting-only nodes',
      { ...valid, nodes: valid.nodes.map(n => ({ ...n, roles: ['master', 'voting_only'] })) },
      'fonder',
    ],
    ['too many replicas', { ...valid, indices: [{ name: 'logs', replicas: 6 }] }, 'replicas'],
  ])('is rejected with %s, and the error names the cause', (_, description, expectedText) => {
    expect(validateDescription(description)).toContain(expectedText)
  })
})

describe('an action', () => {
  it.each([
    [{ type: 'lose-site', site: 'A' }, null],
    [{ type: 'cut', from: 'A', to: 'B', oneWay: true }, null],
    [{ type: 'index', client: 'k' }, null],
    [{ type: 'delay', from: 'A', to: 'B', latency: -1 }, 'latency'],
    [{ type: 'crash', node: 'a', more: 1 }, 'more'],
    [{ type: 'crash' }, 'node'],
    [{ type: 'reboot' }, 'type'],
    [null, 'action'],
  ])('%j is valid (null) or gets an error that names: %s', (action, error) => {
    if (error === null) expect(elasticsearch.validateAction(action)).toBeNull()
    else expect(elasticsearch.validateAction(action)).toContain(error)
  })
})
