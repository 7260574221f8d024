/** Reads an animation at any time, since two that share a clock do not have their steps at the same times. */
import { SECOND } from '../../kernel/time.ts'
import type { PlatformView, ServiceView } from '../../worlds/platform/view.ts'

export interface AnimationStep<View = unknown> {
  /** -1 before the loss. */
  readonly secondsSinceLoss: number
  /** Simulated time of the view, µs. */
  readonly at: number
  readonly caption: string
  readonly view: View
}

export interface LossAnimation {
  /** The id of the simulator that produced the views, which selects their renderer, or `members`. */
  readonly world: string
  readonly steps: readonly AnimationStep[]
  /** What the scene assumes beyond the input, in French. */
  readonly assumption?: string
}

/** The latest step, with its clocks moved on to that time. */
export function stepAt({ world, steps }: LossAnimation, secondsSinceLoss: number): AnimationStep {
  const step = steps.findLast(each => each.secondsSinceLoss <= secondsSinceLoss) ?? steps[0]
  const elapsedMicros = (secondsSinceLoss - step.secondsSinceLoss) * SECOND
  const view = world === 'platform' ? prolongOutage(step.view as PlatformView, elapsedMicros) : step.view
  return { ...step, secondsSinceLoss, at: step.at + elapsedMicros, view }
}

function prolongOutage(view: PlatformView, elapsedMicros: number): PlatformView {
  const { controlPlane, service } = view
  const downtime = controlPlane.downtime + (controlPlane.answers ? 0 : elapsedMicros)
  return {
    ...view,
    controlPlane: { ...controlPlane, downtime },
    service: service && prolongFailures(service, elapsedMicros),
  }
}

function prolongFailures(service: ServiceView, elapsedMicros: number): ServiceView {
  const { failed, rate, failingFor, down } = service
  if (failed === 0) return service
  return { ...service, failingFor: failingFor + elapsedMicros, down: failed === rate ? down + elapsedMicros : down }
}
