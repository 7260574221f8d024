/** Tests the slide that applies the same site failures to eight quorum-based systems. */
import { mount } from '@vue/test-utils'
import { nextTick } from 'vue'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { clearFigureOverrides } from '../../composables/run/overrides.ts'
import { clicks, isPrintMode, page, renderContext } from '../../test-support/slidev-client.ts'
import EightNames from './EightNames.vue'
import { captionOf, PRODUCTS, tileAriaLabel } from './quorum-systems.ts'
import { SITUATION_BY_CLICK, evaluateSystems } from '../../composables/study/quorums.ts'

const mountChart = () => mount(EightNames, { props: { alt: 'Les huit.' }, attachTo: document.body })
type Chart = ReturnType<typeof mountChart>
const tallies = (chart: Chart) => chart.findAll('.tally').map(t => t.text())
const caption = (chart: Chart) => chart.get('[role=status]').text()
const button = (chart: Chart, text: string) => chart.findAll('button').find(b => b.text() === text)!
const press = async (chart: Chart, ...texts: string[]) => {
  for (const text of texts) await button(chart, text).trigger('click')
}
const goTo = async (click: number) => {
  clicks.value = click
  await nextTick()
}

beforeEach(() => {
  clicks.value = 0
  page.value = 1
})
afterEach(() => {
  clearFigureOverrides()
  isPrintMode.value = false
  renderContext.value = 'slide'
  document.body.innerHTML = ''
})

describe('scripted clicks', () => {
  it('show no failure, A lost, B lost, then A lost out of three zones', async () => {
    const chart = mountChart()
    expect(chart.findAll('.tile b').map(b => b.text())).toEqual(Object.values(PRODUCTS).map(n => n.name))
    expect([caption(chart), ...new Set(tallies(chart))]).toEqual([
      'Deux sites\u00A0: les huit tiennent.',
      '3 sur 3 ✓',
      '5 sur 5 ✓',
    ])
    await goTo(1)
    expect([caption(chart), ...new Set(tallies(chart))]).toEqual([
      'Deux sites, A perdu\u00A0: les huit s’arrêtent.',
      '1 sur 3 ✕',
      '2 sur 5 ✕',
    ])
    await goTo(2)
    expect([caption(chart), ...new Set(tallies(chart))]).toEqual([
      'Deux sites, B perdu\u00A0: les huit tiennent.',
      '2 sur 3 ✓',
      '3 sur 5 ✓',
    ])
    await goTo(3)
    expect([caption(chart), ...new Set(tallies(chart))]).toEqual([
      'Trois zones, A perdue\u00A0: les huit tiennent. Sans B, ou sans C\u00A0: de même.',
      '2 sur 3 ✓',
      '3 sur 5 ✓',
    ])
  })

  it('draw each system’s nodes with a matching description', async () => {
    const chart = mountChart()
    expect(chart.findAll('.tile').map(t => t.findAll('.node').length)).toEqual([3, 3, 3, 6, 5, 3, 3, 5])
    expect(chart.findAll('.tile').map(t => t.findAll('.crown').length)).toEqual(Array.from({ length: 8 }, () => 1))
    await goTo(1)
    expect(chart.findAll('.tile .crown')).toHaveLength(0)
    expect(chart.findAll('.tile .sites')[5].attributes('aria-label')).toBe(
      'DRBD, nœuds\u00A0: A votant perdu, B votant, A témoin sans disque perdu. 1 sur 3, il en faut 2\u00A0: arrêt.',
    )
    await goTo(3)
    expect(chart.findAll('.tile .sites')[4].attributes('aria-label')).toBe(
      'Ceph, moniteurs\u00A0: A votant perdu, A votant perdu, B leader, B votant, C témoin. 3 sur 5, il en faut 3\u00A0: il tient.',
    )
  })
})

describe('user interaction', () => {
  it('losing two zones at once stops all systems; with time in between, MicroK8s, DRBD and Elasticsearch survive', async () => {
    await goTo(3)
    const chart = mountChart()
    expect(button(chart, 'Sans A').attributes('aria-pressed')).toBe('true')
    await press(chart, 'Sans C')
    expect(button(chart, 'Sans C').attributes('aria-pressed')).toBe('true')
    expect(caption(chart)).toBe('Trois zones, A et C perdues\u00A0: les huit s’arrêtent.')
    await press(chart, 'Revenir', 'Laisser le temps')
    expect(caption(chart)).toBe(
      'Trois zones, A perdue\u00A0: les huit tiennent. MicroK8s a promu un suppléant. Elasticsearch ne compte plus que 3 voix.',
    )
    await press(chart, 'Sans C')
    expect(caption(chart)).toBe(
      'Trois zones, A et C perdues\u00A0: seuls MicroK8s, DRBD et Elasticsearch tiennent. MicroK8s a promu un suppléant. Elasticsearch ne compte plus que 3 voix.',
    )
    expect(tallies(chart)).toEqual([
      '1 sur 3 ✕',
      '1 sur 3 ✕',
      '1 sur 3 ✕',
      '2 sur 3 ✓',
      '2 sur 5 ✕',
      '1 sur 1 ✓',
      '1 sur 3 ✕',
      '2 sur 3 ✓',
    ])
  })

  it('restoring DRBD’s diskless witness does not restore its quorum', async () => {
    await goTo(3)
    const chart = mountChart()
    await press(chart, 'Sans C', 'Sans C')
    expect(caption(chart)).toBe(
      'Trois zones, A perdue\u00A0: tous tiennent, sauf DRBD. DRBD\u00A0: un témoin sans disque ne rend pas un quorum perdu.',
    )
    await press(chart, 'Sans A')
    expect(caption(chart)).toBe('Trois zones\u00A0: les huit tiennent.')
  })

  it('is shared between instances and reset by the next click', async () => {
    const [chart, other] = [mountChart(), mountChart()]
    await press(chart, 'Trois zones', 'Sans B')
    expect(caption(other)).toBe('Trois zones, B perdue\u00A0: les huit tiennent. Sans A, ou sans C\u00A0: de même.')
    await goTo(1)
    expect(caption(chart)).toBe('Deux sites, A perdu\u00A0: les huit s’arrêtent.')
    expect(button(chart, 'Revenir')).toBeUndefined()
  })

  it('buttons do not take focus on a pointer press', async () => {
    const chart = mountChart()
    for (const b of chart.findAll('button')) {
      const event = new Event('pointerdown', { cancelable: true })
      b.element.dispatchEvent(event)
      expect(event.defaultPrevented, b.text()).toBe(true)
    }
  })

  it.each([
    [
      'print',
      () => {
        isPrintMode.value = true
      },
    ],
    [
      'a preview',
      () => {
        renderContext.value = 'previewNext'
      },
    ],
  ])('is ignored in %s, which has no buttons', async (_, enterMode) => {
    await press(mountChart(), 'Sans B')
    enterMode()
    const chart = mountChart()
    expect(caption(chart)).toBe('Deux sites\u00A0: les huit tiennent.')
    expect(chart.findAll('button')).toEqual([])
  })
})

it('produces complete captions for combinations of loss, restore and wait', () => {
  for (const { sites, moves } of SITUATION_BY_CLICK) {
    for (const more of [
      [],
      [{ type: 'wait' }],
      [{ type: 'lose', zone: 'B' }, { type: 'wait' }],
      [
        { type: 'lose', zone: 'B' },
        { type: 'restore', zone: 'A' },
      ],
    ] as const) {
      const situation = { sites, moves: [...moves, ...more] }
      expect(captionOf(situation)).toMatch(/^(Deux sites|Trois zones).*\.$/)
      for (const status of evaluateSystems(situation)) expect(tileAriaLabel(status)).not.toContain('undefined')
    }
  }
})
