/**
 * Tests the SVG drawing of an etcd cluster. A placement has one site letter per member, such as 'AAB'. The
 * `interactive` prop makes elements open context menus. `startCluster` defaults to 'AAB', with members m1 to m3 and
 * client c1, and returns once there is a leader. `act(action, 0)` applies an action without advancing the clock.
 */
import { mount, type DOMWrapper } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { stepEngine } from '../../../sim/kernel/world.ts'
import type { EtcdView } from '../../../sim/worlds/etcd/view/view.ts'
import { startCluster, type TestCluster } from '../../../tests/support/cluster.ts'
import { messageCategory } from './labels.ts'
import Scene from './EtcdScene.vue'

const propsOf = (cluster: TestCluster) => ({ view: cluster.view(), at: cluster.at(), interactive: true })
const mountScene = (cluster: TestCluster, extraProps = {}) =>
  mount(Scene, { props: { ...propsOf(cluster), ...extraProps } })
const names = (elements: DOMWrapper<Element>[]) => elements.map(t => t.get('.name, text').text())

/** Advances the simulation until messages of all these types are in flight at once. */
function runUntilInFlight(cluster: TestCluster, ...types: string[]): TestCluster {
  for (let i = 0; i < 50_000; i++) {
    const typesInFlight = cluster.view().messages.map(m => m.type)
    if (types.every(type => typesInFlight.includes(type))) return cluster
    stepEngine(cluster.engine, Infinity)
  }
  throw new Error(`never together: ${types.join(', ')}`)
}

describe('<Scene>', () => {
  it.each([
    ['A', 1],
    ['AAAAAAA', 7],
    ['AAABB', 5],
    ['AABBC', 5],
    ['AAABBBC', 7],
  ])('draws placement %s with its %i members, its sites and its links', (placement, count) => {
    for (const portrait of [false, true]) {
      const scene = mountScene(startCluster(placement), { portrait })
      expect(scene.findAll('.member')).toHaveLength(count)
      const sites = new Set(placement).size
      expect(scene.findAll('.site')).toHaveLength(sites)
      expect(scene.findAll('.link')).toHaveLength((sites * (sites - 1)) / 2)
    }
  })

  it('drops the « OK » of a member whose site is then lost, although the cluster still works', () => {
    const cluster = startCluster()
    const chipCount = () => mountScene(cluster).findAll('.client .chip').length
    cluster.act({ type: 'write', client: 'c1', key: 'x', value: '1', member: 'm3' })
    expect(chipCount()).toBe(1)
    cluster.act({ type: 'lose-site', site: 'B' })
    expect([cluster.view().served.can, chipCount()]).toEqual([true, 0])
  })

  it('makes a heartbeat a 44 px button that opens its menu by click or keyboard', async () => {
    const cluster = runUntilInFlight(startCluster(), 'MsgHeartbeat')
    const scene = mountScene(cluster)
    const [first] = cluster.view().messages
    const messageButton = scene.get('.message-grip')
    expect(messageButton.attributes()).toMatchObject({
      'role': 'button',
      'tabindex': '0',
      'aria-haspopup': 'menu',
      'aria-label': `MsgHeartbeat de ${first.from} à ${first.to}`,
    })
    await messageButton.trigger('click')
    await messageButton.trigger('keydown', { key: 'Enter' })
    await messageButton.trigger('keydown', { key: ' ' })
    const target = { kind: 'message', id: first.id, from: first.from, to: first.to }
    expect(scene.emitted('open')!.map(([opened]) => opened)).toEqual([target, target, target])
    const { width, height } = messageButton.get('rect').attributes()
    expect(Math.min(Number(width), Number(height))).toBeGreaterThanOrEqual(44)
  })

  it('draws the terms of a frozen leader and of its successor', () => {
    const cluster = startCluster()
    const termsOf = () =>
      mountScene(cluster)
        .findAll('.member-node')
        .flatMap(node => node.text().match(/mandat\s\d+/) ?? [])
    expect(termsOf()).toEqual([])
    cluster.act({ type: 'pause', member: cluster.leader() }, 5_000_000)
    const leaders = cluster.view().members.filter(({ role }) => role === 'leader')
    expect(leaders).toHaveLength(2)
    expect(termsOf()).toEqual(leaders.map(({ term }) => `mandat ${term}`))
  })

  it('counts the votes of both sides of a cut link on a phone', () => {
    const cluster = startCluster()
    cluster.act({ type: 'cut', from: 'A', to: 'B' }, 10_000_000)
    expect(mountScene(cluster, { narrow: true }).get('.footer').text()).toMatch(/A continue.*B\s:\s1\svoix/s)
  })

  it('has no buttons when it is not interactive', () => {
    const scene = mountScene(runUntilInFlight(startCluster(), 'MsgHeartbeat'), { interactive: false })
    expect(scene.find('[tabindex]').exists()).toBe(false)
    expect(scene.find('[role="button"]').exists()).toBe(false)
  })

  it('filters messages: all, Raft protocol only, or between two members', () => {
    const cluster = startCluster()
    cluster.act({ type: 'write', client: 'c1' }, 0)
    runUntilInFlight(cluster, 'MsgApp')
    cluster.act({ type: 'write', client: 'c1' }, 0)
    const { messages } = cluster.view()
    expect(messages.map(m => m.type)).toEqual(expect.arrayContaining(['MsgApp', 'request']))
    expect(mountScene(cluster).findAll('.message')).toHaveLength(messages.length)
    const protocol = messages.filter(m => !['client', 'beat'].includes(messageCategory(m)))
    expect(mountScene(cluster, { messages: 'protocol' }).findAll('.message')).toHaveLength(protocol.length)
    const { from, to } = messages.find(m => m.type === 'MsgApp')!
    const pair = messages.filter(m => [from, to].includes(m.from) && [from, to].includes(m.to))
    expect(pair.length).toBeLessThan(messages.length)
    expect(mountScene(cluster, { messages: [to, from] }).findAll('.message')).toHaveLength(pair.length)
  })

  it.each([{}, { detail: true }, { portrait: true }])('writes names of 20 characters in full with %o', props => {
    const [member, client] = ['control-plane-lyon-1', 'api-server-de-lyon-1']
    const json = JSON.stringify(startCluster('AAB').view())
      .replaceAll('"m1"', `"${member}"`)
      .replaceAll('"c1"', `"${client}"`)
    const scene = mount(Scene, { props: { view: JSON.parse(json) as EtcdView, at: 0, interactive: false, ...props } })
    expect(names([scene.find('.member'), scene.find('.client')])).toEqual([member, client])
  })

  it('highlights exactly the members and clients named in `focus`', () => {
    const cluster = startCluster('AAB')
    const highlighted = (focus: readonly string[] | null) =>
      names(mountScene(cluster, { focus }).findAll('.highlighted'))
    expect(highlighted(null)).toEqual([])
    expect(highlighted(['B'])).toEqual([])
    expect(highlighted(['m2', 'c1'])).toEqual(['m2', 'c1'])
  })

  it('opens the menu of a cut link between two members by click or keyboard', async () => {
    const cluster = startCluster()
    cluster.act({ type: 'cut', from: 'm1', to: 'm2', oneWay: true }, 0)
    const scene = mountScene(cluster)
    const cut = scene.get('.member-cut')
    expect(cut.attributes('aria-label')).toBe('Lien coupé, m1 vers m2')
    await cut.trigger('click')
    await cut.trigger('keydown', { key: 'Enter' })
    expect(scene.emitted('open')!.map(([target]) => target)).toEqual([
      { kind: 'link', from: 'm1', to: 'm2' },
      { kind: 'link', from: 'm1', to: 'm2' },
    ])
  })

  it('opens the menus of members, sites, links and clients inside the scene, in both orientations', async () => {
    for (const portrait of [false, true]) {
      const scene = mountScene(startCluster('AABBC'), { portrait })
      for (const selector of ['.member', '.site-name', '.link', '.client .square']) {
        for (const element of scene.findAll(selector)) await element.trigger('click')
      }
      const opened = scene.emitted('open') as [{ kind: string }, number, number][]
      expect(opened.map(([{ kind }]) => kind)).toEqual([
        ...Array<string>(5).fill('member'),
        ...Array<string>(3).fill('site'),
        ...Array<string>(3).fill('link'),
        'client',
      ])
      for (const [, x, y] of opened) {
        expect(x).toBeGreaterThanOrEqual(0)
        expect(x).toBeLessThanOrEqual(1)
        expect(y).toBeGreaterThanOrEqual(0)
        expect(y).toBeLessThanOrEqual(1)
      }
    }
  })
})
