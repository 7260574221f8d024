/** Tests the lab, the simulator's sandbox page, when a simulation reaches its maximum number of events. */
import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { mockMediaQueries } from '../../tests/support/media-queries.ts'
import { encodeLink } from '../../sim/formats/link.ts'
import { stating } from '../../tests/support/stating.ts'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER } from './custom-cluster.ts'
import Lab from './Lab.vue'
import { waitFor } from '../../tests/support/wait-for.ts'

vi.mock('../../sim/run/limits.ts', async original => ({ ...(await original<object>()), EVENT_LIMIT: 20_000 }))
mockMediaQueries(() => false)

// Unlike browsers, happy-dom fires hashchange on `replaceState`.
window.addEventListener('hashchange', event => event.stopImmediatePropagation(), { capture: true })
afterEach(() => history.replaceState(null, '', '#'))

it('stops at the event limit with a message, and stays usable', async () => {
  const errors = vi.spyOn(console, 'error')
  const scenario = customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, writesPerSecond: 50 }, 1)
  // Opens the lab at t = 60 s with no user actions.
  history.replaceState(
    null,
    '',
    `#${encodeLink({ scenario, seed: 1, settings: {}, log: [], at: 60_000_000 }, { whole: true })}`,
  )
  const page = mount(Lab, { attachTo: document.body })
  await waitFor(() => expect(page.find('.scene').exists()).toBe(true))
  const message = () => page.get('.refused').text()
  const playhead = () => Number(page.get('main').attributes('data-at'))
  const button = (name: string) => page.findAll('button').find(each => each.attributes('aria-label') === name)!
  const limitTime = playhead()
  const limitMessage = stating(scenario.id, 's’arrête', `${Math.floor(limitTime / 1e6)} s`, '…', 'd’événements')
  expect(message()).toEqual(limitMessage)
  expect(limitTime).toBeGreaterThan(5_000_000)
  expect(limitTime).toBeLessThan(60_000_000)
  expect(page.find('.timeline').exists()).toBe(true)
  // Stepping forward is refused, but stepping back works.
  await button('Événement suivant').trigger('click')
  expect([playhead(), message()]).toEqual([limitTime, stating('rien', 'dix secondes')])
  await button('Événement précédent').trigger('click')
  expect(playhead()).toBeLessThan(limitTime)
  // Playback stops at the limit.
  await button('Lire la suite').trigger('click')
  await waitFor(() => expect(message()).toEqual(limitMessage))
  await flushPromises()
  expect([playhead(), button('Lire la suite').exists()]).toEqual([limitTime, true])
  expect(page.find('[role=alert]').exists()).toBe(false)
  expect(errors).not.toHaveBeenCalled()
  page.unmount()
})
