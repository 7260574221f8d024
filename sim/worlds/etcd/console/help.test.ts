import { describe, expect, it } from 'vitest'
import { runConsoleLine } from '../../../commands/console.ts'
import { siteNameOf } from '../../../kernel/network.ts'
import { SECOND } from '../../../kernel/time.ts'
import { runUntil } from '../../../kernel/world.ts'
import { findSharedMutation } from '../../../../tests/support/sim/check/keyframes.ts'
import { stating } from '../../../../tests/support/stating.ts'
import { act, advanceBy, memberOf, open, type EtcdEngine } from '../../../../tests/support/sim/etcd/helpers.ts'
import type { EtcdAction } from '../actions.ts'
import type { EtcdDescription } from '../description.ts'
import { invariants } from '../verification/invariants.ts'
import { etcd } from '../world.ts'

interface Bench {
  readonly membersPerSite?: readonly number[]
  readonly hasSpares?: boolean
  readonly version?: string
  readonly seed?: number
}

const MAX_ROUNDS = 8
const lose = (site: string): EtcdAction => ({ type: 'lose-site', site })

/** Like the lab's: each site has a client of its name, which writes every second. The key `kept` has been written. */
function startBench({ membersPerSite = [2, 1], hasSpares = false, version = '3.6.11', seed = 1 }: Bench = {}) {
  const sites = ['A', 'B', 'C'].slice(0, membersPerSite.length)
  const voters = sites
    .flatMap((site, i) => Array.from({ length: membersPerSite[i] }, () => site))
    .map((site, i) => ({ name: `m${i + 1}`, site }))
  const spares = hasSpares ? sites.map((site, i) => ({ name: `m${voters.length + i + 1}`, site, spare: true })) : []
  const description: EtcdDescription = {
    sites: sites.map(name => ({ name })),
    links: [],
    members: [...voters, ...spares],
    clients: sites.map(site => ({
      name: `on ${site}`,
      site,
      endpoints: voters.toSorted((a, b) => Number(b.site === site) - Number(a.site === site)).map(m => m.name),
      every: SECOND,
    })),
    settings: { version },
  }
  const engine = open(description, seed)
  advanceBy(engine, 4 * SECOND)
  expect(type(engine, 'etcdctl put kept yes').exit).toBe(0)
  advanceBy(engine, SECOND)
  return engine
}

const type = (engine: EtcdEngine, line: string, site = 'B') => runConsoleLine(engine, `on ${site}`, line)
const helpOf = (engine: EtcdEngine, site = 'B') => type(engine, 'help', site).out
const commandsOf = (lines: readonly string[]) => lines.filter(line => !line.startsWith('#') && line !== 'help')

function breakDown(engine: EtcdEngine, actions: readonly EtcdAction[]): EtcdEngine {
  for (const action of actions) act(engine, action)
  advanceBy(engine, 3 * SECOND)
  return engine
}

/**
 * Pastes what `help` prints until it no longer ends with `help`. No command may fail.
 *
 * @param firstLineCount how many commands to paste before asking for help again, the first time
 */
function recover(engine: EtcdEngine, { site = 'B', isBlock = false, firstLineCount = Infinity } = {}): void {
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const lines = helpOf(engine, site)
    const commands = commandsOf(lines).slice(0, round === 0 ? firstLineCount : Infinity)
    const firstId = engine.state.commands.length
    for (const input of isBlock ? [lines.join('\n')] : commands) expect(type(engine, input, site).exit, input).toBe(0)
    expect(engine.state.commands.slice(firstId).filter(({ exit }) => exit !== 0)).toEqual([])
    if (lines.at(-1) !== 'help') return
  }
  throw new Error(`help never ends:\n${helpOf(engine, site).join('\n')}`)
}

function expectRecovered(engine: EtcdEngine, site = 'B'): void {
  advanceBy(engine, 10 * SECOND)
  const { members, voters, learners, clients } = etcd.view(engine.state, engine.kernel)
  const running = members.filter(({ status }) => status !== 'down')
  expect(running.map(member => member.site)).toEqual([site, site, site])
  expect([voters.toSorted(), learners]).toEqual([running.map(({ name }) => name).toSorted(), []])
  for (const { store } of running) expect(store).toContainEqual(['kept', 'yes'])
  const { requests } = clients.find(client => client.site === site)!
  expect(requests.findLast(({ outcome }) => outcome !== 'waiting')).toMatchObject({ outcome: 'ok' })
}

describe('pasting what help prints', () => {
  const cases: [name: string, bench: Bench, failures: EtcdAction[], site?: string][] = [
    ['three members', {}, [lose('A')]],
    ['A switched off for good', {}, [{ type: 'fence-site', site: 'A' }]],
    ['five members', { membersPerSite: [3, 2] }, [lose('A')]],
    ['nine members', { membersPerSite: [5, 4] }, [lose('A')]],
    ['four members', { membersPerSite: [2, 2] }, [lose('A')]],
    ['the majority on B', { membersPerSite: [1, 2] }, [lose('B')], 'A'],
    ['two sites of three', { membersPerSite: [1, 1, 1] }, [lose('A'), lose('C')]],
    ['spare machines', { hasSpares: true }, [lose('A')]],
    ['a stopped survivor', {}, [lose('A'), { type: 'crash', member: 'm3' }]],
    ['a frozen survivor', {}, [lose('A'), { type: 'pause', member: 'm3' }]],
    ['a restarted survivor', {}, [lose('A'), { type: 'crash', member: 'm3' }, { type: 'restart', member: 'm3' }]],
    [
      'a survivor forced with the mouse',
      {},
      [lose('A'), { type: 'crash', member: 'm3' }, { type: 'start', member: 'm3', forceNewCluster: true }],
    ],
    ['etcd 3.4', { version: '3.4.23' }, [lose('A')]],
    ['etcd 3.5', { version: '3.5.30' }, [lose('A')]],
    ['etcd 3.7', { version: '3.7.0' }, [lose('A')]],
  ]

  it.each(cases)('gives three members on the remaining site: %s', (_, bench, failures, site = 'B') => {
    for (const isBlock of [false, true]) {
      const engine = breakDown(startBench(bench), failures)
      recover(engine, { site, isBlock })
      expectRecovered(engine, site)
    }
  })

  it.each([
    ['answers', []],
    ['is stopped', [{ type: 'crash', member: 'm3' }]],
  ] as const)('goes on from any line, when the survivor %s', (_, failures) => {
    const start = () => breakDown(startBench(), [lose('A'), ...failures])
    for (const firstLineCount of commandsOf(helpOf(start())).keys()) {
      const engine = start()
      recover(engine, { firstLineCount })
      expectRecovered(engine)
    }
  })

  it('breaks no invariant, and changes no state that a keyframe shares', () => {
    const [played, checked, saved] = [0, 1, 2].map(() => breakDown(startBench(), [lose('A')]))
    recover(played)
    const actions = played.state.commands
      .slice(1)
      .map(({ at, line }) => ({ at, action: { type: 'etcdctl' as const, client: 'on B', line } }))
    expect(findSharedMutation(saved, actions, played.kernel.now)).toBeNull()
    expectRecovered(saved)

    const checks = invariants.map(invariant => invariant.start())
    for (const { at, action } of actions) {
      runUntil(checked, at)
      act(checked, action)
      expect(checks.flatMap(check => check(checked.state, checked.kernel) ?? [])).toEqual([])
    }
  })

  it('forces the new cluster on a copy, and leaves the survivor’s own data as it was', () => {
    const engine = breakDown(startBench(), [lose('A'), { type: 'crash', member: 'm3' }])
    const { lineage } = memberOf(engine, 'm3').data!
    const [copy, force] = commandsOf(helpOf(engine))
    expect(force).toContain(`--data-dir ${copy.split(' ').at(-1)} --force-new-cluster`)
    recover(engine)
    expect(memberOf(engine, 'm3').otherFolders.get('/var/lib/etcd')?.data?.lineage).toBe(lineage)
  })

  it('has one instruction for former members that run out of reach, which never reconnects them', () => {
    const engine = breakDown(startBench(), [{ type: 'fence-site', site: 'A' }])
    recover(engine)
    const lines = helpOf(breakDown(engine, [{ type: 'restore-site', site: 'A' }]))
    expect(lines.filter(line => line.includes('hors de portée'))).toEqual([stating('m1', 'm2', 'éteignez', 'A')])
    expect(lines.join()).not.toContain('rétablissez')
  })

  it('takes the most advanced survivor', () => {
    const engine = breakDown(startBench({ membersPerSite: [3, 2] }), [{ type: 'crash', member: 'm4' }])
    expect(type(engine, 'etcdctl put late yes').exit).toBe(0)
    advanceBy(engine, SECOND)
    breakDown(engine, [lose('A'), { type: 'restart', member: 'm4' }, { type: 'crash', member: 'm5' }])
    recover(engine)
    expectRecovered(engine)
    expect(type(engine, 'etcdctl get late').out).toEqual(['late', 'yes'])
  })

  it('moves the revision past any that a client has seen', () => {
    const engine = breakDown(startBench(), [lose('A')])
    recover(engine)
    expect(memberOf(engine, 'm3').store.revision).toBeGreaterThan(1e9)
  })

  it('restores the backup that help advised, when no member survives', () => {
    const engine = startBench({ membersPerSite: [3, 0] })
    recover(engine)
    recover(breakDown(engine, [lose('A')]))
    expectRecovered(engine)
  })

  it('restores the backup when the survivor has lost its disk', () => {
    const engine = startBench()
    type(engine, "etcdctl snapshot save 'de nuit.db'")
    recover(breakDown(engine, [lose('A'), { type: 'crash', member: 'm3' }, { type: 'wipe-disk', member: 'm3' }]))
    expectRecovered(engine)
  })

  it('gives no command with neither a survivor nor a backup', () => {
    const lines = helpOf(breakDown(startBench({ membersPerSite: [3, 0] }), [lose('A')]))
    expect([commandsOf(lines), lines[0]]).toEqual([[], stating('survivant', 'sauvegarde')])
  })

  it('only restarts the members of a majority that can come back', () => {
    const engine = breakDown(startBench(), [
      { type: 'crash', member: 'm1' },
      { type: 'crash', member: 'm2' },
    ])
    recover(engine)
    advanceBy(engine, 5 * SECOND)
    expect([engine.state.availability.available, engine.state.clusters.length]).toEqual([true, 1])
  })

  it('gives no recovery for a cut link', () => {
    expect(commandsOf(helpOf(breakDown(startBench(), [{ type: 'cut', from: 'A', to: 'B' }])))).toEqual([])
  })

  it('goes on after a second failure', () => {
    const engine = breakDown(startBench(), [lose('A')])
    for (let round = 0; round < 2; round++) type(engine, helpOf(engine).join('\n'))
    recover(breakDown(engine, [{ type: 'crash', member: 'm4' }]))
    expectRecovered(engine)
  })

  it('stops the former members of a site that comes back midway', () => {
    const engine = breakDown(startBench(), [lose('A')])
    type(engine, helpOf(engine).join('\n'))
    recover(breakDown(engine, [{ type: 'restore-site', site: 'A' }]))
    expectRecovered(engine)
  })
})

describe('an error says what to type', () => {
  it.each([
    ['etcd --force-new-cluster', '--name m3'],
    ['etcd --name m3 --data-dir /var/lib/etcd --force-new-cluster', 'ssh m3 systemctl stop etcd'],
    ['etcd --name m4', 'etcdctl member add m4'],
    ['etcd --name m1', 'help'],
    ['ssh m1 systemctl start etcd', 'help'],
    ['ssh m33 systemctl stop etcd', 'help'],
    ['ssh m3 reboot', 'ssh m3 systemctl stop etcd'],
    ['systemctl stop etcd', 'ssh MEMBRE systemctl stop etcd'],
    ['kubeadm join', 'help'],
  ])('%s', (line, advice) => {
    const engine = breakDown(startBench(), [lose('A')])
    const { exit, err } = type(engine, line)
    expect([exit > 0, err.join('\n')]).toEqual([true, expect.stringContaining(advice)])
    const { members, network } = engine.state
    expect(members.filter(({ id, node }) => node && siteNameOf(network, id - 1) === 'A')).toEqual([])
  })

  it.each(['reprise.sh', 'reprise.sh regarder', 'sudo ./reprise.sh modele > /etc/reprise.conf'])('%s', line => {
    const engine = breakDown(startBench(), [lose('A')])
    expect(type(engine, line)).toMatchObject({ err: [stating('reprise.sh', 'kubeadm')], out: helpOf(engine) })
  })
})

describe('a client on a site that is off', () => {
  const requestsFromA = ({ state }: EtcdEngine) => state.requests.filter(({ client }) => client === 0)

  it('sends nothing, until its site is back', () => {
    const engine = breakDown(startBench(), [lose('A')])
    const before = requestsFromA(engine).length
    expect(before).toBeLessThanOrEqual(6)
    act(engine, { type: 'crash', member: 'm3' })
    act(engine, { type: 'start', member: 'm3', forceNewCluster: true })
    advanceBy(engine, 10 * SECOND)
    expect(requestsFromA(engine)).toHaveLength(before)
    breakDown(engine, [{ type: 'restore-site', site: 'A' }])
    expect(requestsFromA(engine).length).toBeGreaterThan(before)
  })

  it('has a console that names the one to use', () => {
    const { err } = type(breakDown(startBench(), [lose('A')]), 'etcdctl put x 1', 'A')
    expect(err).toEqual([expect.stringMatching(/éteint.*on B/)])
  })
})
