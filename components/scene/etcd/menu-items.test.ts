/**
 * Tests the context menus of the etcd drawing against the simulator. Items marked `more` are secondary. A target is the
 * element whose menu is opened, and the world is the etcd simulator. The `replication` scenario starts with m1 (the
 * leader) and m2 on site A, m3 on site B, and client c1 on A.
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import type { EtcdAction } from '../../../sim/worlds/etcd/actions.ts'
import type { EtcdDescription } from '../../../sim/worlds/etcd/description.ts'
import type { EtcdView, MemberView } from '../../../sim/worlds/etcd/view/view.ts'
import type { AnyWorld } from '../../../sim/kernel/world.ts'
import { cueInstant, frameAt, openRun, playStory, dryRunAction, withAction, type Run } from '../../../sim/run/run.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { countForSuite, sampleForSuite } from '../../../tests/support/amount.ts'
import type { ActionItem } from '../renderer.ts'
import { actionItemsFor, targetsOf, titleOf } from './menu-items.ts'
import type { Target } from './target.ts'

const scenarios = scenariosOfWorld('etcd')

let world: AnyWorld
beforeAll(async () => {
  world = await loadWorld('etcd')
})

const viewAt = (run: Run, at: number) => frameAt<EtcdView>(run, at).view

/** Returns a position: a run of the scenario and a time in it (µs), here that of its first caption. */
function openScenario(id: string): { run: Run; at: number } {
  const run = openRun(
    world,
    scenarios.find(s => s.id === id)!,
  )
  return { run, at: cueInstant(run, 0) }
}

/** Applies an action. Returns the new run and a time just after the action. */
function afterAction(
  { run, at }: { run: Run; at: number },
  action: ActionItem['action'],
  waitMicros = 1_000,
): { run: Run; at: number } {
  expect(dryRunAction(run, at, action), JSON.stringify(action)).toBeNull()
  return { run: openRun(world, run.scenario, withAction(run, { at, id: `a${at}`, action })), at: at + waitMicros }
}

const primaryLabels = ({ run, at }: { run: Run; at: number }, target: Target) =>
  actionItemsFor(viewAt(run, at), target)
    .filter(o => !o.more)
    .map(o => o.label)
/** With `types`, only the items of these action types, so that a new fault does not change the result. */
const secondaryLabels = ({ run, at }: { run: Run; at: number }, target: Target, ...types: EtcdAction['type'][]) =>
  actionItemsFor(viewAt(run, at), target)
    .filter(o => o.more && (types.length === 0 || types.includes(o.action.type)))
    .map(o => o.label)

/** Applies the menu item that has this label, and returns the position just after it. */
function choose(position: { run: Run; at: number }, target: Target, label: string): { run: Run; at: number } {
  const item = actionItemsFor(viewAt(position.run, position.at), target).find(o => o.label === label)
  if (!item) expect.unreachable(`« ${label} » is not among ${primaryLabels(position, target).join(', ')}`)
  return afterAction(position, item.action)
}

/** Tries every menu action at time `at` and returns those that the world refuses. */
function refusedItems(run: Run, at: number): string[] {
  const view = viewAt(run, at)
  return targetsOf(view).flatMap(target =>
    actionItemsFor(view, target).flatMap(({ label, action }) => {
      const refusal = dryRunAction(run, at, action)
      return refusal ? [`${titleOf(target)}: ${label} (${refusal.refused})`] : []
    }),
  )
}

describe('the world accepts every menu action', () => {
  it.each(
    sampleForSuite(
      scenarios.map(s => s.id),
      15,
    ),
  )('at any moment of %s', id => {
    const { run } = openScenario(id)
    const end = playStory(run)
    const refused = new Set<string>()
    // Steps by 4 s, or by 100 ms in the long suite.
    for (let at = 0; at <= end; at += countForSuite(4_000_000, 100_000)) {
      for (const item of refusedItems(run, at)) refused.add(item)
    }
    expect([...refused]).toEqual([])
  })

  it.each([
    ['a member is stopped', [{ type: 'crash', member: 'm1' }]],
    ['a member is frozen', [{ type: 'pause', member: 'm2' }]],
    ['a member is cut off', [{ type: 'isolate', member: 'm3' }]],
    [
      'a stopped member is cut off',
      [
        { type: 'crash', member: 'm1' },
        { type: 'isolate', member: 'm1' },
      ],
    ],
    [
      'two members are cut off',
      [
        { type: 'isolate', member: 'm1' },
        { type: 'isolate', member: 'm2' },
      ],
    ],
    ['a site is lost', [{ type: 'lose-site', site: 'A' }]],
    [
      'a site is lost but for one member',
      [
        { type: 'lose-site', site: 'A' },
        { type: 'restart', member: 'm2' },
      ],
    ],
    ['the sites are cut from A to B', [{ type: 'cut', from: 'A', to: 'B', oneWay: true }]],
    ['the sites are cut from B to A', [{ type: 'cut', from: 'B', to: 'A', oneWay: true }]],
    ['the sites are cut', [{ type: 'cut', from: 'A', to: 'B' }]],
    [
      'the sites are partitioned and B’s only member is isolated',
      [
        { type: 'isolate', member: 'm3' },
        { type: 'cut', from: 'A', to: 'B' },
      ],
    ],
    [
      'the sites are partitioned and a member of A is isolated',
      [
        { type: 'isolate', member: 'm1' },
        { type: 'cut', from: 'A', to: 'B' },
      ],
    ],
    [
      'everything has stopped',
      [
        { type: 'lose-site', site: 'A' },
        { type: 'lose-site', site: 'B' },
      ],
    ],
  ] as const)('when %s', (_, actions) => {
    let position = openScenario('uncommitted-lost')
    for (const action of actions) position = afterAction(position, action)
    expect(refusedItems(position.run, position.at)).toEqual([])
    expect(refusedItems(position.run, position.at + 3_000_000), 'three seconds later').toEqual([])
  })

  it.each([1, 2, 5, 7])('in a cluster of %i on one site', size => {
    const names = Array.from({ length: size }, (_, i) => `m${i + 1}`)
    const description: EtcdDescription = {
      sites: [{ name: 'A' }],
      links: [],
      members: names.map(name => ({ name, site: 'A' })),
      clients: [{ name: 'c1', site: 'A', endpoints: names }],
    }
    const run = openRun(world, { ...scenarios[0], description, story: [{ cue: 'Ils démarrent.', plus: 10_000 }] })
    expect(refusedItems(run, 10_000)).toEqual([])
    expect(refusedItems(run, 4_000_000)).toEqual([])
  })
})

describe('menus reflect the current state', () => {
  const m1: Target = { kind: 'member', name: 'm1' }
  const m2: Target = { kind: 'member', name: 'm2' }
  const site: Target = { kind: 'site', name: 'A' }
  const link: Target = { kind: 'link', from: 'A', to: 'B' }
  const client: Target = { kind: 'client', name: 'c1' }

  it('a running member can be stopped, frozen or cut off', () => {
    expect(primaryLabels(openScenario('replication'), m2)).toEqual([
      'Arrêter m2',
      'Figer m2',
      'Déconnecter m2 du réseau',
    ])
  })

  it('a stopped member can be restarted, and stopped again', () => {
    const stopped = choose(openScenario('replication'), m2, 'Arrêter m2')
    expect(primaryLabels(stopped, m2)).toEqual(['Redémarrer m2', 'Déconnecter m2 du réseau'])
    expect(primaryLabels(choose(stopped, m2, 'Redémarrer m2'), m2)).toEqual(
      primaryLabels(openScenario('replication'), m2),
    )
  })

  it('a paused member can be resumed and paused again', () => {
    const paused = choose(openScenario('replication'), m2, 'Figer m2')
    expect(primaryLabels(paused, m2)).toEqual(['Arrêter m2', 'Reprendre m2', 'Déconnecter m2 du réseau'])
    expect(primaryLabels(choose(paused, m2, 'Reprendre m2'), m2)).toEqual(
      primaryLabels(openScenario('replication'), m2),
    )
  })

  it('an isolated member can rejoin and be isolated again', () => {
    const isolated = choose(openScenario('replication'), m2, 'Déconnecter m2 du réseau')
    expect(primaryLabels(isolated, m2)).toEqual(['Arrêter m2', 'Figer m2', 'Reconnecter m2 au réseau'])
    expect(primaryLabels(choose(isolated, m2, 'Reconnecter m2 au réseau'), m2)).toEqual(
      primaryLabels(openScenario('replication'), m2),
    )
  })

  it('isolating one member does not mark another as isolated', () => {
    const isolated = choose(openScenario('replication'), { kind: 'member', name: 'm1' }, 'Déconnecter m1 du réseau')
    expect(primaryLabels(isolated, m2)).toEqual(['Arrêter m2', 'Figer m2', 'Déconnecter m2 du réseau'])
  })

  it('a site offers restoration only once it has been lost', () => {
    expect(primaryLabels(openScenario('replication'), site)).toEqual(['Perdre le site A'])
    expect(primaryLabels(choose(openScenario('replication'), site, 'Perdre le site A'), site)).toEqual([
      'Rétablir le site A',
    ])
    expect(primaryLabels(choose(openScenario('replication'), m2, 'Arrêter m2'), site)).toEqual(['Perdre le site A'])
  })

  it('a link offers to cut its working directions and to restore its cut ones', () => {
    const [all, forward, backward, heal] = [
      'Couper le lien',
      'Couper de A vers B',
      'Couper de B vers A',
      'Rétablir le lien',
    ]
    expect(primaryLabels(openScenario('replication'), link)).toEqual([all, forward, backward])
    expect(primaryLabels(choose(openScenario('replication'), link, all), link)).toEqual([heal])
    expect(primaryLabels(choose(openScenario('replication'), link, forward), link)).toEqual([all, backward, heal])
    expect(primaryLabels(choose(openScenario('replication'), link, backward), link)).toEqual([all, forward, heal])
    expect(primaryLabels(choose(choose(openScenario('replication'), link, forward), link, heal), link)).toEqual([
      all,
      forward,
      backward,
    ])
  })

  it('a client can write to any member that runs', () => {
    expect(primaryLabels(openScenario('replication'), client)).toEqual([
      'Écrire x',
      'Écrire x par m1',
      'Écrire x par m2',
      'Écrire x par m3',
      'Arrêter c1',
    ])
    expect(primaryLabels(choose(openScenario('replication'), m2, 'Arrêter m2'), client)).toEqual([
      'Écrire x',
      'Écrire x par m1',
      'Écrire x par m3',
      'Arrêter c1',
    ])
  })

  it('a stopped client can only be restarted', () => {
    const stopped = choose(openScenario('replication'), client, 'Arrêter c1')
    expect([primaryLabels(stopped, client), secondaryLabels(stopped, client)]).toEqual([['Redémarrer c1'], []])
    expect(primaryLabels(choose(stopped, client, 'Redémarrer c1'), client)).toEqual(
      primaryLabels(openScenario('replication'), client),
    )
    // With the only client stopped, membership changes are unavailable.
    expect(secondaryLabels(stopped, m2, 'ask')).toEqual([])
    expect(secondaryLabels(stopped, m2)).toContain('Couper m2 de m1')
  })

  it('a client can read through the leader or from any member', () => {
    expect(secondaryLabels(openScenario('replication'), client, 'ask')).toEqual([
      'Lire x',
      ...['m1', 'm2', 'm3'].map(m => `Lire x sur ${m} sans demander au leader`),
    ])
  })

  it('any member can be removed, but only a running follower can take over', () => {
    const position = openScenario('replication')
    expect(secondaryLabels(position, m2, 'ask')).toEqual(['Passer la main à m2', 'Retirer m2 du cluster'])
    expect(secondaryLabels(position, m1, 'ask')).toEqual(['Retirer m1 du cluster'])
    expect(secondaryLabels(choose(position, m2, 'Arrêter m2'), m2, 'ask')).toEqual(['Retirer m2 du cluster'])
  })

  it('a member can be cut from each of the others, even when stopped', () => {
    const position = openScenario('replication')
    expect(secondaryLabels(position, m1, 'cut', 'heal')).toEqual(['Couper m1 de m2', 'Couper m1 de m3'])
    for (const each of [position, choose(position, m2, 'Arrêter m2')])
      expect(secondaryLabels(each, m2, 'cut', 'heal')).toEqual(['Couper m2 de m1', 'Couper m2 de m3'])
  })

  it('the next message of a running sender can be lost or delayed, and a member’s duplicated', () => {
    const position = openScenario('replication')
    const types = ['lose-message', 'double-message', 'delay-message'] as const
    const labels = (from: string, ...verbs: string[]) => verbs.map(verb => `${verb} le prochain message de ${from}`)
    expect(secondaryLabels(position, client, ...types)).toEqual(labels('c1', 'Perdre', 'Retarder de 2\u00A0s'))
    expect(secondaryLabels(position, m1, ...types)).toEqual(labels('m1', 'Perdre', 'Doubler', 'Retarder de 2\u00A0s'))
    expect(secondaryLabels(position, m2, ...types)).toEqual(labels('m2', 'Perdre', 'Doubler', 'Retarder de 2\u00A0s'))
    expect(secondaryLabels(choose(position, m2, 'Arrêter m2'), m2, ...types)).toEqual([])
  })

  it('a disk can be slowed at any time, but its data changed only while the member is stopped', () => {
    const position = openScenario('replication')
    const diskLabels = (of: typeof position) =>
      secondaryLabels(of, m2, 'slow-disk', 'wipe-disk', 'roll-back-disk', 'start')
    expect(diskLabels(position)).toEqual(['Ralentir le disque de m2'])
    expect(diskLabels(choose(position, m2, 'Ralentir le disque de m2'))).toEqual(['Rendre sa vitesse au disque de m2'])
    const stopped = choose(position, m2, 'Arrêter m2')
    expect(diskLabels(stopped)).toEqual([
      'Effacer le disque de m2',
      'Repartir du survivant m2, seul',
      'Ralentir le disque de m2',
    ])
    expect(diskLabels(choose(stopped, m2, 'Effacer le disque de m2'))).toContain('Démarrer m2 dans le cluster existant')
  })

  it('a link can be slowed, then given its latency back', () => {
    const position = openScenario('replication')
    const slowed = choose(position, link, 'Ralentir le lien')
    expect(secondaryLabels(position, link, 'delay')).toEqual(['Ralentir le lien', 'Ralentir de A vers B'])
    expect(secondaryLabels(slowed, link, 'delay')).toEqual(['Rendre son délai au lien'])
    expect(secondaryLabels(choose(slowed, link, 'Rendre son délai au lien'), link)).toEqual(
      secondaryLabels(position, link),
    )
  })

  it('a link between members can be cut and restored from either member’s menu or its own', () => {
    const pair: Target = { kind: 'link', from: 'm1', to: 'm2' }
    const cut = choose(openScenario('replication'), m2, 'Couper m2 de m1')
    expect(primaryLabels(cut, pair)).toEqual(['Rétablir le lien'])
    expect(primaryLabels(choose(cut, { kind: 'member', name: 'm1' }, 'Rétablir le lien de m1 à m2'), pair)).toEqual([
      'Couper le lien',
      'Couper de m1 vers m2',
      'Couper de m2 vers m1',
    ])
    expect(secondaryLabels(cut, pair, 'delay')).toEqual(['Ralentir le lien', 'Ralentir de m1 vers m2'])
  })

  it('a link between members has no items while their sites are partitioned', () => {
    const cut = choose(openScenario('replication'), link, 'Couper de A vers B')
    expect(actionItemsFor(viewAt(cut.run, cut.at), { kind: 'link', from: 'm1', to: 'm3' })).toEqual([])
    expect(primaryLabels(cut, { kind: 'link', from: 'm1', to: 'm2' })).toContain('Couper le lien')
  })

  it('a leadership transfer completes within 30 ms', () => {
    const moved = choose(openScenario('replication'), m2, 'Passer la main à m2')
    expect(viewAt(moved.run, moved.at + 30_000).members.map((m: MemberView) => m.role)).toEqual([
      'follower',
      'leader',
      'follower',
    ])
  })

  it('an action affects only its target', () => {
    const position = openScenario('replication')
    const statuses = (s: { run: Run; at: number }) => viewAt(s.run, s.at).members.map((m: MemberView) => m.status)
    expect(statuses(position)).toEqual(['up', 'up', 'up'])
    expect(statuses(choose(position, m2, 'Arrêter m2'))).toEqual(['up', 'down', 'up'])
    expect(statuses(choose(position, m2, 'Figer m2'))).toEqual(['up', 'paused', 'up'])
    expect(statuses(choose(position, site, 'Perdre le site A'))).toEqual(['down', 'down', 'up'])
    const written = choose(position, client, 'Écrire x par m2')
    expect(viewAt(written.run, written.at).clients[0].requests.at(-1)).toMatchObject({ member: 'm2' })
  })
})

it('a menu is titled after its target', () => {
  expect(titleOf({ kind: 'member', name: 'm1' })).toBe('m1')
  expect(titleOf({ kind: 'client', name: 'c1' })).toBe('c1')
  expect(titleOf({ kind: 'site', name: 'A' })).toBe('Site A')
  expect(titleOf({ kind: 'link', from: 'A', to: 'B' })).toBe('Lien A–B')
})
