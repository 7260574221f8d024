/** Tests the output and exit codes of the simulated etcdctl, and the order of a command's requests. */
import { describe, expect, it } from 'vitest'
import type { Reply } from '../clients/calls.ts'
import { EndReason } from '../end-reasons.ts'
import type { ClusterOperation } from './operation.ts'
import { hexToDecimal, clusterHexId, hexId } from './ids.ts'
import { parseCommand } from './parse.ts'
import { renderWatch } from './render-watch.ts'
import { renderResults } from './render.ts'
import type { Header, Result } from './result.ts'
import { planNextRequests, resultsToRender } from './steps.ts'
import { splitWords } from './words.ts'

const CLUSTER_KEY = 'k'
const header: Header = { clusterKey: CLUSTER_KEY, raftId: 1, raftTerm: 4, leaderRaftId: 2, revision: 9 }
const ETCD_3_6 = '3.6.5'

/** Parses an etcdctl line that sends requests to the cluster (kind `ask`). */
function parseEtcdctl(line: string, version = ETCD_3_6): ClusterOperation {
  const command = parseCommand(splitWords(`etcdctl ${line}`), version)
  if ('usage' in command || command.operation.kind !== 'ask') throw new Error(line)
  return command.operation
}

function resultOf(operation: ClusterOperation, overrides: Partial<Result> = {}): Result {
  return {
    endpoint: 'm1:2379',
    call: operation.call,
    timeoutUs: operation.timeout,
    durationUs: 1_000,
    endReason: EndReason.None,
    reply: { kind: 'done' },
    header,
    ...overrides,
  }
}

function outputOf(
  line: string,
  reply: Reply | null,
  overrides: Partial<Result> = {},
  version = ETCD_3_6,
): { lines: readonly string[]; exit: number } {
  const operation = parseEtcdctl(line, version)
  const { out, err, exit } = renderResults(operation, [resultOf(operation, { reply, ...overrides })], { version })
  return { lines: [...out, ...err], exit }
}

const pair = { key: 'k', value: 'é', createRevision: 2, modRevision: 3, version: 2, lease: 0 }
const status = {
  name: 'm1',
  leader: true,
  learner: false,
  raftTerm: 2,
  raftIndex: 10,
  raftAppliedIndex: 10,
  revision: 3,
  dbSize: 20_480,
  dbSizeInUse: 20_480,
  errors: [],
}

describe('keys', () => {
  const foundReply: Reply = { kind: 'range', revision: 9, kvs: [pair], count: 1, more: false }
  const idsJson = `"cluster_id":${hexToDecimal(clusterHexId(CLUSTER_KEY))},"member_id":${hexToDecimal(hexId(1, CLUSTER_KEY))}`

  it.each([
    ['get k', ['k', 'é'], 0],
    ['get k --keys-only', ['k', ''], 0],
    ['get k --print-value-only', ['é'], 0],
    [
      'get k -w json',
      [
        `{"header":{${idsJson},"revision":9,"raft_term":4},"kvs":[{"key":"aw==","create_revision":2,"mod_revision":3,"version":2,"value":"w6k="}],"count":1}`,
      ],
      0,
    ],
    ['get k -w table', ['Error: table not supported as output format'], 4],
    ['get k --count-only', ['Error: --count-only is only for `--write-out=fields`'], 128],
    ['get k --print-value-only -w json', ['Error: print-value-only is only for `--write-out=simple`'], 128],
    [
      'get k --count-only -w fields',
      [
        `"ClusterID" : ${hexToDecimal(clusterHexId(CLUSTER_KEY))}`,
        `"MemberID" : ${hexToDecimal(hexId(1, CLUSTER_KEY))}`,
        '"Revision" : 9',
        '"RaftTerm" : 4',
        '"More" : false',
        '"Count" : 1',
      ],
      0,
    ],
  ])('%s', (line, lines, exit) => {
    expect(outputOf(line, foundReply)).toEqual({ lines, exit })
  })

  it('transactions print each answer after a blank line', () => {
    const reply: Reply = {
      kind: 'txn',
      revision: 9,
      succeeded: true,
      responses: [
        { kind: 'put', revision: 9, prevKv: null },
        foundReply,
        { kind: 'delete', revision: 9, deleted: 1, prevKvs: [] },
      ],
    }
    expect(outputOf('txn then "put k v"', reply).lines).toEqual(['SUCCESS', '', 'OK', '', 'k', 'é', '', '1'])
    expect(JSON.parse(outputOf('txn then "put k v" -w json', reply).lines[0])).toMatchObject({
      succeeded: true,
      responses: [
        { Response: { response_put: {} } },
        { Response: { response_range: { count: 1 } } },
        { Response: { response_delete_range: { deleted: 1 } } },
      ],
    })
  })

  it('store errors and compactions print etcd’s messages', () => {
    expect(
      outputOf(
        'get k --rev=1',
        { kind: 'error', revision: 9, error: 'etcdserver: mvcc: required revision has been compacted' },
        { endReason: EndReason.Refused },
      ),
    ).toEqual({ lines: ['Error: etcdserver: mvcc: required revision has been compacted'], exit: 1 })
    expect(outputOf('compaction 4', { kind: 'compact', revision: 9 }).lines).toEqual(['compacted revision 4'])
  })

  it('leases are printed as sixteen digits', () => {
    expect(outputOf('lease revoke 1f', { kind: 'lease-revoke', revision: 9 }).lines).toEqual([
      'lease 000000000000001f revoked',
    ])
    const renewed: Reply = { kind: 'lease', id: 31, ttl: 10, granted: 10, keys: [] }
    expect(outputOf('lease keep-alive 1f --once', renewed).lines).toEqual([
      'lease 000000000000001f keepalived with TTL(10)',
    ])
    const notFound: Reply = { kind: 'error', revision: 9, error: 'etcdserver: requested lease not found' }
    expect(outputOf('lease keep-alive 1f', notFound, { endReason: EndReason.Refused })).toEqual({
      lines: ['lease 000000000000001f expired or revoked.'],
      exit: 0,
    })
    expect(outputOf('lease keep-alive 1f --once', notFound, { endReason: EndReason.Refused })).toEqual({
      lines: ['Error: etcdserver: requested lease not found'],
      exit: 2,
    })
  })

  it('leases in JSON are clientv3’s own structs', () => {
    const lines = (line: string, reply: Reply) => outputOf(`${line} -w json`, reply).lines
    expect(lines('lease grant 10', { kind: 'lease-grant', revision: 9, id: 31, ttl: 10 })).toEqual([
      `{${idsJson},"revision":9,"raft_term":4,"ID":31,"TTL":10,"Error":""}`,
    ])
    const foundReply: Reply = { kind: 'lease', id: 31, ttl: 3, granted: 10, keys: ['k'] }
    expect(lines('lease timetolive 1f', foundReply)).toEqual([
      `{${idsJson},"revision":9,"raft_term":4,"id":31,"ttl":3,"granted-ttl":10,"keys":null}`,
    ])
    expect(lines('lease timetolive 1f --keys', foundReply)).toEqual([
      `{${idsJson},"revision":9,"raft_term":4,"id":31,"ttl":3,"granted-ttl":10,"keys":["aw=="]}`,
    ])
  })

  it('a watch goes on until the server ends it', () => {
    const events = [
      { type: 'put', kv: pair, prevKv: { ...pair, value: 'e' } },
      { type: 'delete', kv: { ...pair, value: '' }, prevKv: null },
    ] as const
    expect(renderWatch(events, EndReason.None, { format: 'simple' })).toEqual({
      out: ['PUT', 'k', 'é', 'DELETE', 'k', ''],
      err: [],
      exit: null,
    })
    expect(renderWatch(events, EndReason.Compacted, { format: 'simple', prevKv: true })).toEqual({
      out: ['PUT', 'k', 'e', 'k', 'é', 'DELETE', 'k', ''],
      exit: 5,
      err: [
        'watch was canceled (etcdserver: mvcc: required revision has been compacted)',
        'Error: watch is canceled by the server',
      ],
    })
  })

  it('errors that clientv3 does not know keep their code', () => {
    expect(outputOf('put k v', null, { endReason: EndReason.ConnectionLost }).lines).toEqual([
      'Error: rpc error: code = Unavailable desc = error reading from server: EOF',
    ])
    expect(outputOf('put k v', null, { endReason: EndReason.LeaderChanged }).lines).toEqual([
      'Error: etcdserver: leader changed',
    ])
  })
})

describe('members', () => {
  it('15-digit ids are padded with a space, as recorded', () => {
    const raftId = Array.from({ length: 500 }, (_, i) => i + 1).find(i => hexId(i, CLUSTER_KEY).length === 15) ?? 0
    expect(outputOf('member remove m2', { kind: 'done' }, { targetRaftId: raftId }).lines[0]).toBe(
      `Member  ${hexId(raftId, CLUSTER_KEY)} removed from cluster ${clusterHexId(CLUSTER_KEY).padStart(16)}`,
    )
  })

  it('status of 3.6 has the columns of 3.6', () => {
    const operation = parseEtcdctl('endpoint status -w table')
    const reply: Reply = { kind: 'status', status }
    const { out } = renderResults(operation, [resultOf(operation, { endpoint: 'https://master01:2379', reply })], {
      version: ETCD_3_6,
    })
    // Output of a fresh etcd 3.6.5, except for the id and the size in use.
    expect(out.map(line => line.replace(hexId(1, CLUSTER_KEY).padStart(16), '6f9a16d488597713'))).toEqual([
      '+-----------------------+------------------+---------+-----------------+---------+--------+-----------------------+-------+-----------+------------+-----------+------------+--------------------+--------+--------------------------+-------------------+',
      '|       ENDPOINT        |        ID        | VERSION | STORAGE VERSION | DB SIZE | IN USE | PERCENTAGE NOT IN USE | QUOTA | IS LEADER | IS LEARNER | RAFT TERM | RAFT INDEX | RAFT APPLIED INDEX | ERRORS | DOWNGRADE TARGET VERSION | DOWNGRADE ENABLED |',
      '+-----------------------+------------------+---------+-----------------+---------+--------+-----------------------+-------+-----------+------------+-----------+------------+--------------------+--------+--------------------------+-------------------+',
      '| https://master01:2379 | 6f9a16d488597713 |   3.6.5 |           3.6.0 |   20 kB |  20 kB |                    0% |   0 B |      true |      false |         2 |         10 |                 10 |        |                          |             false |',
      '+-----------------------+------------------+---------+-----------------+---------+--------+-----------------------+-------+-----------+------------+-----------+------------+--------------------+--------+--------------------------+-------------------+',
    ])
  })

  it('long errors are wrapped, and alarms name members by the decimal of their id', () => {
    const decimal = hexToDecimal(hexId(3, CLUSTER_KEY))
    const reply: Reply = {
      kind: 'status',
      status: { ...status, errors: ['etcdserver: no leader', 'memberID:3 alarm:NOSPACE'] },
    }
    const { lines } = outputOf('endpoint status -w table', reply, {}, '3.4.23')
    const errors = lines
      .filter(l => l.startsWith('|'))
      .slice(1)
      .map(l => l.slice(1, -1).split('|').at(-1)?.trim())
    expect(errors).toEqual(['etcdserver: no leader,', `memberID:${decimal}`, 'alarm:NOSPACE'])
    expect(new Set(lines.map(l => l.length)).size).toBe(1)
    for (const format of ['simple', 'json', 'fields'])
      expect(outputOf(`endpoint status -w ${format}`, reply).lines.join()).toContain(`memberID:${decimal} alarm`)
    const members = [{ id: 3, name: 'm3', started: true, learner: false }]
    expect(outputOf('alarm list', { kind: 'alarm-list', alarms: ['m3 NOSPACE'] }, { members }).lines).toEqual([
      `memberID:${decimal} alarm:NOSPACE `,
    ])
  })

  it('health prints as JSON and as a table', () => {
    const operation = parseEtcdctl('endpoint health -w json')
    const results = [
      resultOf(operation),
      resultOf(operation, {
        endpoint: 'm2:2379',
        endReason: EndReason.Deadline,
        durationUs: 5_000_000,
        reply: null,
        header: null,
      }),
    ]
    const { out, err, exit } = renderResults(operation, results, { version: ETCD_3_6 })
    expect(JSON.parse(out[0])).toEqual([
      { endpoint: 'm1:2379', health: true, took: '1ms' },
      { endpoint: 'm2:2379', health: false, took: '5s', error: 'context deadline exceeded' },
    ])
    expect([err, exit]).toEqual([['Error: unhealthy cluster'], 1])
    const { out: asTable } = renderResults({ ...operation, outputOptions: { format: 'table' } }, results.slice(0, 1), {
      version: ETCD_3_6,
    })
    expect(asTable).toEqual([
      '+----------+--------+------+-------+',
      '| ENDPOINT | HEALTH | TOOK | ERROR |',
      '+----------+--------+------+-------+',
      '|  m1:2379 |   true |  1ms |       |',
      '+----------+--------+------+-------+',
    ])
  })

  it('the JSON member list is sorted by id', () => {
    const members = [1, 2, 3].map(id => ({ id, name: `m${id}`, started: id < 3, learner: id === 3 }))
    const list = JSON.parse(
      outputOf('member list -w json', { kind: 'member-list', members }).lines[0].replace(/"ID":(\d+)/g, '"ID":"$1"'),
    ) as { members: { ID: string; name?: string }[] }
    expect(list.members.find(m => m.ID === hexToDecimal(hexId(3, CLUSTER_KEY)))).toEqual({
      ID: hexToDecimal(hexId(3, CLUSTER_KEY)),
      peerURLs: ['http://m3:2380'],
      isLearner: true,
    })
    const order = list.members.map(m => BigInt(m.ID))
    expect(order).toEqual(order.toSorted((a, b) => (a < b ? -1 : 1)))
  })
})

describe('request order', () => {
  const defaultEndpoints = ['m1', 'm2', 'm3'].map(member => ({ text: `${member}:2379`, member }))
  const requestsAfter = (operation: ClusterOperation, results: readonly Result[]) =>
    planNextRequests(operation, results, defaultEndpoints).map(s => `${s.call.kind} ${s.endpoint?.text ?? 'any'}`)
  const statusOf = (leader: boolean): Partial<Result> => ({
    call: { kind: 'status' },
    reply: { kind: 'status', status: { ...status, leader } },
  })

  it('status is sequential, health is parallel, and other commands use one endpoint', () => {
    const [statuses, healths, put] = [
      parseEtcdctl('endpoint status'),
      parseEtcdctl('endpoint health'),
      parseEtcdctl('put k v'),
    ]
    expect(requestsAfter(statuses, [])).toEqual(['status m1:2379'])
    expect(
      requestsAfter(statuses, [resultOf(statuses), resultOf(statuses, { endReason: EndReason.Deadline })]),
    ).toEqual(['status m3:2379'])
    expect(
      requestsAfter(
        statuses,
        [1, 2, 3].map(() => resultOf(statuses)),
      ),
    ).toEqual([])
    expect(requestsAfter(healths, [])).toEqual(['health m1:2379', 'health m2:2379', 'health m3:2379'])
    expect(requestsAfter(put, [])).toEqual(['put any'])
    expect(requestsAfter(put, [resultOf(put)])).toEqual([])
    expect(requestsAfter(parseEtcdctl('snapshot save f'), [])).toEqual(['snapshot-save m1:2379'])
  })

  it('--cluster lists the members first', () => {
    const operation = parseEtcdctl('endpoint status --cluster')
    const list = resultOf(operation, {
      call: { kind: 'member-list' },
      reply: {
        kind: 'member-list',
        members: [
          { id: 2, name: 'm2', started: true, learner: false },
          { id: 3, name: 'm3', started: false, learner: false },
        ],
      },
    })
    expect(requestsAfter(operation, [])).toEqual(['member-list any'])
    expect(requestsAfter(operation, [list])).toEqual(['status http://m2:2379'])
    expect(requestsAfter(operation, [list, resultOf(operation)])).toEqual([])
    expect(resultsToRender(operation, [list, resultOf(operation)])).toEqual([resultOf(operation)])
    const failedList = { ...list, endReason: EndReason.Deadline, durationUs: 5_000_000, reply: null, header: null }
    expect(requestsAfter(operation, [failedList])).toEqual([])
    expect(renderResults(operation, resultsToRender(operation, [failedList]), { version: ETCD_3_6 })).toEqual({
      out: [],
      err: ['Error: failed to fetch endpoints from etcd cluster member list: context deadline exceeded'],
      exit: 1,
    })
  })

  it('move-leader finds the leader first', () => {
    const operation = parseEtcdctl('move-leader m3')
    const [follower, leader] = [resultOf(operation, statusOf(false)), resultOf(operation, statusOf(true))]
    expect(requestsAfter(operation, [])).toEqual(['status m1:2379'])
    expect(requestsAfter(operation, [follower])).toEqual(['status m2:2379'])
    expect(requestsAfter(operation, [follower, leader])).toEqual(['move-leader m2:2379'])
    expect(requestsAfter(operation, [follower, follower, follower])).toEqual([])
    expect(renderResults(operation, [follower], { version: ETCD_3_6 })).toEqual({
      out: [],
      err: ['Error: no leader endpoint given at [m1:2379]'],
      exit: 128,
    })
    expect(renderResults(operation, [], { version: ETCD_3_6 }).exit).toBe(128)
    const transfer = resultOf(operation, { targetRaftId: 3 })
    expect(requestsAfter(operation, [follower, leader, transfer])).toEqual([])
    expect(renderResults(operation, [follower, leader, transfer], { version: ETCD_3_6 }).out).toEqual([
      `Leadership transferred from ${hexId(1, CLUSTER_KEY)} to ${hexId(3, CLUSTER_KEY)}`,
    ])
  })
})
