/** Plays the talk's scripted etcd scenarios and checks which writes are shown as lost, and when. */
import { expect, it } from 'vitest'
import { scenarios } from '../../../../tests/support/scenarios.ts'
import { cueInstant, frameAt, openRun, playStory } from '../../../run/run.ts'
import type { EtcdView } from '../view/view.ts'
import { etcd } from '../world.ts'

/** Plays a scenario to its end and lists the lost writes at each cue. */
function lostWritesByCue(id: string): string[] {
  const scenario = scenarios.find(s => s.id === id)!
  const run = openRun(etcd, scenario)
  playStory(run)
  return run.cues.map((_, cue) =>
    (frameAt(run, cueInstant(run, cue)).view as EtcdView).clients
      .flatMap(c => c.requests)
      .filter(r => r.lost)
      .map(r => `${r.label} ${r.outcome}`)
      .join(', '),
  )
}

it.each([
  ['uncommitted-lost', 'x=7 unknown', 'a new leader overwrote an unacknowledged write'],
  ['two-sites-cut', 'x=7 waiting', 'the majority overwrote a pending write'],
  ['split-brain', 'x=9 ok, x=10 ok', 'a forced cluster removed the members that held acknowledged writes'],
])('%s shows %s as lost only at its last cue: %s', (id, lost) => {
  const cues = lostWritesByCue(id)
  expect(cues.at(-1)).toBe(lost)
  expect(cues.slice(0, -1).join('')).toBe('')
})

it.each(['leader-lost', 'bootstrap', 'majority-lost', 'follower-lost', 'recovery'])('%s shows no lost write', id => {
  expect(lostWritesByCue(id).join('')).toBe('')
})
