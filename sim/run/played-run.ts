/** Shares a scenario's run between the checks, since playing it is most of their time. */
import { cueInstant, frameAt, openRun } from './run.ts'
import type { Scenario } from './scenario.ts'
import { loadWorld } from './worlds.ts'

type Run = ReturnType<typeof openRun>

const runs = new WeakMap<Scenario, Run>()

export async function runOf(scenario: Scenario): Promise<Run> {
  if (!runs.has(scenario)) runs.set(scenario, openRun(await loadWorld(scenario.world), scenario))
  return runs.get(scenario)!
}

export const viewAtClick = (run: Run, click: number): unknown => frameAt(run, cueInstant(run, click)).view
