import { SECOND } from '../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../sim/ui/platform.ts'

const MIN_WAIT = 8 * SECOND

/** Whole seconds since the latest failure that still lasts, in µs. 0 if it is recent, or the time of day is drawn. */
export function skippedWaitOf({ vms, links, startsAt }: PlatformView, at: number): number {
  const since = Math.max(...vms.map(vm => vm.lostAt), ...links.map(link => link.cutAt ?? -1))
  if (startsAt !== null || since < 0 || at - since < MIN_WAIT) return 0
  return Math.floor((at - since) / SECOND) * SECOND
}
