import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { drawnPrimaryOf, hasReachableMajority, isSiteLost } from '../contents.ts'
import type { SiteLayout } from './layout.ts'

/** The operator needs the API once its primary is down. */
export function isOperatorCalling(view: PlatformView, { site, pods, hasOperatorOnTop }: SiteLayout) {
  const { operatorLeader = '' } = view.managedDatabase ?? {}
  const isHere = pods.some(({ name }) =>
    view.operatorBlocked
      ? view.pods.some(pod => pod.name === name && pod.workload === view.operator)
      : name === operatorLeader,
  )
  const isPrimaryDown = !view.pods.some(pod => pod.name === drawnPrimaryOf(view) && pod.alive)
  // The loss of the whole API is seen before the call that it leaves unanswered.
  const isJustLost = !hasReachableMajority(view) && view.controlPlane.downtime === 0
  const isNeeded = view.operatorBlocked || (isPrimaryDown && !isJustLost)
  return isHere && isNeeded && !isSiteLost(view, site) && hasOperatorOnTop
}

/** The operator promotes a replica only once Kubernetes has seen that the primary's node is lost. Empty otherwise. */
export function promotionWaitText(view: PlatformView, site: string): string {
  const primary = view.pods.find(pod => pod.name === drawnPrimaryOf(view))
  const node = view.nodes.find(({ name }) => name === primary?.node)
  if (!view.operator || !view.controlPlane.answers || node?.site !== site || !isSiteLost(view, site)) return ''
  return node.ready ? 'panne pas encore constatée' : 'panne constatée'
}
