import type { PlatformView } from '../../../sim/ui/platform.ts'
import { hasReachableMajority, isSiteLost } from './contents.ts'
import type { SiteLayout } from './layout.ts'

/** The operator needs the API once its primary is down. The call stays drawn after the promotion. */
export function isOperatorCalling(view: PlatformView, { site, pods, hasOperatorOnTop }: SiteLayout) {
  const { operatorLeader = '', promotionCount = 0 } = view.managedDatabase ?? {}
  const isHere = pods.some(({ name }) =>
    view.operatorBlocked
      ? view.pods.some(pod => pod.name === name && pod.workload === view.operator)
      : name === operatorLeader,
  )
  const isPrimaryDown = !view.pods.some(pod => pod.name === view.primary && pod.alive)
  // The loss of the whole API is seen before the call that it leaves unanswered.
  const isJustLost = !hasReachableMajority(view) && view.controlPlane.downtime === 0
  const isNeeded = view.operatorBlocked || (isPrimaryDown ? !isJustLost : promotionCount > 0)
  return isHere && isNeeded && !isSiteLost(view, site) && hasOperatorOnTop
}
