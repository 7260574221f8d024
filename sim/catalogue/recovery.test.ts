/**
 * Checks the outcomes of the recovery scenarios, and compares their console output with a recording of etcd 3.4.23.
 * `run.cues` has the time of each caption, `run.end` is the final state, and each of `run.requests` is [client,
 * request, outcome]. In an event filter, `life: 2` matches a member's second start.
 */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  firstEvent,
  areInOrder,
  leadersOf,
  playScenario,
  valuesOf,
  type PlayedScenario,
} from '../../tests/support/played.ts'

const OK = 'ok'
const DEADLINE_EXCEEDED = 'unknown: context deadline exceeded'
/** Events identify a client by its position in the scenario's `clients`. */
const [API_SERVER, CONTROLLER] = [1, 2]

/** Replaces cluster-specific ids, names and addresses with placeholders. */
const normalizeOutput = (lines: readonly string[]) =>
  lines
    .filter(line => line !== '')
    .map(line =>
      line
        .replace(/127\.0\.0\.1:\d+|\b[mnr]\d:\d+/g, 'HOST')
        .replace(/\b[mnr]\d\b/g, 'NAME')
        .replace(/ ?\b[0-9a-f]{15,16}\b/g, ' ID')
        .replace(/took = \S+/, 'took')
        // The member list in ETCD_INITIAL_CLUSTER depends on the cluster.
        .replace(/"NAME=.*"/, '"NAME=…"'),
    )

const recordedCommands = readFileSync(new URL('../worlds/etcd/operator/recorded-console.txt', import.meta.url), 'utf8')
  .split(/^(?=\$ )/m)
  .slice(1)
  .map(text => {
    const lines = text.trimEnd().split('\n')
    return {
      command: lines[0],
      output: normalizeOutput(lines.slice(1, -1)),
      exit: Number(/\d+/.exec(lines.at(-1) ?? '')?.[0]),
    }
  })

/** Recorded outputs of the commands that contain `text` and have this exit code. */
const recordedOutputsOf = (text: string, exit: number) =>
  recordedCommands.filter(r => r.command.includes(text) && r.exit === exit).map(r => r.output)

const commandsOf = ({ end }: PlayedScenario) =>
  end.commands.map(c => ({ line: c.line, output: normalizeOutput([...c.out, ...c.err]), exit: c.exit, at: c.at }))
const findCommand = (run: PlayedScenario, text: string, nth = 0) =>
  commandsOf(run).filter(c => c.line.includes(text))[nth]

describe('recovery: the runbook', () => {
  const run = playScenario('recovery')

  it('has no leader before the restore and commits every write after it', () => {
    expect(run.requests.filter(([client]) => client === 'api')).toEqual([
      ['api', 'x=1', OK],
      ['api', 'y=4', OK],
    ])
    expect(run.requests.filter(([client, label]) => client === 'ops' && label.startsWith('y'))).toEqual([
      ['ops', 'y=2', OK],
      ['ops', 'y=3', OK],
    ])
    expect(leadersOf(run.stateAt(run.cues[0]))).toEqual([])
    expect(leadersOf(run.stateAt(run.cues[3]))).toEqual(['m4'])
    expect(valuesOf(run.end, 'y')).toEqual({ m1: '4', m2: null, m3: '4', m4: '4' })
    // Data from the backup survives.
    expect(valuesOf(run.end)).toEqual({ m1: '1', m2: '1', m3: '1', m4: '1' })
    expect(leadersOf(run.end)).toEqual(['m4'])
  })

  it('blocks writes between adding the second member and starting it', () => {
    const [added, steppedDown, started] = [
      firstEvent(run, 'members-changed', { who: 'm3' }),
      firstEvent(run, 'role-changed', { member: 'm4', why: 'quorum-silent' }),
      firstEvent(run, 'started', { member: 'm3', life: 2 }),
    ]
    expect(areInOrder(added, steppedDown, started)).toBe(true)
    const blockedWrite = run.end.requests.find(r => r.call.kind === 'put' && r.call.value === '3')
    expect(blockedWrite?.sentAt).toBeGreaterThan(added.at)
    expect(blockedWrite?.answeredAt).toBeGreaterThan(started.at)
  })

  it('bumps the revision by one billion', () => {
    const revisions = [run.stateAt(run.cues[1]).members[2].store.revision, run.end.members[3].store.revision]
    expect(revisions[1] - revisions[0]).toBeGreaterThan(1_000_000_000)
  })

  it('keeps the API server stopped from before the restore until all members have joined', () => {
    const [stopped, restored, joined, started] = [
      firstEvent(run, 'client-stopped'),
      firstEvent(run, 'data-changed', { how: 'restored' }),
      firstEvent(run, 'members-changed', { member: 'm1', who: 'm1' }),
      firstEvent(run, 'client-started'),
    ]
    expect(areInOrder(stopped, restored, joined, started)).toBe(true)
    expect(
      run.events.filter(e => e.client === API_SERVER && e.no > stopped.no && e.no < started.no).map(e => e.event),
    ).not.toContain('request-sent')
  })

  it('cancels the controller’s watch as compacted, and resumes it after a restart', () => {
    const [cancelled, stopped, watched] = [
      firstEvent(run, 'watch-cancelled', { client: CONTROLLER, why: 'compacted' }),
      firstEvent(run, 'client-stopped', { client: CONTROLLER }),
      firstEvent(run, 'watched', { client: CONTROLLER }),
    ]
    expect(areInOrder(firstEvent(run, 'client-started', { client: API_SERVER }), cancelled, stopped, watched)).toBe(
      true,
    )
    expect(watched.revision).toBe(1_000_000_005)
  })

  it('prints the recorded output, or etcd 3.6’s for commands that were not recorded', () => {
    expect(findCommand(run, 'endpoint status').output.join()).toContain('etcdserver: no leader')
    expect(findCommand(run, 'snapshot save').output).toEqual(['Snapshot saved at f.db', 'Server version 3.6.0'])
    for (const nth of [0, 1])
      expect(recordedOutputsOf('member add', 0).map(String)).toContain(
        String(findCommand(run, 'member add', nth).output),
      )
    expect(commandsOf(run).every(c => c.exit === 0)).toBe(true)
  })
})

describe('recovery-openshift: a single-member cluster from the survivor’s disk', () => {
  const run = playScenario('recovery-openshift')

  it('stops the other members and the local API server before forcing a new cluster', () => {
    const forced = firstEvent(run, 'data-changed', { member: 'm3', how: 'forced' })
    const precedingEvents = [
      firstEvent(run, 'stopped', { member: 'm1' }),
      firstEvent(run, 'stopped', { member: 'm2' }),
      firstEvent(run, 'sites-cut'),
      // Client 2 is the API server.
      firstEvent(run, 'client-stopped', { client: 2 }),
    ]
    for (const event of precedingEvents) expect(event.no).toBeLessThan(forced.no)
    expect(leadersOf(run.stateAt(run.cues[2]))).toEqual(['m3'])
    expect(run.stateAt(run.cues[2]).members[2].membership.members).toHaveLength(1)
  })

  it('loses acknowledged writes that the survivor had not received', () => {
    expect(run.requests.slice(0, 3)).toEqual([
      ['api', 'x=1', OK],
      ['c1', 'x=2', OK],
      ['c1', 'x=3', OK],
    ])
    expect(findCommand(run, 'get x').output).toEqual(['x', '2'])
  })

  it('adds the other members one at a time, and they catch up', () => {
    expect(commandsOf(run).every(c => c.exit === 0)).toBe(true)
    expect(
      areInOrder(
        firstEvent(run, 'data-changed', { member: 'm1', how: 'joined' }),
        firstEvent(run, 'data-changed', { member: 'm2', how: 'joined' }),
      ),
    ).toBe(true)
    expect(valuesOf(run.end)).toEqual({ m1: '4', m2: '4', m3: '4' })
  })
})

describe('recovery-kubeadm: one snapshot, restored everywhere', () => {
  const run = playScenario('recovery-kubeadm')

  it('stops the API server and etcd, then starts etcd, the API server and the controller in order', () => {
    expect(
      areInOrder(
        firstEvent(run, 'backup-saved'),
        firstEvent(run, 'client-stopped', { client: API_SERVER }),
        firstEvent(run, 'stopped', { member: 'm3' }),
        ...['m1', 'm2', 'm3'].map(member => firstEvent(run, 'data-changed', { member, how: 'restored' })),
        ...['m1', 'm2', 'm3'].map(member => firstEvent(run, 'started', { member, life: 2 })),
        firstEvent(run, 'client-started', { client: API_SERVER }),
        firstEvent(run, 'watch-cancelled', { client: CONTROLLER, why: 'compacted' }),
        firstEvent(run, 'client-started', { client: CONTROLLER }),
      ),
    ).toBe(true)
  })

  it('starts all three members as one new cluster, without membership changes', () => {
    expect(new Set(run.end.members.map(m => m.data?.cluster)).size).toBe(1)
    expect(run.events.some(e => e.event === 'members-changed')).toBe(false)
    expect(leadersOf(run.stateAt(run.cues[3]))).toHaveLength(1)
    expect(valuesOf(run.end)).toEqual({ m1: '2', m2: '2', m3: '2' })
    expect(run.end.members.map(m => m.store.revision)).toEqual(Array(3).fill(1_000_000_003))
    expect(commandsOf(run).every(c => c.exit === 0)).toBe(true)
  })
})

describe('recovery mistakes', () => {
  it('vm-snapshot: the member panics at the indexes in the caption, and the others keep serving', () => {
    const run = playScenario('vm-snapshot')
    const panic = firstEvent(run, 'panicked', { member: 'm3' })
    // The first entry of the term is empty, so write n has index n + 1.
    expect(run.captions[2].match(/(?<=x\s=\s)\d+/g)?.map(Number)).toEqual([
      Number(panic.commit) - 1,
      Number(panic.lastIndex) - 1,
    ])
    expect(run.requests.map(([, , outcome]) => outcome).every(outcome => outcome === OK)).toBe(true)
    expect(
      areInOrder(
        panic,
        firstEvent(run, 'members-changed', { change: 'remove', who: 'm3' }),
        firstEvent(run, 'data-changed', { how: 'wiped' }),
        firstEvent(run, 'members-changed', { change: 'add', who: 'm3' }),
      ),
    ).toBe(true)
    expect(valuesOf(run.end)).toEqual({ m1: '5', m2: '5', m3: '5' })
    expect(run.end.members[2].data?.raftId).not.toBe(3)
  })

  it('snapshots-mixed: acknowledged writes are lost, the revision decreases and the newest member is stuck', () => {
    const run = playScenario('snapshots-mixed')
    expect(run.requests.map(([, , outcome]) => outcome === OK)).toEqual([
      ...run.requests.slice(1).map(() => true),
      false,
    ])
    expect(run.stateAt(run.cues[0]).members.map(m => m.store.revision)).toEqual([8, 8, 8])
    const [, ...lastIndexesInCaption] =
      /m1 s’arrête à l’entrée (\d), m2 à la (\d), m3 à la (\d)/.exec(run.captions[1]) ?? []
    expect(
      ['m1', 'm2', 'm3'].map(member => firstEvent(run, 'data-changed', { member, how: 'rolled-back' }).index),
    ).toEqual(lastIndexesInCaption.map(Number))
    const stateAfterElection = run.stateAt(run.cues[2])
    expect([leadersOf(stateAfterElection), stateAfterElection.members[1].store.revision]).toEqual([['m2'], 6])
    // The new leader's log has x = 1 to 4, then 20. The writes of 5 to 7 are lost.
    expect(
      stateAfterElection.members[1].node?.log.entries.map(e => (e.data as { request: number } | null)?.request ?? null),
    ).toEqual([null, 0, 1, 2, 3, null, 7])
    expect(valuesOf(run.end)).toEqual({ m1: '30', m2: '30', m3: '6' })
    expect(run.end.requests.slice(-2).map(r => (r.reply?.kind === 'range' ? r.reply.kvs[0].value : null))).toEqual([
      '30',
      null,
    ])
    expect(run.events.filter(e => e.event === 'append-refused' && e.member === 'm3').length).toBeGreaterThan(5)
    expect(run.events.some(e => e.event === 'panicked')).toBe(false)
  })

  it('add-first: member add fails as recorded, and succeeds after member remove', () => {
    const run = playScenario('add-first')
    expect(recordedOutputsOf('member add', 1).map(String)).toContain(String(findCommand(run, 'member add', 0).output))
    expect(recordedOutputsOf('member remove', 0).map(String)).toContain(
      String(findCommand(run, 'member remove').output),
    )
    expect(recordedOutputsOf('member add', 0).map(String)).toContain(String(findCommand(run, 'member add', 1).output))
    expect(commandsOf(run).map(c => c.exit)).toEqual([1, 0, 0, 0])
    expect(run.end.members[0].membership.members.map(m => run.end.members[m.machineId - 1].name).sort()).toEqual([
      'm1',
      'm2',
      'm4',
    ])
  })

  it('forced-early: the running members exit as removed, and their last commit is lost', () => {
    const run = playScenario('forced-early')
    expect(run.requests.filter(([client]) => client === 'c1')).toEqual([
      ['c1', 'x=1', OK],
      ['c1', 'x=2', OK],
    ])
    expect(run.events.filter(e => e.event === 'gone').map(e => e.member)).toEqual(['m1', 'm2'])
    expect(findCommand(run, 'get x').output).toEqual(['x', '1'])
  })

  it('forced-loss: the last acknowledged write is lost', () => {
    const run = playScenario('forced-loss')
    expect(run.requests.slice(0, 2)).toEqual([
      ['c1', 'x=1', OK],
      ['c1', 'x=2', OK],
    ])
    expect(firstEvent(run, 'stopped', { member: 'm1' }).at).toBeGreaterThan(run.end.requests[1].answeredAt)
    expect(findCommand(run, 'get x').output).toEqual(['x', '1'])
  })

  it('revision-back: the watcher misses the revisions it believes it has seen', () => {
    const run = playScenario('revision-back')
    const watchedRevisions = run.events.filter(e => e.event === 'watched').map(e => e.revision)
    expect(watchedRevisions).toEqual([3, 4, 5, 6])
    const restoredStore = run.end.members[3].store
    expect([restoredStore.revision, restoredStore.newest.get('x')?.value]).toEqual([6, '50'])
    const restored = firstEvent(run, 'data-changed', { how: 'restored' })
    // x = 20 and x = 30 were written, but the watcher was not notified.
    expect(
      run.requests.filter(([, label]) => ['x=20', 'x=30'].includes(label)).map(([, , outcome]) => outcome),
    ).toEqual([OK, OK])
    expect(run.events.filter(e => e.event === 'watched' && e.at > restored.at).map(e => e.revision)).toEqual([6])
    expect(run.events.some(e => e.event === 'watch-cancelled')).toBe(false)
  })

  it('revision-bumped: the watch is cancelled as compacted, then restarted', () => {
    const run = playScenario('revision-bumped')
    expect(
      areInOrder(
        firstEvent(run, 'data-changed', { how: 'restored' }),
        firstEvent(run, 'watch-cancelled', { why: 'compacted' }),
        firstEvent(run, 'watched', { revision: 1_000_000_003 }),
      ),
    ).toBe(true)
    expect(run.requests.some(([, , outcome]) => outcome === DEADLINE_EXCEEDED)).toBe(false)
  })
})
