/** Plays the same partition on etcd and on a store without quorum, and checks both at each captioned pause (cue). */
import { describe, expect, it } from 'vitest'
import type { EtcdView } from '../worlds/etcd/view/view.ts'
import { cueInstant, frameAt, openRun, playStory } from '../run/run.ts'
import { eventsOf } from '../formats/trace-file.ts'
import { loadWorld } from '../run/worlds.ts'
import { frozenScenario } from '../../tests/support/scenarios.ts'

const splitBrainWithoutQuorum = frozenScenario('split-brain-no-quorum')
const oneMajority = frozenScenario('one-majority')

const etcdRun = openRun(await loadWorld('etcd'), oneMajority)
const noQuorumRun = openRun(await loadWorld('noquorum'), splitBrainWithoutQuorum)
const [etcdEndTime, noQuorumEndTime] = [etcdRun, noQuorumRun].map(playStory)

/** For each cue: the value of x on each member, the leaders, and the request outcomes. */
const summarizeCues = (run: typeof etcdRun) =>
  run.cues.map((_, cue) => {
    const { members, clients } = frameAt<EtcdView>(run, cueInstant(run, cue)).view
    return [
      members.map(m => Object.fromEntries(m.store).x ?? '–').join(' '),
      members
        .filter(m => m.role === 'leader')
        .map(m => m.name)
        .join(' '),
      clients.flatMap(c => c.requests.map(r => `${r.label} ${r.lost ? 'lost' : r.outcome}`)).join(', '),
    ]
  })

describe('the same partition on both systems', () => {
  it('has identical action and cue times', () => {
    expect(etcdRun.actions).toEqual(noQuorumRun.actions)
    expect(etcdRun.cues.map(c => c.at)).toEqual(noQuorumRun.cues.map(c => c.at))
    expect(etcdEndTime).toBe(noQuorumEndTime)
  })

  it('etcd acknowledges one write and keeps it', () => {
    expect(summarizeCues(etcdRun)).toEqual([
      ['– – –', 'm1', ''],
      ['– – –', 'm1', ''],
      ['– – –', 'm1', 'x=9 waiting, x=7 waiting'],
      ['9 9 –', 'm1', 'x=9 ok, x=7 unknown'],
      ['9 9 9', 'm1', 'x=9 ok, x=7 unknown'],
    ])
  })

  it('the store without quorum acknowledges both writes and discards one', () => {
    expect(summarizeCues(noQuorumRun)).toEqual([
      ['– – –', 'm1', ''],
      ['– – –', 'm1 m3', ''],
      ['– – –', 'm1 m3', 'x=9 waiting, x=7 waiting'],
      ['9 9 7', 'm1 m3', 'x=9 ok, x=7 ok'],
      ['7 7 7', 'm3', 'x=9 lost, x=7 ok'],
    ])
  })

  it('the store without quorum traces the stages of split brain in order', () => {
    const splitBrainEvents = ['sites-cut', 'primary-became', 'sites-healed', 'primary-gone', 'discarded']
    expect(
      eventsOf(noQuorumRun, noQuorumEndTime)
        .map(e => e.event)
        .filter(name => splitBrainEvents.includes(name as string)),
    ).toEqual([
      'primary-became',
      'sites-cut',
      'sites-cut',
      'primary-became',
      'sites-healed',
      'sites-healed',
      'primary-gone',
      'discarded',
    ])
  })
})
