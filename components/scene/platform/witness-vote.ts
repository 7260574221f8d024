/** The vote of the storage's witness, drawn as an exchange. Its result is shown only once the answer has arrived. */
import { WITNESS_VOTE_ANIMATION, type PlatformView } from '../../../sim/ui/platform.ts'
import { pointAlong, type Point } from '../kit/layout.ts'
import { witnessAnswerOf } from './storage-sides.ts'

/** Of the exchange's time. The answer is slower, since it decides. */
const REQUEST_SHARE = 0.4

/** From 0, until the request leaves, to 1, once the answer has arrived or if none is awaited. */
function progressOf(view: PlatformView, at: number): number {
  if (!view.stretchedStorage) return 1
  const answer = witnessAnswerOf(view)
  if (!answer || answer.isRefusal) return 1
  const { staleSince } = view.stretchedStorage
  return staleSince < 0 ? 0 : Math.min(1, (at - staleSince) / WITNESS_VOTE_ANIMATION.virtualDuration)
}

export const isWitnessVoteAwaited = (view: PlatformView, at: number) => progressOf(view, at) < 1

/** @param routeOf from the witness to the disks of the site that it votes for */
export function witnessMessageOf(view: PlatformView, at: number, routeOf: (witness: string, site: string) => Point[]) {
  const progress = progressOf(view, at)
  if (progress <= 0 || progress === 1) return null
  const [witness, { site }] = [view.sites.find(each => each.witness)!.name, witnessAnswerOf(view)!]
  const route = routeOf(witness, site)
  if (progress < REQUEST_SHARE)
    return { kind: 'request', from: site, to: witness, ...pointAlong(route, 1 - progress / REQUEST_SHARE) } as const
  const point = pointAlong(route, (progress - REQUEST_SHARE) / (1 - REQUEST_SHARE))
  return { kind: 'granted', from: witness, to: site, ...point } as const
}
