/**
 * Tests the interactive board on which users place control planes on sites and see whether quorum holds. "2/1 −A" means
 * two on site A and one on B, with A lost. In bet mode the audience guesses the result.
 */
import { mount } from '@vue/test-utils'
import { nextTick } from 'vue'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { clicks, isPrintMode, page, renderContext } from '../../../tests/support/slidev-client.ts'
import { stating } from '../../../tests/support/stating.ts'
import Board from './Board.vue'

const placings = ['2/1', '2/2', '3/2 −A']
let name = 0
const mountBoard = (bet = false) =>
  mount(Board, { props: { name: `test ${name}`, placings, bet, alt: 'Deux sites.' }, attachTo: document.body })
const controlPlanes = (b: ReturnType<typeof mountBoard>) =>
  b.findAll('.control-plane').map(c => c.attributes('aria-label'))
const press = (b: ReturnType<typeof mountBoard>, label: string) =>
  b
    .findAll('button')
    .find(e => e.attributes('aria-label') === label || e.text() === label)!
    .trigger('click')

beforeEach(() => {
  name++
  clicks.value = 0
  page.value = 1
})
afterEach(() => {
  isPrintMode.value = false
  renderContext.value = 'slide'
  vi.restoreAllMocks()
  document.body.innerHTML = ''
})

describe('<Board>', () => {
  it('shows the placement of the current click', async () => {
    const b = mountBoard()
    expect(controlPlanes(b)).toEqual(['cp1, site A', 'cp2, site A', 'cp3, site B'])
    clicks.value = 2
    await nextTick()
    expect(controlPlanes(b)).toEqual([
      'cp1, site A, perdu',
      'cp2, site A, perdu',
      'cp3, site A, perdu',
      'cp4, site B',
      'cp5, site B',
    ])
    expect(b.get('.verdict').text()).toEqual(stating(2, 5, 3, 'perdu'))
  })

  it.each([
    ['3', 3 / 2],
    ['3 −1', 1],
    ['3 −2 −3', 1 / 2],
    ['2/2 −A', 2 / 3],
  ])('fills the bar of %s to its share of the quorum line, and hides it during a bet', (placing, share) => {
    const props = { name: `test ${name}`, placings: [placing], alt: '' }
    const bar = mount(Board, { props }).get('.vote-bar')
    const { x, width } = bar.get('.filled').attributes()
    expect(Number(width) / (Number(bar.get('line').attributes('x1')) - Number(x))).toBeCloseTo(share)
    expect(
      mount(Board, { props: { ...props, bet: true } })
        .find('.vote-bar')
        .exists(),
    ).toBe(false)
  })

  it('can be edited with buttons and the keyboard', async () => {
    const b = mountBoard()
    await press(b, 'Un control plane de plus sur B')
    expect(b.get('.verdict').text()).toEqual(stating(4, 4, 3, 'atteint'))
    await press(b, 'Perdre A')
    expect(b.get('.verdict').text()).toEqual(stating(2, 4, 3, 'perdu'))
    await press(b, 'Rétablir A')
    await b.findAll('.control-plane')[2].trigger('keydown', { key: 'Enter' })
    expect(controlPlanes(b)[2]).toBe('cp3, site B, perdu')
    await press(b, 'Site C')
    await press(b, 'Un control plane de plus sur C')
    expect(controlPlanes(b)).toContain('cp5, site C')
    await press(b, 'Revenir')
    expect(controlPlanes(b)).toEqual(['cp1, site A', 'cp2, site A', 'cp3, site B'])
  })

  it('discards edits on the next click', async () => {
    const b = mountBoard()
    await press(b, 'Perdre A')
    clicks.value = 1
    await nextTick()
    expect(controlPlanes(b)).toEqual(['cp1, site A', 'cp2, site A', 'cp3, site B', 'cp4, site B'])
  })

  it('shares edits between boards of the same name', async () => {
    const [one, two] = [mountBoard(), mountBoard()]
    await press(one, 'Perdre B')
    expect(two.get('.verdict').text()).toEqual(stating(2, 3, 2, 'atteint'))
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
  ])('shows the scripted placement without controls in %s', async (_, where) => {
    await press(mountBoard(), 'Perdre A')
    where()
    const b = mountBoard()
    expect(controlPlanes(b)).toEqual(['cp1, site A', 'cp2, site A', 'cp3, site B'])
    expect(b.findAll('button')).toEqual([])
    expect(b.findAll('[tabindex]')).toEqual([])
  })

  it('hides the quorum size in bet mode', async () => {
    const b = mountBoard(true)
    await press(b, 'Perdre A')
    expect(b.get('.verdict').text()).toEqual(stating(1, 3, 'décider'))
    expect(b.find('.tally').exists()).toBe(false)
    await press(b, 'Un control plane de plus sur B')
    expect(b.get('.placing').text()).toBe('2/2')
  })
})
