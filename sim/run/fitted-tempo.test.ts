import { describe, expect, it } from 'vitest'
import { revisionOf } from '../formats/revisions.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { fittedTempoBetween } from './fitted-tempo.ts'
import { openRun, playStory } from './run.ts'
import type { Step } from './scenario.ts'
import { playbackLengthMs, playbackMsAt } from './tempo.ts'

const members = ['m1', 'm2', 'm3'].map(name => ({ name, site: 'A' }))
const crash: Step = { plus: 50_000, act: { type: 'crash', member: 'm1' } }
const restart: Step = { plus: 50_000, act: { type: 'restart', member: 'm1' } }
const elected: Step = { event: 'role-changed', where: { to: 'leader' }, plus: 20_000, cue: 'Élu.' }
const end: Step = { plus: 50_000, cue: 'Fin.' }

function click(steps: Step[], budgetMs: number) {
  const description = { sites: [{ name: 'A' }], links: [], members, clients: [], settings: { version: '3.4.23' } }
  const scenario = { id: 'a', title: 'a', world: 'etcd', seed: 17, description, story: [elected, ...steps] }
  const run = openRun(etcd, scenario)
  playStory(run)
  const tempo = fittedTempoBetween(run, run.cues[0].at, run.cues[1].at, budgetMs)
  return {
    scenario,
    lengthMs: playbackLengthMs(tempo),
    actionsMs: run.actions.map(({ at }) => playbackMsAt(tempo, at)),
  }
}

describe('a click without settings', () => {
  const natural = click([crash, elected], Infinity)

  it('stretches under a long sentence, without delaying its cause', () => {
    const stretched = click([crash, elected], 60_000)
    expect(stretched.lengthMs).toBeGreaterThan(1.3 * natural.lengthMs)
    expect(stretched.actionsMs).toEqual(natural.actionsMs)
  })

  it('speeds up under a slightly short sentence, instead of leaving its messages out', () => {
    const share = click([crash, elected], 0.8 * natural.lengthMs).lengthMs / natural.lengthMs
    expect(share).toBeGreaterThan(0.7)
    expect(share).toBeLessThan(0.8)
  })

  it('leaves time to see each of two causes', () => {
    const [first, second] = click([crash, restart, end], Infinity).actionsMs
    expect(second - first).toBeGreaterThan(800)
  })
})

describe('afterClick', () => {
  const timed = [crash, { ...restart, afterClick: 3_000_000 }, { ...end, afterClick: 3_500_000 }]

  it.each([1_000, 60_000])('sets when a step is seen, under a sentence of %i ms', budgetMs => {
    const { actionsMs, lengthMs } = click(timed, budgetMs)
    expect([Math.round(actionsMs[1]), Math.round(lengthMs)]).toEqual([3_000, 3_500])
  })

  it('never plays a step before the previous one', () => {
    expect(click([crash, timed[1], { ...end, afterClick: 1_000_000 }], 9_000).lengthMs).toBeCloseTo(3_000)
  })

  it('keeps shared links valid', () => {
    expect(revisionOf(click(timed, 0).scenario)).toBe(revisionOf(click([crash, restart, end], 0).scenario))
  })

  it('refuses a number of seconds without its unit', () => {
    expect(() => click([{ ...end, afterClick: 4 }], 0)).toThrow(/afterClick/)
  })
})
