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
import SiteLane from '../lanes/SiteLane.vue'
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
    expect(healthy.get('.highlight').text()).toMatch(/4\D+4/)
    expect(onlyOnA.get('.highlight').text()).toMatch(/2\D+4/)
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
      return [scene.find('.message[data-to=b1]').exists(), scene.getComponent(SiteLane).props('waited')]
    })
    expect(waits).toEqual([
      [true, 20_000_000],
      [false, 0],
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

  it('keeps A, B and one outline of the ISR in place when a third site has a broker', () => {
    const [without, withBroker] = ['kafka-two-two', 'kafka-three-sites'].map(id => {
      const scene = draw(cueViewsByScenario.get(id)![0])
      const { width, height, sites } = scene.getComponent(KitSiteMap).props('layout')
      return [width, height, sites.A, sites.B, scene.findAll('.highlight').length]
    })
    expect(withBroker).toEqual(without)
  })

  it('shows refusals and no loss under the same failure with a minimum of 3', () => {
    for (const view of cueViewsByScenario.get('kafka-min-three-saturated')!.slice(1)) {
      const scene = draw(view)
      expect(scene.get('.highlight').text()).toMatch(/2\D+4/)
      expect(scene.get('.terminal').text()).toContain('NOT_ENOUGH_REPLICAS')
      expect(scene.find('.lost-record').exists()).toBe(false)
    }
  })

  it('frames each site’s brokers apart when the sites are stacked', () => {
    const view = viewOf('kafka-two-two', 0)
    const controllers = [...view.controllers, { ...view.controllers[0], name: 'k9', site: 'C' }]
    const withThirdSite = { ...view, sites: ['A', 'B', 'C'], controllers }
    expect([false, true].map(portrait => draw(withThirdSite, { portrait }).findAll('.highlight').length)).toEqual([
      1, 2,
    ])
    // Each frame holds two of the four replicas.
    for (const frame of draw(withThirdSite, { portrait: true }).findAll('.highlight'))
      expect(frame.text()).not.toContain('4')
    const brokers = view.brokers.map(each => (each.site === 'A' ? { ...each, status: 'down' as const } : each))
    const frames = draw({ ...withThirdSite, brokers }, { portrait: true }).findAll('.highlight')
    expect(frames.map(frame => frame.text().includes('panne'))).toEqual([true, false])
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
