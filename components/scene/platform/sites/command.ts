/** The latest kubectl command: the control plane that has it, and the other members whose answers it needs. */
import { COMMAND_ANIMATION, COMMIT_ANIMATION, type PlatformView, type VmView } from '../../../../sim/ui/platform.ts'
import { listText } from '../../topology/labels.ts'
import { areLinked, hasSpreadControlPlanes, isSiteLost, reachableVoters } from '../contents.ts'

export const latestRequestOf = ({ clients }: PlatformView) =>
  clients
    .flatMap(({ site, requests }) => requests.map(request => ({ ...request, site })))
    .sort((a, b) => a.id - b.id)
    .at(-1)

/** Null unless the command waits, or its reply still agrees with the API's state. A lost site sends none. */
export function commandOf(view: PlatformView, at: number) {
  const request = latestRequestOf(view)
  if (!request || isSiteLost(view, request.site)) return null
  const { site, sentAt, label, outcome } = request
  if (outcome !== 'waiting' && (outcome === 'ok') !== view.controlPlane.answers) return null
  const receiver = receiverOf(view, site)
  if (!receiver) return null
  const version = /:(v\d+)$/.exec(label)?.[1]
  const progress = Math.min(1, (at - sentAt) / COMMAND_ANIMATION.virtualDuration)
  const commitProgress = Math.min(
    1,
    (at - sentAt - COMMAND_ANIMATION.virtualDuration) / COMMIT_ANIMATION.virtualDuration,
  )
  // Who answered can be told from the view only until a machine or a link changes.
  const isUnchanged = [...view.vms.map(vm => vm.since), ...view.links.map(link => link.cutAt ?? 0)].every(
    t => t <= sentAt,
  )
  const hasExchange = outcome === 'ok' ? isUnchanged : outcome === 'waiting' && commitProgress < 1
  const followers = hasExchange && isReached(view, site, receiver) ? neededFollowersOf(view) : []
  const waitText = followers.length > 0 ? `attend ${listText(followers)}` : 'en attente'
  const text = progress < 1 ? version : { waiting: waitText, failed: 'échec', ok: 'acceptée' }[outcome]
  return { receiver, outcome, version, text, progress, commitProgress, followers }
}

export type Command = NonNullable<ReturnType<typeof commandOf>>

/** The nearest control plane that answers a client of this site, or else the nearest. */
export function receiverOf(view: PlatformView, site: string): VmView | undefined {
  const rankOf = (vm: VmView) => 2 * Number(isReached(view, site, vm)) + Number(vm.site === site)
  return view.vms.filter(vm => vm.role === 'control-plane').sort((a, b) => rankOf(b) - rankOf(a))[0]
}

const isReached = (view: PlatformView, site: string, vm: VmView) =>
  vm.status === 'running' && areLinked(view, site, vm.site)

/** Those that make a majority with the leader, nearest first. */
function neededFollowersOf(view: PlatformView): string[] {
  const { answers, isDisrupted, quorum } = view.controlPlane
  const leader = view.vms.find(vm => vm.name === view.store?.leader)
  if (!leader || !answers || isDisrupted || !hasSpreadControlPlanes(view)) return []
  return reachableVoters(view, leader.site)
    .filter(vm => vm !== leader)
    .sort((a, b) => Number(b.site === leader.site) - Number(a.site === leader.site))
    .slice(0, quorum - 1)
    .map(vm => vm.name)
}
