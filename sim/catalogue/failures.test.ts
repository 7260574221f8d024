/**
 * Checks the etcd failure scenarios: leaders, client responses, stored values and the order of events. `run.cues` has
 * the time of each caption (µs), `run.end` is the final state, and each of `run.requests` is [client, request,
 * outcome]. `valuesOf` reads a key (x by default) on each member. In an event filter, `life: 2` matches a member's
 * second start.
 */
import { describe, expect, it } from 'vitest'
import { firstEvent, areInOrder, leadersOf, playScenario, valuesOf } from '../../tests/support/played.ts'

const OK = 'ok'
const DEADLINE_EXCEEDED = 'unknown: context deadline exceeded'
const toSeconds = (micros: number) => micros / 1_000_000

describe('bootstrap', () => {
  const run = playScenario('bootstrap')

  it('fails with one member of three, and succeeds after a wipe once a second member starts', () => {
    expect(run.requests).toEqual([
      ['c1', 'x=1', DEADLINE_EXCEEDED],
      ['c1', 'x=1', OK],
    ])
    expect(leadersOf(run.stateAt(run.cues[2]))).toEqual([])
    expect(
      run.events.filter(
        e => e.event === 'role-changed' && e.member === 'm1' && e.to === 'candidate' && e.at < run.cues[2],
      ).length,
    ).toBeGreaterThanOrEqual(3)
    expect(
      areInOrder(
        firstEvent(run, 'request-ended', { why: 'deadline' }),
        firstEvent(run, 'data-changed', { member: 'm1', how: 'wiped' }),
        firstEvent(run, 'started', { member: 'm2' }),
        firstEvent(run, 'role-changed', { to: 'leader' }),
        firstEvent(run, 'request-ended', { outcome: 'ok' }),
        firstEvent(run, 'started', { member: 'm3' }),
      ),
    ).toBe(true)
    expect(valuesOf(run.end)).toEqual({ m1: '1', m2: '1', m3: '1' })
  })

  it('has no quorum until the member with the wrong cluster token is wiped', () => {
    const wrongToken = playScenario('wrong-token')
    expect(wrongToken.requests).toEqual([
      ['c1', 'x=1', DEADLINE_EXCEEDED],
      ['c1', 'x=2', OK],
    ])
    expect(firstEvent(wrongToken, 'message-lost', { why: 'other-cluster' }).at).toBeLessThan(wrongToken.cues[1])
    expect(
      areInOrder(
        firstEvent(wrongToken, 'data-changed', { member: 'm3', how: 'wiped' }),
        firstEvent(wrongToken, 'data-changed', { member: 'm3', how: 'joined' }),
        firstEvent(wrongToken, 'role-changed', { to: 'leader' }),
      ),
    ).toBe(true)
    expect(valuesOf(wrongToken.end)).toEqual({ m1: '2', m2: null, m3: '2' })
  })
})

describe('member failure', () => {
  it('losing a follower causes no election and no failed request', () => {
    const run = playScenario('follower-lost')
    expect(run.requests).toEqual([['c1', 'x=7', OK]])
    expect(
      run.events.filter(e => e.event === 'role-changed' && e.at > firstEvent(run, 'stopped').at && e.to !== 'follower'),
    ).toEqual([])
    expect(valuesOf(run.end)).toEqual({ m1: '7', m2: '7', m3: '7' })
  })

  it('after losing the leader, a queued write succeeds and a forwarded write times out after 7 s', () => {
    const run = playScenario('leader-lost')
    expect(run.requests).toEqual([
      ['c1', 'x=1', OK],
      ['c2', 'y=1', 'unknown: etcdserver: request timed out'],
      ['c1', 'x=2', OK],
    ])
    const [, forwarded, queued] = run.end.requests
    expect(toSeconds(forwarded.answeredAt - forwarded.sentAt)).toBeCloseTo(7, 2)
    expect(run.captions.at(-1)).toContain('7\u00A0s')
    const crash = firstEvent(run, 'stopped', { member: 'm1' })
    expect(forwarded.sentAt).toBeGreaterThan(crash.at)
    expect(
      areInOrder(
        crash,
        firstEvent(run, 'role-changed', { member: 'm2', to: 'candidate' }),
        firstEvent(run, 'request-blocked'),
        firstEvent(run, 'role-changed', { member: 'm2', to: 'leader' }),
      ),
    ).toBe(true)
    expect(queued.answeredAt).toBeGreaterThan(firstEvent(run, 'role-changed', { member: 'm2', to: 'leader' }).at)
    expect([leadersOf(run.end), valuesOf(run.end), valuesOf(run.end, 'y')]).toEqual([
      ['m2'],
      { m1: '2', m2: '2', m3: '2' },
      { m1: null, m2: null, m3: null },
    ])
  })

  it('a new leader resets the TTL of a lease', () => {
    const run = playScenario('lease-extended')
    const [granted, lost, extended, expired] = [
      firstEvent(run, 'request-ended'),
      firstEvent(run, 'stopped', { member: 'm1' }),
      firstEvent(run, 'leases-extended'),
      firstEvent(run, 'lease-expired'),
    ]
    expect(areInOrder(granted, lost, extended, expired)).toBe(true)
    expect(Math.round(toSeconds(lost.at - granted.at))).toBe(6)
    // Measured on real etcd: 18.4 s after the grant, 11.1 s after the new leader.
    expect(toSeconds(expired.at - granted.at)).toBeGreaterThan(17.5)
    expect(toSeconds(expired.at - extended.at)).toBeCloseTo(11.2, 0)
    expect(valuesOf(run.end, 'verrou')).toMatchObject({ m2: null, m3: null })
  })
})

describe('the three uncommitted-write scenarios', () => {
  const lost = playScenario('uncommitted-lost')
  const kept = playScenario('uncommitted-kept')
  const unacknowledged = playScenario('uncommitted-mute')

  it('have identical traces up to the second cue', () => {
    const secondCueAt = lost.cues[1]
    const openingEvents = (run: typeof lost) => run.events.filter(e => e.at <= secondCueAt)
    expect(openingEvents(kept)).toEqual(openingEvents(lost))
    expect(openingEvents(unacknowledged)).toEqual(openingEvents(lost))
    const { members } = lost.stateAt(secondCueAt)
    expect(members.map(m => m.node?.log.committed)).toEqual([1, 1, 1])
  })

  it('end with the write lost, acknowledged, or committed without acknowledgement', () => {
    expect(lost.requests).toEqual([
      ['c1', 'x=7', 'unknown: error reading from server: EOF'],
      ['c2', 'x=9', OK],
    ])
    expect(valuesOf(lost.end)).toEqual({ m1: '9', m2: '9', m3: '9' })
    expect(firstEvent(lost, 'conflict-removed', { member: 'm1', index: 2 }).at).toBeGreaterThan(
      firstEvent(lost, 'started', { member: 'm1', life: 2 }).at,
    )

    expect(kept.requests).toEqual([['c1', 'x=7', OK]])
    expect(valuesOf(kept.end)).toEqual({ m1: '7', m2: '7', m3: '7' })
    expect(kept.events.filter(e => e.event === 'role-changed' && e.at > kept.cues[0])).toEqual([])

    expect(unacknowledged.requests).toEqual([
      ['c1', 'x=7', 'unknown: error reading from server: EOF'],
      ['c2', 'x ?', OK],
    ])
    expect(valuesOf(unacknowledged.end)).toEqual({ m1: '7', m2: '7', m3: null })
    expect(leadersOf(unacknowledged.end)).toEqual(['m1'])
  })
})

describe('quorum loss', () => {
  it('blocks writes, linearizable reads and elections, but not serializable reads', () => {
    const run = playScenario('majority-lost')
    const [write, linearizableRead, serializableRead] = run.end.requests.slice(1)
    const restarted = firstEvent(run, 'started', { member: 'm1', life: 2 })
    expect(serializableRead.answeredAt - serializableRead.sentAt).toBeLessThan(2_000)
    expect(serializableRead.answeredAt).toBeLessThan(restarted.at)
    for (const request of [write, linearizableRead])
      expect(request.answeredAt).toBeGreaterThan(
        firstEvent(run, 'role-changed', { member: 'm3', to: 'leader', term: 4 }).at,
      )
    expect(
      areInOrder(
        firstEvent(run, 'role-changed', { why: 'quorum-silent' }),
        firstEvent(run, 'role-changed', { member: 'm3', to: 'candidate', term: 3 }),
        restarted,
      ),
    ).toBe(true)
    expect(run.requests.map(([, , outcome]) => outcome)).toEqual([OK, OK, OK, OK])
    expect(valuesOf(run.end)).toEqual({ m1: '2', m2: '1', m3: '2' })
  })

  it('lets two leaders briefly coexist across a partition, but only one commits', () => {
    const run = playScenario('two-sites-cut')
    const [elected, steppedDown] = [
      firstEvent(run, 'role-changed', { to: 'leader', term: 2 }),
      firstEvent(run, 'role-changed', { member: 'm3', why: 'quorum-silent' }),
    ]
    expect(areInOrder(elected, steppedDown)).toBe(true)
    expect(leadersOf(run.stateAt(elected.at + 1))).toHaveLength(2)
    expect(run.requests.filter(([, , outcome]) => outcome === OK)).toEqual([['c1', 'x=9', OK]])
    expect(valuesOf(run.end)).toEqual({ m1: '9', m2: '9', m3: '9' })
  })

  it('commits nothing during a 2/2 partition', () => {
    const run = playScenario('two-two-cut')
    expect(run.requests).toEqual([
      ['c1', 'x=7', DEADLINE_EXCEEDED],
      ['c2', 'x=9', DEADLINE_EXCEEDED],
    ])
    const healed = firstEvent(run, 'sites-healed')
    expect(run.events.filter(e => e.event === 'role-changed' && e.to === 'leader').map(e => e.at > healed.at)).toEqual([
      false,
      true,
    ])
    expect(Object.values(valuesOf(run.end))).toEqual([null, null, null, null])
  })

  it('causes split brain if a new cluster is forced, which then evicts the original members', () => {
    const run = playScenario('split-brain')
    expect(run.requests).toEqual([
      ['c1', 'x=9', OK],
      ['c2', 'x=7', OK],
      ['c1', 'x=10', OK],
    ])
    const splitState = run.stateAt(run.cues[3])
    expect(leadersOf(splitState)).toEqual(['m1', 'm3'])
    expect(valuesOf(splitState)).toEqual({ m1: '10', m2: '10', m3: '7' })
    expect(run.captions[3]).toMatch(/x = 7 .* x = 10/)
    expect(
      areInOrder(
        firstEvent(run, 'data-changed', { how: 'forced' }),
        firstEvent(run, 'sites-healed'),
        firstEvent(run, 'gone', { member: 'm1' }),
        firstEvent(run, 'gone', { member: 'm2' }),
      ),
    ).toBe(true)
    expect(run.end.members.map(m => m.node !== null)).toEqual([false, false, true])
    expect(valuesOf(run.end).m3).toBe('7')
  })
})

describe('partial failures', () => {
  it('a one-way cut makes the leader step down before any member campaigns', () => {
    const run = playScenario('asymmetric-cut')
    expect(
      areInOrder(
        firstEvent(run, 'sites-cut'),
        firstEvent(run, 'role-changed', { member: 'm3', why: 'quorum-silent' }),
        firstEvent(run, 'role-changed', { to: 'candidate', term: 2 }),
        firstEvent(run, 'sites-healed'),
      ),
    ).toBe(true)
    expect(run.events.filter(e => e.event === 'sites-cut')).toHaveLength(1)
    expect([run.requests, valuesOf(run.end)]).toEqual([[['c2', 'x=7', OK]], { m1: '7', m2: '7', m3: '7' }])
  })

  it('a flapping link deposes the leader at each reconnection', () => {
    const run = playScenario('flapping-link')
    const stepDowns = run.events.filter(
      e => e.event === 'role-changed' && e.from === 'leader' && e.why === 'higher-term',
    )
    expect(stepDowns).toHaveLength(2)
    expect(
      stepDowns.every(e => run.events.some(h => h.event === 'sites-healed' && h.at < e.at && e.at - h.at < 200_000)),
    ).toBe(true)
    expect(run.requests).toEqual([['c1', 'x=1', OK]])
  })

  it('a leader with a slow disk is replaced while it is still running', () => {
    const run = playScenario('slow-disk')
    expect(run.events.filter(e => e.event === 'stopped')).toEqual([])
    expect(
      areInOrder(
        firstEvent(run, 'disk-set'),
        firstEvent(run, 'role-changed', { to: 'leader', term: 2 }),
        firstEvent(run, 'role-changed', { member: 'm1', why: 'higher-term' }),
      ),
    ).toBe(true)
    expect([leadersOf(run.end), run.requests, valuesOf(run.end)]).toEqual([
      ['m3'],
      [['c2', 'x=1', OK]],
      { m1: '1', m2: '1', m3: '1' },
    ])
  })
})
