/** Sends users who have a `fallback` there while their own site fails its health check, and back when it passes. */
import { SECOND } from '../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { Code } from './events.ts'
import { answersUsers, type FleetState } from './state.ts'

/** How long a check must fail, or pass. Illustrative value. */
const CHECK_DURATION = 10 * SECOND

/** Makes `site` the first choice of a group that has a fallback. */
export function preferSite(group: FleetState['userGroups'][number], site: number): void {
  if (group.entrySites.length > 0) group.entrySites = [...new Set([site, ...group.entrySites])]
}

export function followHealthCheck(state: FleetState, kernel: Kernel, index: number): void {
  const group = state.userGroups[index]
  const site = group.entrySites.find(each => answersUsers(state, each)) ?? group.targetSite
  if (site === group.targetSite) group.targetConfirmedAt = kernel.now
  if (kernel.now - group.targetConfirmedAt < CHECK_DURATION) return
  group.targetSite = site
  recordEvent(kernel, Code.EntryMoved, index, site)
}
