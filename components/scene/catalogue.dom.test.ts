/**
 * Checks the drawing rules of docs/drawing.md on the built-in scenarios, rendered as on a slide. Each click plays to
 * the next cue at 'tempo' speed, which slows down around important events.
 */
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { beforeAll, describe, expect, it } from 'vitest'
import { scenarios } from '../../tests/support/scenarios.ts'
import { frameAt, openRun, playStory, type Run } from '../../sim/run/run.ts'
import { fittedTempoBetween } from '../../sim/run/fitted-tempo.ts'
import { playbackLengthMs, virtualTimeAt } from '../../sim/run/tempo.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { sampleForSuite } from '../../tests/support/amount.ts'
import type { AnyRenderer } from './renderer.ts'
import { loadRenderer } from '../player/worlds.ts'

/** The shapes and words that the audience sees. A running clock does not count as something happening. */
const visibleContent = (markup: string) => markup.replaceAll(/ aria-[\w-]+="[^"]*"|>\d+\sh\s\d+</g, '')

// Samples 12 scenarios in `npm test`; `npm run test:long` checks them all.
describe.each(sampleForSuite(scenarios, 12))('$id', scenario => {
  let run: Run
  let renderer: AnyRenderer
  let markupAtCues: string[]

  const draw = (at: number) =>
    renderToString(h(renderer.scene, { view: frameAt(run, at).view, at, interactive: false }))

  beforeAll(async () => {
    run = openRun(await loadWorld(scenario.world), scenario)
    renderer = await loadRenderer(scenario.world)
    playStory(run)
    markupAtCues = await Promise.all(run.cues.map(({ at }) => draw(at)))
  })

  it('keeps the canvas and the sites in place between clicks', () => {
    const places = markupAtCues.map(markup =>
      markup.match(/viewBox="[^"]*"|(?<=class="site[ "][^<]*<rect )x="[^"]*"/g)!.join(),
    )
    expect([...new Set(places)]).toEqual([places[0]])
  })

  it('uses no fading, literal colour or missing value', () => {
    expect(markupAtCues.flatMap(markup => markup.match(/opacity|="#[\da-f]+"|NaN|undefined/g) ?? [])).toEqual([])
  })

  it('changes the picture or reaches the cue within a second of each click', async () => {
    for (const [previous, cue] of run.cues.slice(1).entries()) {
      const tempo = fittedTempoBetween(run, run.cues[previous].at, cue.at, Infinity)
      let changed = playbackLengthMs(tempo) <= 1_000
      for (let ms = 1_000; ms > 0 && !changed; ms -= 200)
        changed = visibleContent(await draw(virtualTimeAt(tempo, ms))) !== visibleContent(markupAtCues[previous])
      expect.soft(changed, `click ${previous + 1}`).toBe(true)
    }
  })
})
