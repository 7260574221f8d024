/** Checks which failures the three-zone scenarios survive, and the latency that the third zone adds. */
import { describe, expect, it } from 'vitest'
import { firstEvent, leadersOf, playScenario, valuesOf, type PlayedScenario } from '../../tests/support/played.ts'

const OK = 'ok'
const latenciesMsOf = (run: PlayedScenario) =>
  run.requests.map(
    (_, request) =>
      (firstEvent(run, 'request-ended', { request }).at - firstEvent(run, 'request-sent', { request }).at) / 1_000,
  )

describe('one member per zone', () => {
  const run = playScenario('three-zones')

  it('acknowledges every write without operator action as A, B and C fail in turn', () => {
    expect(run.requests).toEqual([
      ['c1', 'x=1', OK],
      ['c2', 'x=2', OK],
      ['c1', 'x=3', OK],
      ['c1', 'x=4', OK],
    ])
    // `run.cues` has the time of each caption: before any failure, then without A, B and C.
    expect(run.cues.map(at => leadersOf(run.stateAt(at)))).toEqual([['m1'], ['m2'], ['m1'], ['m1']])
    expect(valuesOf(run.end)).toMatchObject({ m1: '4', m2: '4' })
    expect(run.events.filter(e => ['data-changed', 'conf-changed'].includes(e.event) && e.at > run.cues[0])).toEqual([])
  })

  it('adds the third zone’s 20 ms round trip only while A or B is down', () => {
    const [allZonesUp, withoutA, withoutB, withoutC] = latenciesMsOf(run)
    for (const latency of [allZonesUp, withoutC]) expect(latency).toBeLessThan(15)
    for (const latency of [withoutA, withoutB]) expect(latency).toBeGreaterThan(20)
    for (const latency of [withoutA, withoutB]) expect(latency).toBeLessThan(35)
  })

  it('needs no election after losing the follower in C', () => {
    const stopped = firstEvent(run, 'stopped', { member: 'm3' })
    expect(run.events.filter(e => e.event === 'role-changed' && e.to === 'leader' && e.at > stopped.at)).toEqual([])
  })
})

describe('two members in A, two in B and one in C', () => {
  const run = playScenario('two-two-one')

  it('survives losing A, or C and one machine, but not two zones', () => {
    expect(run.requests).toEqual([
      ['c2', 'x=7', OK],
      ['c2', 'x=8', OK],
      ['c2', 'x=9', 'unknown: context deadline exceeded'],
    ])
    expect(valuesOf(run.end)).toMatchObject({ m3: '8', m4: '8' })
    expect(leadersOf(run.end)).toEqual([])
  })
})
