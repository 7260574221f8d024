/**
 * The lab's banner must agree with the scene under it. This draws every world after the faults that its menus offer,
 * and reads the colours of the drawing, so it shares no rule with the verdicts.
 */
import { expect, it } from 'vitest'
import { challenges } from '../../sim/catalogue/challenges.ts'
import { cueInstant, dryRunAction, frameAt, openRun } from '../../sim/run/run.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import type { EtcdView } from '../../sim/ui/etcd.ts'
import { isLongSuite } from '../../tests/support/amount.ts'
import { drawPicture } from '../../tests/support/explore/picture.ts'
import { bannerAgreesWithColours } from '../../tests/support/explore/properties.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { customClusterScenario, DEFAULT_CUSTOM_CLUSTER } from '../lab/custom-cluster.ts'
import { commandsOf } from '../player/command-list.ts'
import type { AnyRenderer } from './renderer.ts'
import { loadRenderer, WORLDS } from '../player/worlds.ts'
import { tallyOf } from './etcd/tally.ts'

const SECOND = 1_000_000
const FAULTS = isLongSuite() ? /^(?:crash|pause|isolate|cut|throttle|delay|lose-|stop-)/ : /^(?:lose-site|cut)$/

async function disagreementAt(renderer: AnyRenderer, view: unknown, at: number): Promise<string[]> {
  const [verdict, picture] = [renderer.verdictOf(view, at), await drawPicture(renderer, view, at)]
  return [bannerAgreesWithColours({ verdict, picture }) ?? []].flat()
}

/** Checks each cue, then one fault of each type played at the first cue that has a healthy verdict. */
async function disagreementsOf(scenario: Scenario, secondsAfterFault: readonly number[]): Promise<string[]> {
  const [world, renderer] = [await loadWorld(scenario.world), await loadRenderer(scenario.world)]
  const run = openRun(world, scenario)
  const cues = scenario.story.filter(step => 'cue' in step).map((_, cue) => cueInstant(run, cue))
  const found: string[] = []
  const check = async (played: typeof run, at: number, label: string) =>
    found.push(...(await disagreementAt(renderer, frameAt(played, at).view, at)).map(each => `${label}: ${each}`))
  for (const [cue, at] of cues.entries()) await check(run, at, `${scenario.id}, cue ${cue}`)
  const start = [...cues, 5 * SECOND].find(at => renderer.verdictOf(frameAt(run, at).view, at).tone === 'good')
  if (start === undefined || secondsAfterFault.length === 0) return found
  const items = commandsOf(renderer, frameAt(run, start).view).flatMap(group => group.items)
  for (const { label, action } of new Map(items.map(item => [item.action.type, item])).values()) {
    if (!FAULTS.test(action.type) || dryRunAction(run, start, action) !== null) continue
    const branch = openRun(world, scenario, [{ at: start, id: 'fault', action }])
    for (const seconds of secondsAfterFault)
      await check(branch, start + seconds * SECOND, `${scenario.id}, ${seconds} s after “${label}”`)
  }
  return found
}

it.each(Object.keys(WORLDS))('%s: the banner agrees with the scene', async world => {
  const all = [
    customClusterScenario(DEFAULT_CUSTOM_CLUSTER, 1),
    ...challenges.map(({ scenario }) => scenario),
    ...scenarios,
  ].filter(scenario => scenario.world === world)
  expect(all.length).toBeGreaterThan(0)
  const found: string[] = []
  // The long suite checks the cues of every scenario, and the faults of the first four.
  for (const [i, scenario] of (isLongSuite() ? all : all.slice(0, 1)).entries())
    found.push(...(await disagreementsOf(scenario, isLongSuite() ? (i < 4 ? [0.2, 3, 20] : []) : [3])))
  expect(found).toEqual([])
})

it('never calls Kafka healthy while a saturated link delays its copies and its orders', async () => {
  const { scenario } = challenges.find(challenge => challenge.scenario.world === 'kafka')!
  const [world, renderer] = [await loadWorld('kafka'), await loadRenderer('kafka')]
  const scripted = openRun(world, scenario)
  const start = cueInstant(scripted, 0)
  const { action } = commandsOf(renderer, frameAt(scripted, start).view)
    .flatMap(group => group.items)
    .find(item => item.action.type === 'throttle')!
  const run = openRun(world, scenario, [{ at: start, id: 'saturate', action }])
  for (let at = start + 10 * SECOND; at <= start + 90 * SECOND; at += 10 * SECOND)
    expect(renderer.verdictOf(frameAt(run, at).view, at).tone, `at ${at}`).not.toBe('good')
})

it('counts the same votes in the banner and in the picture once 2/1/1 has lost A', async () => {
  const [world, renderer] = [await loadWorld('etcd'), await loadRenderer('etcd')]
  const scenario = customClusterScenario({ ...DEFAULT_CUSTOM_CLUSTER, membersPerSite: [2, 1, 1] }, 1)
  const run = openRun(world, scenario, [{ at: 5 * SECOND, id: 'loss', action: { type: 'lose-site', site: 'A' } }])
  for (let at = 9 * SECOND; at < 12 * SECOND; at += 1_000) {
    const { view } = frameAt<EtcdView>(run, at)
    expect([renderer.verdictOf(view, at).detail, tallyOf(view, at).votes]).toEqual([
      expect.stringMatching(/^2 voix/),
      2,
    ])
  }
})
