/**
 * Tests the drawing, menus and panels of the simulated Kafka cluster. The `kafka-two-two` and `kafka-min-three`
 * scenarios have one partition, « commandes », with two replicas on site A and two on B. Their min.insync.replicas are
 * 2 and 3.
 */
import { mount } from '@vue/test-utils'
import { shallowRef } from 'vue'
import { beforeAll, describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import { kafka } from '../../../sim/worlds/kafka/world.ts'
import type { KafkaView } from '../../../sim/worlds/kafka/view.ts'
import { frameAt, openRun, playStory } from '../../../sim/run/run.ts'
import Messages from './panels/Messages.vue'
import Partitions from './panels/Partitions.vue'
import { titleOf } from '../topology/menu-items.ts'
import { stating } from '../../../tests/support/stating.ts'
import { menuItemsFor, targetsOf } from './menu-items.ts'
import { describeScene } from './describe.ts'
import KitVoter from '../kit/KitVoter.vue'
import KitIcon from '../kit/KitIcon.vue'
import KitFlow from '../kit/KitFlow.vue'
import KitSite from '../kit/KitSite.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitArrow from '../kit/KitArrow.vue'
import { FLOW_CLOCK } from '../kit/flow-clock.ts'
import { centreOf, type Point } from '../kit/layout.ts'
import type { KafkaLayout } from './layout.ts'
import { SHOP_RADIUS } from './shop-layout.ts'
import KafkaBroker from './KafkaBroker.vue'
import KafkaLog from './KafkaLog.vue'
import KafkaScene from './KafkaScene.vue'

const scenarios = scenariosOfWorld('kafka')

const cueViewsByScenario = new Map<string, readonly KafkaView[]>()
beforeAll(() => {
  for (const scenario of scenarios) {
    const run = openRun(kafka, scenario)
    playStory(run)
    cueViewsByScenario.set(
      scenario.id,
      run.cues.map(cue => frameAt<KafkaView>(run, cue.at).view),
    )
  }
})
const viewOf = (id: string, cue: number) => cueViewsByScenario.get(id)!.at(cue)!
const draw = (view: KafkaView, extraProps = {}, flowMs: number | null = null) =>
  mount(KafkaScene, {
    props: { view, at: 0, interactive: true, ...extraProps },
    global: { provide: { [FLOW_CLOCK]: shallowRef(flowMs) } },
  })
type Scene = ReturnType<typeof draw>
const layoutOf = (scene: Scene) => scene.getComponent(KitSiteMap).props('layout') as KafkaLayout
/** Each frame of the ISR, as its tone and the brokers that it holds. */
const framesOf = (scene: Scene) =>
  scene.findAll('.isr-frame').map(frame => {
    const [left, top, width, height] = ['x', 'y', 'width', 'height'].map(name => Number(frame.attributes(name)))
    const inside = Object.entries(layoutOf(scene).boxes).filter(([, box]) => {
      const { x, y } = centreOf(box)
      return x > left && x < left + width && y > top && y < top + height
    })
    return [/--(\w+)/.exec(frame.attributes('stroke')!)![1], ...inside.map(([name]) => name)].join(' ')
  })
const withIsr = (view: KafkaView, isr: string[]) => ({
  ...view,
  partitions: [{ ...view.partitions[0], isr, awaitedIsr: isr }],
})
const namesIn = (scene: Scene) => scene.findAllComponents(KafkaBroker).map(broker => broker.get('text').text())
const withOwnNames = (view: KafkaView) =>
  JSON.parse(JSON.stringify(view).replaceAll(/"b(\d)"/g, '"kafka-prod-0$1"')) as KafkaView
const LAYOUTS = [{}, { narrow: true }, { portrait: true }]

describe('<KafkaScene>', () => {
  it.each(scenarios.map(s => s.id))('%s: draws every machine, producer and partition in both orientations', id => {
    for (const view of cueViewsByScenario.get(id)!) {
      for (const portrait of [false, true]) {
        const scene = draw(view, { portrait })
        expect(scene.findAll('.broker')).toHaveLength(view.brokers.length)
        expect(scene.findAll('.controller')).toHaveLength(view.controllers.length)
        expect(scene.findAll('.client')).toHaveLength(view.clients.filter(c => c.kind === 'producer').length)
        expect(scene.findAll('.partition')).toHaveLength(view.partitions.length)
        expect(scene.html()).not.toMatch(/undefined|NaN/)
      }
    }
  })

  it('shows the ISR shrinking to A, the records that B lacks, then their loss', () => {
    const [healthy, , onlyOnA, destroyed, forced] = cueViewsByScenario.get('kafka-two-two')!.map(view => draw(view))
    expect([healthy, onlyOnA, destroyed, forced].map(framesOf)).toEqual([
      ['good b1 b2 b3 b4'],
      ['good b1 b2'],
      [],
      ['good b3 b4'],
    ])
    const counts = [healthy, onlyOnA, forced].map(scene => scene.get('.isr-count').text())
    expect(counts).toEqual([stating(4), stating(2), stating(2)])
    expect(onlyOnA.findAll('.replica').map(log => log.findAll('.missing-record').length)).toEqual([0, 0, 3, 3])
    expect(onlyOnA.get('.outcome').text()).toEqual(stating(3, 'A', 'seul'))
    expect(destroyed.get('.replica').findAll('.lost-record')).toHaveLength(3)
    expect(destroyed.getComponent(KitSite).getComponent(KitIcon).props('name')).toBe('fire')
    expect(destroyed.find('.crown').exists()).toBe(false)
    expect(destroyed.text()).not.toContain('unclean')
    expect(forced.get('.forced').text()).toContain('unclean')
    // The new leader never had the lost records, and lacks nothing.
    expect(forced.findAll('.replica').map(log => log.findAll('.lost-record').length)).toEqual([3, 3, 0, 0])
    expect(forced.findAll('.replica')[2].find('.missing-record').exists()).toBe(false)
  })

  it('draws the wait for a dead broker only while its client has lost nothing', () => {
    const forced = viewOf('kafka-two-two', 4)
    const waits = [0, 3].map(lost => {
      const clients = forced.clients.map(client => ({
        ...client,
        counts: { ...client.counts, lost },
        sent: client.sent.map(record => ({ ...record, fate: 'waiting' as const, sentTo: 'b1' })),
      }))
      const scene = draw({ ...forced, clients, messages: [] }, { at: forced.brokers[0].stoppedAt + 20_000_000 }, 0)
      return [scene.findAllComponents(KitFlow).length > 0, /20\ss/.test(scene.get('.isr').text())]
    })
    expect(waits).toEqual([
      [true, true],
      [false, false],
    ])
  })

  it.each([{}, { narrow: true }])('draws the records of a third site as large as the others: %j', props => {
    const logs = draw(viewOf('kafka-three-sites', 0), props).findAllComponents(KafkaLog)
    const [a, ...others] = logs.map(log => Math.round(log.props('width')))
    expect(others).toEqual([a, a])
  })

  it('counts the records in one place, in the footer', () => {
    const scenes = cueViewsByScenario.get('kafka-two-two')!.map(view => draw(view))
    const places = scenes.map(scene => scene.findAll('.outcome').map(result => result.get('text').attributes('x')))
    expect(places).toEqual(scenes.map(scene => [String(layoutOf(scene).result.x)]))
  })

  it('leaves in a destroyed log the records that it held, and no others', () => {
    const logs = draw(viewOf('kafka-three-sites', -1)).findAll('.replica')
    const [destroyed, ...others] = logs.map(log => log.findAll('path').length)
    expect(destroyed).toBe(2)
    expect(Math.min(...others)).toBeGreaterThan(2)
  })

  it('names a broker as its menu and the card do', () => {
    const view = viewOf('kafka-three-sites', 0)
    for (const props of [{}, { detail: true }]) expect(namesIn(draw(view, props))).toEqual(['b1', 'b2', 'b3'])
  })

  it('draws in full any other name that a broker has', () => {
    const scene = draw(withOwnNames(viewOf('kafka-two-two', 0)))
    expect(namesIn(scene)).toEqual(['kafka-prod-01', 'kafka-prod-02', 'kafka-prod-03', 'kafka-prod-04'])
  })

  it('draws the arrows alone in a still picture', () => {
    const view = viewOf('kafka-two-two', 1)
    expect([null, 0].map(flowMs => draw(view, { focus: [] }, flowMs).findAll('.flow').length)).toEqual([0, 1])
  })

  it.each([{}, { narrow: true }])('with a broker per site, draws each controller on its site: %j', props => {
    for (const view of cueViewsByScenario.get('kafka-three-sites')!) {
      const scene = draw(view, props)
      const sites = Object.entries(scene.getComponent(KitSiteMap).props('layout').sites)
      const drawn = scene.findAllComponents(KitVoter).map(voter => {
        const { name, x = 0, y = 0 } = voter.props()
        return [name, sites.find(([, box]) => x > box.x && x < box.x + box.width && y < box.height)?.[0]]
      })
      expect(Object.fromEntries(drawn)).toEqual({ k1: 'A', k2: 'B', k3: 'C' })
    }
  })

  it('keeps the size of a slide when a third site has a broker', () => {
    const sizes = ['kafka-two-two', 'kafka-three-sites'].map(id => draw(viewOf(id, 0)).attributes('viewBox'))
    expect(sizes).toEqual(['0 0 1168 540', '0 0 1168 540'])
  })

  describe.each(LAYOUTS)('arrows: %j', props => {
    /** Each as “from → to”: the pod, the broker just above its end, or the site whose wall it touches. */
    function arrowsIn(view: KafkaView) {
      const scene = draw(view, props)
      const { boxes, shops, sites } = layoutOf(scene)
      const pod = Object.values(shops)[0]
      function nameAt({ x, y }: Point) {
        if (Math.hypot(x - pod.x, y - pod.y) < SHOP_RADIUS + 1) return 'pod'
        const broker = view.brokers.find(({ name }) => {
          const drop = y - boxes[name].y - boxes[name].height
          return x > boxes[name].x && x < boxes[name].x + boxes[name].width && drop > 0 && drop < 40
        })
        return (
          broker?.name ?? Object.keys(sites).find(site => x > sites[site].x && x < sites[site].x + sites[site].width)
        )
      }
      return scene
        .findAllComponents(KitArrow)
        .map(arrow => [0, -1].map(end => nameAt(arrow.props('points').at(end)!)).join(' → '))
        .sort()
    }

    it.each([
      ['kafka-two-two', 0, ['A → B', 'pod → b1']],
      ['kafka-two-two', 3, []],
      ['kafka-two-two', 4, ['pod → b3']],
      ['kafka-three-sites', 0, ['pod → b1']],
      ['kafka-three-sites', -1, ['pod → b2']],
    ])('go from the producer to the leader, and from its site to the other: %s, cue %i', (id, cue, arrows) => {
      expect(arrowsIn(viewOf(id, cue))).toEqual(arrows)
    })

    it('reach a leader that stands above another broker', () => {
      const view = viewOf('kafka-two-two', 0)
      expect(arrowsIn({ ...view, partitions: [{ ...view.partitions[0], leader: 'b2' }] })).toContain('pod → b2')
    })
  })

  it('says on the replication’s arrow how late the other site is', () => {
    const view = viewOf('kafka-two-two', 0)
    const brokers = view.brokers.map(broker => ({
      ...broker,
      replicas: broker.replicas.map(replica => ({ ...replica, lag: broker.name === 'b3' ? 12_000_000 : 0 })),
    }))
    expect(
      draw({ ...view, brokers })
        .get('.replication')
        .text(),
    ).toMatch(/12\ss/)
  })

  it('shows refusals and no loss under the same failure with a minimum of 3', () => {
    for (const view of cueViewsByScenario.get('kafka-min-three-saturated')!.slice(1)) {
      const scene = draw(view)
      expect(framesOf(scene)).toEqual([expect.stringMatching(/^bad/)])
      expect(scene.get('.terminal').text()).toContain('NOT_ENOUGH_REPLICAS')
      expect(scene.find('.lost-record').exists()).toBe(false)
    }
  })

  it.each(LAYOUTS)('frames each run of neighbours in the ISR, with one count: %j', props => {
    const scattered = draw(withIsr(viewOf('kafka-two-two', 0), ['b2', 'b3', 'b4']), props)
    expect(framesOf(scattered)).toEqual(['good b2', 'good b3 b4'])
    expect(scattered.findAll('.isr-count').map(count => count.text())).toEqual([stating(3)])
    // b3 is on C, between the two others.
    expect(framesOf(draw(withIsr(viewOf('kafka-three-sites', 0), ['b1', 'b2']), props))).toEqual(['good b1', 'good b2'])
  })

  it('has an amber frame that counts the members that are down', () => {
    const view = viewOf('kafka-two-two', 0)
    const brokers = view.brokers.map(each => (each.site === 'B' ? { ...each, status: 'down' as const } : each))
    const scene = draw({ ...view, brokers })
    expect(framesOf(scene)).toEqual(['warning b1 b2 b3 b4'])
    expect(scene.get('.isr-count').text()).toEqual(stating(2, 'panne'))
  })

  it('shows the minimum in force when it changes during the run', () => {
    expect(draw(viewOf('kafka-min-three', 2)).text()).toContain('min.insync.replicas=3')
    expect(draw(viewOf('kafka-min-three', 3)).text()).toContain('min.insync.replicas=2')
  })

  it('opens menus by mouse and keyboard, only when interactive', async () => {
    const scene = draw(viewOf('kafka-two-two', 0))
    await scene.findAll('.broker')[0].trigger('click')
    await scene.findAll('.partition')[0].trigger('keydown', { key: 'Enter' })
    expect(scene.emitted('open')!.map(([target]) => target)).toEqual([
      { kind: 'machine', name: 'b1' },
      { kind: 'partition', name: 'commandes' },
    ])
    const nonInteractive = draw(viewOf('kafka-two-two', 0), { interactive: false })
    await nonInteractive.findAll('.broker')[0].trigger('click')
    expect(nonInteractive.emitted('open')).toBeUndefined()
    expect(nonInteractive.find('[tabindex]').exists()).toBe(false)
  })
})

describe('menu items', () => {
  it('are valid actions at every cue', () => {
    for (const views of cueViewsByScenario.values()) {
      for (const view of views) {
        for (const target of targetsOf(view)) {
          expect(titleOf(target).length).toBeGreaterThan(0)
          for (const item of menuItemsFor(view, target))
            if ('action' in item) expect(kafka.validateAction(item.action), item.label).toBeNull()
        }
      }
    }
  })

  it('give a broker no second name, which a slide’s labels could contradict', () => {
    const [stop] = menuItemsFor(viewOf('kafka-three-sites', 0), { kind: 'machine', name: 'b2' })
    expect(stop.label).toEqual(stating('b2'))
  })

  it('offer only to repair a link that is not drawn', () => {
    const view = viewOf('kafka-two-two', 0)
    expect(targetsOf(view).filter(({ kind }) => kind === 'link')).toEqual([{ kind: 'link', from: 'A', to: 'B' }])
    const cut = { ...view, links: view.links.map(link => ({ ...link, cut: 'forward' as const })) }
    const items = menuItemsFor(cut, { kind: 'link', from: 'A', to: 'Clients' })
    expect(items).toMatchObject([{ action: { type: 'heal' } }])
  })

  it('include an unclean election without a leader, and a lower minimum when writes are refused', () => {
    // Site A is destroyed at cue 3 of `kafka-two-two`. Writes are refused at cue 2 of `kafka-min-three`.
    const labels = (view: KafkaView) => menuItemsFor(view, { kind: 'partition', name: 'commandes' }).map(o => o.label)
    expect(labels(viewOf('kafka-two-two', 3))).toContain('Forcer une élection «\u00a0unclean\u00a0»')
    expect(labels(viewOf('kafka-two-two', 0))).not.toContain('Forcer une élection «\u00a0unclean\u00a0»')
    expect(labels(viewOf('kafka-min-three', 2))).toContain('Abaisser le minimum à 2')
  })
})

it('panels and descriptions are complete and use Kafka’s error names', () => {
  const messages = mount(Messages, { props: { view: viewOf('kafka-min-three', 2) } })
  expect(messages.text()).toContain('NOT_ENOUGH_REPLICAS')
  const partitions = mount(Partitions, { props: { view: viewOf('kafka-controllers-lost', 1) } })
  expect(partitions.get('p.bad').text()).toEqual(stating(1, 3, 'en marche', 2, 'nécessaires', 'aucun actif'))
  for (const views of cueViewsByScenario.values()) {
    for (const view of views) {
      const { lead, tables, lists } = describeScene(view)
      expect([lead, ...tables.flatMap(t => t.rows.flat()), ...lists.flatMap(l => l.items)].join(' ')).not.toMatch(
        /undefined|NaN/,
      )
      for (const { headings, rows } of tables) for (const row of rows) expect(row).toHaveLength(headings.length)
    }
  }
})
