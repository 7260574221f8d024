/** What a slide's picture says once the speaker has caused failures in it. */
import { mount } from '@vue/test-utils'
import { shallowRef } from 'vue'
import { expect, it } from 'vitest'
import { SECOND } from '../../../sim/kernel/time.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import type { PlatformAction, PlatformView } from '../../../sim/ui/platform.ts'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { HAS_USER_ACTED } from '../user-acted.ts'
import PlatformScene from './PlatformScene.vue'

/** Draws the first cue. `wait` then moves the same scene to some seconds after it. */
async function play(id: string, actions: readonly (readonly [seconds: number, action: PlatformAction])[]) {
  const { world, scenario } = await frozenStart(id, 0)
  const start = cueInstant(openRun(world, scenario), 0)
  const log = actions.map(([seconds, action], i) => ({ at: start + 1 + seconds * SECOND, id: String(i), action }))
  const run = openRun(world, scenario, log)
  const propsAt = (at: number) => ({ view: frameAt<PlatformView>(run, at).view, at, interactive: true })
  const hasUserActed = shallowRef(false)
  const scene = mount(PlatformScene, { props: propsAt(start), global: { provide: { [HAS_USER_ACTED]: hasUserActed } } })
  async function wait(seconds: number): Promise<string> {
    hasUserActed.value = true
    await scene.setProps(propsAt(start + seconds * SECOND))
    return scene
      .findAll('text')
      .map(text => text.text())
      .join(' ')
      .replaceAll(/\s+/g, ' ')
  }
  return { wait, verdictX: () => scene.get('.map-verdict text').attributes('x') }
}

it('leaves the API’s status in place when its site is lost, and says where the API answers', async () => {
  const { wait, verdictX } = await play('release-two-one', [[0, { type: 'lose-site', site: 'B' }]])
  const before = verdictX()
  expect(before).toBeDefined()
  expect(await wait(60)).toContain('L’API répond côté A')
  expect(verdictX()).toBe(before)
})

it('puts the API’s status in the same place whichever site is lost', async () => {
  const places = new Set()
  for (const site of ['A', 'B', 'C']) {
    const { wait, verdictX } = await play('room-chooses', [[0, { type: 'lose-site', site }]])
    expect((await wait(60)).includes('côté A'), site).toBe(site === 'B')
    places.add(verdictX())
  }
  expect(places.size).toBe(1)
})

it('says that the primary is stopping once everything is repaired, and what it is about to lose', async () => {
  const { wait } = await play('room-chooses', [
    [0, { type: 'lose-site', site: 'B' }],
    [70, { type: 'restore-site', site: 'B' }],
    [155, { type: 'cut', from: 'A', to: 'C' }],
    [240, { type: 'heal', from: 'A', to: 'C' }],
  ])
  const countIn = (text: string, words: string) =>
    Number(new RegExp(`([\\d ]+) achats ${words}`).exec(text)?.[1].replaceAll(' ', ''))
  const stopping = await wait(364)
  expect(stopping).toMatch(/le primaire ?s’arrête/)
  const lost = countIn(await wait(400), 'perdus')
  expect(lost - countIn(stopping, 'sur A seulement')).toBeLessThan(5)
  expect(lost).toBeGreaterThan(1_000)
})
