/** Tests the button that clears what a rehearsal left behind before the real talk. */
import { mount } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { DEFAULT_VIEW_OPTIONS } from '../player/playback/playback.ts'
import { openSession, setSession, type Session } from '../windows/session.ts'
import { useBlackScreen } from '../windows/key-actions.ts'
import { createBroadcastBus } from '../../tests/support/fake-broadcast.ts'
import { drawingEnabled, drawingState } from '../../tests/support/slidev-client.ts'
import NewSession from './NewSession.vue'

const KEY = '4/election'
let session: Session
beforeEach(() => {
  session = openSession({
    deck: 'deck',
    isPresenter: () => true,
    position: () => ({ no: 1, clicks: 0 }),
    navigate: () => {},
    channel: createBroadcastBus().channel,
  })
  setSession(session)
  session.publishPlayback(KEY, {
    cue: 1,
    epoch: 'e',
    branches: [],
    branch: '',
    tombstones: [],
    speed: 'tempo', // Slows down around important events.
    viewOptions: DEFAULT_VIEW_OPTIONS,
    from: 0,
    startedAt: null,
    to: null,
    version: 3,
    author: 'x',
  })
  useBlackScreen().set(true)
  Object.assign(drawingState, { 3: '<path d="M0 0h9"/>', 12: '<path d="M0 0v9"/>' })
})
afterEach(() => {
  setSession(null)
  session.close()
})

function mountButton() {
  const panel = mount(NewSession)
  const press = (name: string) =>
    panel
      .findAll('button')
      .find(each => each.text() === name)!
      .trigger('click')
  return { panel, press }
}
const remainingState = () => [Object.keys(session.playbacks), useBlackScreen().value.value]

it('asks for confirmation and clears nothing when cancelled', async () => {
  const { panel, press } = mountButton()
  await press('Nouvelle séance…')
  expect(remainingState()).toEqual([[KEY], true])
  await press('Garder')
  expect(panel.findAll('button')).toHaveLength(1)
  expect(remainingState()).toEqual([[KEY], true])
  expect(panel.emitted('begin')).toBeUndefined()
})

it('clears runs, drawings and the black screen, requests a timer reset and confirms', async () => {
  const { panel, press } = mountButton()
  await press('Nouvelle séance…')
  drawingEnabled.value = true
  await press('Effacer')
  expect(drawingEnabled.value).toBe(false)
  expect(remainingState()).toEqual([[], false])
  expect(Object.values(drawingState)).toEqual(['', ''])
  expect(panel.emitted('begin')).toHaveLength(1)
  expect(panel.get('[role="status"]').text()).toBe('Tout est au départ.')
  expect(panel.findAll('button')).toHaveLength(1)
})
