import { until } from '@vueuse/core'
import { actionTimeOf } from '../../../sim/ui/run.ts'
import type { PlaybackController } from '../playback/usePlaybackController.ts'
import type { Repair } from './steps.ts'

/**
 * Applies each step once the previous one is in the run: the lab, or another window, may hold a change for a while.
 * All steps take the instant of the press, as in the trial from which the card knows their cost.
 */
export async function applyRepair(controller: PlaybackController<unknown>, repair: Repair): Promise<void> {
  const at = actionTimeOf(controller.run(), controller.now())
  for (const { action } of repair) {
    const before = controller.playback.value
    controller.actAt(action, at)
    if (controller.refusal.value) return
    await until(controller.playback).not.toBe(before)
    if (controller.run().log.at(-1)?.action.type !== action.type) return
  }
}
