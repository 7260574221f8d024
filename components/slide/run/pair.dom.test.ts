/** Tests the slide that shows two runs side by side. Each click leads to the next cue. */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { sampleForSuite } from '../../../tests/support/amount.ts'
import { scenarios } from '../../../tests/support/scenarios.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'
import { cueInstant } from '../../../sim/run/run.ts'
import { loadWorldOf, runOf } from '../../player/playback/runs.ts'
import { clicks, isPrintMode, resetSlide } from '../../../tests/support/slidev-client.ts'
import { loadRenderer, WORLDS } from '../../player/worlds.ts'
import PairRun from './PairRun.vue'
import PairScene from '../../player/pair/PairScene.vue'
import { waitFor } from '../../../tests/support/wait-for.ts'

/**
 * The same incident with a quorum (left) and without (right). Click 1 cuts the link between A (m1, m2) and B (m3). At
 * click 2, A writes x=9 and B x=7; click 3 shows the outcome, and click 4 heals the link.
 */
const pairedScenarios = ['one-majority', 'split-brain-no-quorum'].map(id => scenarios.find(s => s.id === id)!)
let run: VueWrapper

beforeEach(async () => {
  for (const story of pairedScenarios) {
    await loadWorldOf(story)
    await loadRenderer(story.world)
  }
})
afterEach(() => run.unmount())

async function mountPair(frontmatter: Record<string, unknown> = {}): Promise<void> {
  resetSlide({ scenario: pairedScenarios[1].id, beside: pairedScenarios[0].id, still: true, ...frontmatter })
  run = mount(PairRun)
  await flushPromises()
}

const onEachSide = (selector: string) => run.findAll('svg.scene').map(side => side.findAll(selector).map(e => e.text()))

it('shows both runs at the click’s cue, forwards and backwards', async () => {
  await mountPair()
  // For each click and each side, the value of x on m1, m2 and m3.
  const values = [
    ['', ''],
    ['', ''],
    ['', ''],
    ['99', '997'],
    ['999', '777'],
  ]
  for (const click of [0, 1, 2, 3, 4, 2]) {
    clicks.value = click
    await flushPromises()
    expect(onEachSide('.value').map(texts => texts.map(text => text.at(-1)).join(''))).toEqual(values[click])
    expect(run.findAll('.run-caption p').map(p => p.text())).toEqual(pairedScenarios.map(story => cuesOf(story)[click]))
  }
})

it('draws the partition on both sides, and a second leader only in the store without a quorum', async () => {
  await mountPair()
  expect(run.findAll('.link.cut')).toHaveLength(0)
  clicks.value = 1
  await flushPromises()
  expect(run.findAll('.link.cut')).toHaveLength(2)
  expect(onEachSide('.crown').map(crowns => crowns.length)).toEqual([1, 2])
  expect(onEachSide('.consequence').map(([text]) => text === 'deux leaders')).toEqual([false, true])
})

it('applies a user action to both runs and hides the scenario’s captions', async () => {
  await mountPair({ still: false })
  await run.get('.link').trigger('click')
  await run.get('[role="menuitem"]').trigger('click')
  await waitFor(() => expect(run.findAll('.link.cut')).toHaveLength(2))
  for (const story of pairedScenarios) expect(run.get('.run-caption').text()).not.toContain(cuesOf(story)[0])
})

it('has no buttons in print', async () => {
  await mountPair({ still: false })
  isPrintMode.value = true
  await flushPromises()
  expect(run.findAll('a.story-link, .scene [role="button"]')).toHaveLength(0)
})

it('says which scenario is unknown', async () => {
  await mountPair({ beside: 'one-minority' })
  expect(run.get('[role="alert"]').text()).toContain('one-minority')
})

it.each(sampleForSuite(Object.keys(WORLDS), 3))(
  'plays %s beside any world, each run at its own cues, with menus on both sides',
  async world => {
    const left = scenarios.find(each => each.world === world && cuesOf(each).length > 2)!
    const right = scenarios.find(each => each.world !== world && cuesOf(each).length === cuesOf(left).length)!
    for (const each of [left, right]) await Promise.all([loadWorldOf(each), loadRenderer(each.world)])
    await mountPair({ beside: left.id, scenario: right.id })
    for (const click of [0, 1, 2]) {
      clicks.value = click
      await flushPromises()
      const times = run
        .getComponent(PairScene)
        .props('sides')
        .map(side => side.frame.at)
      expect(times).toEqual([left, right].map(each => cueInstant(runOf(each, []), click)))
    }
    run.unmount()
    await mountPair({ beside: left.id, scenario: right.id, still: false })
    for (const side of run.findAll('svg.scene')) {
      await side.get(world === 'noquorum' ? '.link' : '.site-name[role="button"]').trigger('click')
      expect(run.findAll('[role="menuitem"]').length).toBeGreaterThan(0)
    }
    await run.get('[role="menuitem"]').trigger('click')
    expect(run.findAll('svg.scene')).toHaveLength(2)
    expect(run.find('[role="alert"]').exists()).toBe(false)
  },
)
