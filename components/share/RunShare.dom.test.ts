import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import {
  advanceTimers,
  displayedTime,
  goToClick,
  member,
  mountLoadedRun,
  registerSlideHooks,
  run,
} from '../../tests/support/slide-run.ts'
import { currentRun } from '../player/playback/current-run.ts'
import { loadRenderer } from '../player/worlds.ts'
import RunShare from './RunShare.vue'

registerSlideHooks()

async function share() {
  const props = { renderer: await loadRenderer('etcd'), controller: currentRun.value! }
  return mount(RunShare, { props, global: { stubs: { SharePanel: true } } })
}

async function isAdvancing(): Promise<boolean> {
  await advanceTimers(100)
  const before = displayedTime()
  await advanceTimers(1000)
  return displayedTime() > before
}

async function stopMember(): Promise<void> {
  await mountLoadedRun()
  await member('m1').trigger('click')
  await run.get('[role="menuitem"]').trigger('click')
}

it('pauses a run while it is shared, and resumes it afterwards', async () => {
  await stopMember()
  const dialog = await share()
  expect(await isAdvancing()).toBe(false)
  dialog.unmount()
  expect(await isAdvancing()).toBe(true)
})

it('leaves a run paused if it was', async () => {
  await mountLoadedRun()
  const dialog = await share()
  dialog.unmount()
  expect(await isAdvancing()).toBe(false)
})

it('stays at the cue to which the clicker has moved meanwhile', async () => {
  await stopMember()
  const dialog = await share()
  await goToClick(1)
  dialog.unmount()
  expect(await isAdvancing()).toBe(false)
})
