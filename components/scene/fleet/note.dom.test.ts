import { expect, it } from 'vitest'
import { SECOND } from '../../../sim/kernel/time.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import type { FleetAction, FleetView } from '../../../sim/ui/fleet.ts'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { noteOf } from './note.ts'

const { world, scenario } = await frozenStart('two-clusters-failover', 0)
const lose = (site: string): FleetAction => ({ type: 'lose-site', site })
const restore = (site: string): FleetAction => ({ type: 'restore-site', site })

/** One action a minute. */
function noteAfter(cue: number, actions: readonly FleetAction[]) {
  const start = cueInstant(openRun(world, scenario), cue)
  const log = actions.map((action, i) => ({ at: start + i * 60 * SECOND, id: String(i), action }))
  const { view } = frameAt<FleetView>(openRun(world, scenario, log), start + actions.length * 60 * SECOND)
  return noteOf(view, { isLongWait: false, isAboutDns: false })!.text
}

it('keeps the wait before a promotion when the new primary has an outage of its own', () => {
  expect(noteAfter(3, [])).toMatch(/après 15\smin/)
  expect(noteAfter(3, [lose('B'), restore('B')])).toBe(noteAfter(3, []))
})

it('does not give an earlier outage as the wait before a promotion', () => {
  const cut: FleetAction = { type: 'cut', from: 'A', to: 'B' }
  const actions = [lose('A'), restore('A'), cut, { type: 'promote', site: 'B' } as const, lose('A')]
  expect(noteAfter(0, actions)).toBe('Vous avez promu B')
})
