/**
 * Tests the drawing, menus and panels of the simulated Kafka cluster. The `kafka-two-two` and `kafka-min-three`
 * scenarios have one partition, « commandes », with two replicas on site A and two on B. Their min.insync.replicas are
 * 2 and 3.
 */
import { mount } from '@vue/test-utils'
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
import KitSite from '../kit/KitSite.vue'
import KitSiteMap from '../kit/KitSiteMap.vue'
import KitArrow from '../kit/KitArrow.vue'
import type { Point } from '../kit/layout.ts'
import type { KafkaLayout } from './layout.ts'
import { SHOP_RADIUS } from './routes.ts'
import KafkaCard from './KafkaCard.vue'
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
const viewOf = (id: string, cue: number) => cueViewsByScenario.get(id)![cue]
const draw = (view: KafkaView, extraProps = {}) =>
  mount(KafkaScene, { props: { view, at: 0, interactive: true, ...extraProps } })
const layoutOf = (scene: ReturnType<typeof draw>) => scene.getComponent(KitSiteMap).props('layout') as KafkaLayout
/** By site: the tone of its ISR frames, or '' without any. */
const isrTonesOf = (scene: ReturnType<typeof draw>) =>
  scene.findAllComponents(KafkaCard).map(card => (card.find('.isr').exists() ? card.props('tone') : ''))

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
    expect(isrTonesOf(healthy)).toEqual(['good', 'good'])
    // The size of the ISR is given once, on the leader's card.
    const countsOf = (scene: ReturnType<typeof draw>) =>
      scene.findAll('.card').map(card => /(\d) copie/.exec(card.text())?.[1])
    expect([healthy, onlyOnA, forced].map(countsOf)).toEqual([
      ['4', undefined],
      ['2', undefined],
      [undefined, '2'],
    ])
    expect(isrTonesOf(onlyOnA)).toEqual(['good', ''])
    expect(onlyOnA.findAll('.replica').map(log => log.findAll('.missing-record').length)).toEqual([0, 0, 3, 3])
    expect(onlyOnA.get('.outcome').text()).toEqual(stating(3, 'A', 'seul'))
    expect(destroyed.get('.replica').findAll('.lost-record')).toHaveLength(3)
    expect(destroyed.getComponent(KitSite).getComponent(KitIcon).props('name')).toBe('fire')
    expect(destroyed.find('.crown').exists()).toBe(false)
    expect(destroyed.text()).not.toContain('unclean')
    expect(forced.get('.terminal').text()).toContain('unclean')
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
      const scene = draw({ ...forced, clients, messages: [] }, { at: forced.brokers[0].stoppedAt + 20_000_000 })
      return [scene.find('.message[data-to=b1]').exists(), /20\ss/.test(scene.get('.card').text())]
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

  it('counts the records in one place, between the sites', () => {
    const results = cueViewsByScenario.get('kafka-two-two')!.map(view => draw(view).findAll('.outcome'))
    expect(results.map(each => each.length)).toEqual(results.map(() => 1))
    expect(new Set(results.map(([result]) => result.get('text').attributes('x')))).toEqual(new Set(['584']))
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

  describe.each([{}, { narrow: true }, { portrait: true }])('arrows: %j', props => {
    /** Each as “from → to”, from the pod or the site's card that its ends touch. */
    function arrowsIn(view: KafkaView) {
      const scene = draw(view, props)
      const { cards, shops } = layoutOf(scene)
      const pod = Object.values(shops)[0]
      const nameAt = ({ x, y }: Point) =>
        Math.hypot(x - pod.x, y - pod.y) < SHOP_RADIUS + 10
          ? 'pod'
          : Object.keys(cards).find(site => {
              const { x: left, y: top, width, height } = cards[site]
              const distance = Math.max(left - x, x - left - width, top - y, y - top - height)
              return distance > 0 && distance < 10
            })
      return scene
        .findAllComponents(KitArrow)
        .map(arrow => [0, -1].map(end => nameAt(arrow.props('points').at(end)!)).join(' → '))
        .sort()
    }

    it.each([
      ['kafka-two-two', ['A → B', 'pod → A']],
      ['kafka-three-sites', ['A → B', 'A → C', 'pod → A']],
    ])('go from the producer to the leader, and from the leader to each other site: %s', (id, arrows) => {
      expect(arrowsIn(viewOf(id, 0))).toEqual(arrows)
    })

    it('follow the new leader', () => {
      expect(arrowsIn(cueViewsByScenario.get('kafka-three-sites')!.at(-1)!)).toEqual(['B → C', 'pod → B'])
    })
  })

  it('says on the site that lags, and only there, that its replicas are late', () => {
    const view = viewOf('kafka-two-two', 0)
    const brokers = view.brokers.map(broker => ({
      ...broker,
      replicas: broker.replicas.map(replica => ({ ...replica, lag: broker.site === 'B' ? 12_000_000 : 0 })),
    }))
    const scene = draw({ ...view, brokers })
    expect(isrTonesOf(scene)).toEqual(['good', 'warning'])
    expect(scene.findAll('.card').map(card => /12\ss/.test(card.text()))).toEqual([false, true])
  })

  it('shows refusals and no loss under the same failure with a minimum of 3', () => {
    for (const view of cueViewsByScenario.get('kafka-min-three-saturated')!.slice(1)) {
      const scene = draw(view)
      expect(isrTonesOf(scene).filter(Boolean)).toEqual(['bad'])
      expect(scene.get('.terminal').text()).toContain('NOT_ENOUGH_REPLICAS')
      expect(scene.find('.lost-record').exists()).toBe(false)
    }
  })

  it('frames only the brokers that are in the ISR, and shows a dead one', () => {
    const view = viewOf('kafka-two-two', 0)
    const partitions = [{ ...view.partitions[0], isr: ['b1', 'b3', 'b4'] }]
    const brokers = view.brokers.map(each => (each.site === 'B' ? { ...each, status: 'down' as const } : each))
    const scene = draw({ ...view, partitions, brokers })
    const { boxes, cards } = layoutOf(scene)
    expect(scene.findAllComponents(KafkaCard).map(card => card.props('frames'))).toEqual([[boxes.b1], [cards.B]])
    expect(isrTonesOf(scene)).toEqual(['good', 'bad'])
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
