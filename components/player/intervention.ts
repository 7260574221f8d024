/** Reads the faults and the interventions among a run's actions. */
import type { Micros } from '../../sim/ui/numbers.ts'
import type { Run } from '../../sim/ui/run.ts'

/** There was a fault, and since then no repair and no administration. */
export function hadNoIntervention({ world, recorder, actions }: Run, at: Micros): boolean {
  const kinds = actions.filter(a => a.at <= at).map(({ action }) => world.classifyAction(recorder.state, action).kind)
  const firstFaultIndex = kinds.indexOf('fault')
  return (
    firstFaultIndex >= 0 && !kinds.slice(firstFaultIndex).some(kind => kind === 'repair' || kind === 'intervention')
  )
}

export const lastFaultOf = ({ world, recorder, actions }: Run, at: Micros) =>
  actions.findLast(each => each.at <= at && world.classifyAction(recorder.state, each.action).kind === 'fault')
