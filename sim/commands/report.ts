/** The report of a run for the CLI and the package API: its events and any invariant violations. */
import { runChecked, createMonitor, type Violation } from '../check/properties.ts'
import { labelEvent, type LabelledEvent } from '../kernel/labelled-event.ts'
import { hashOf, checkpointOf, rowAt } from '../kernel/trace.ts'
import type { Micros } from '../kernel/time.ts'
import { createEngine } from '../kernel/world.ts'
import type { Run } from '../run/run.ts'

export interface Summary {
  readonly type: 'summary'
  readonly hash: string
  readonly virtualMs: number
  readonly messages: number
  readonly violations: readonly Violation[]
}

/**
 * Replays a run on a new engine, checking the world's invariants after every event.
 *
 * @param run must be recorded up to `end`
 * @param end instant to play to, µs; the replay stops at the first violation
 */
export function createRunReport(
  run: Run,
  end: Micros,
): { readonly events: () => Generator<LabelledEvent>; readonly summary: Summary } {
  const { world, scenario } = run
  const engine = createEngine(world, scenario.description, { seed: scenario.seed, keepTrace: true })
  // Checkers are stateful, so the same ones must cover the whole run.
  const monitor = createMonitor(world)
  const violations: Violation[] = []
  for (const { at, action } of run.actions) {
    if (at > end) break
    if (violations.length === 0) violations.push(...runChecked(engine, at, monitor).violations)
    world.act(engine.state, engine.kernel, action)
  }
  if (violations.length === 0) violations.push(...runChecked(engine, end, monitor).violations)
  const { trace } = engine.kernel
  let messages = 0
  for (let rowIndex = 0; rowIndex < trace.count; rowIndex++)
    if (world.eventTypes[rowAt(trace, rowIndex).code].name === world.messageSentEvent) messages++
  return {
    *events() {
      for (let rowIndex = 0; rowIndex < trace.count; rowIndex++) yield labelEvent(engine, rowAt(trace, rowIndex))
    },
    summary: { type: 'summary', hash: hashOf(checkpointOf(trace)), virtualMs: end / 1_000, messages, violations },
  }
}
