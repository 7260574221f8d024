import { SECOND } from '../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { podGroupingOf } from './contents.ts'

const MIN_WAIT = 12 * SECOND

/** Whether the roof of a lost site says for how long it has been off. */
export const hasClockOnRoof = (view: PlatformView) => podGroupingOf(view) !== 'site' || view.entryPoint !== undefined

/** Whole seconds since a failure that still lasts, in µs. 0 if it is recent, or another clock is drawn. */
export function skippedWaitOf(view: PlatformView, at: number, failure: 'first' | 'latest'): number {
  const { vms, links, sites, startsAt } = view
  if (startsAt !== null || (hasClockOnRoof(view) && sites.some(site => site.lost))) return 0
  const times = [...vms.map(vm => vm.lostAt), ...links.map(link => link.cutAt ?? -1)].filter(time => time >= 0)
  const since = failure === 'first' ? Math.min(...times) : Math.max(...times)
  if (times.length === 0 || at - since < MIN_WAIT) return 0
  return Math.floor((at - since) / SECOND) * SECOND
}
