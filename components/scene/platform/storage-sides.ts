/** What each running side of the stretched storage sees. */
import { isStopped, type PlatformView } from '../../../sim/ui/platform.ts'
import { linkName } from '../../../core/drawing/link-name.ts'
import { isBlocked } from '../topology/labels.ts'
import { areLinked, isSiteLost } from './contents.ts'

export type SideState = 'writes' | 'paused' | 'resyncing' | 'stale' | 'stopped'

interface WitnessAnswer {
  readonly site: string
  readonly isRefusal: boolean
}

const reachesWitness = (view: PlatformView, side: string) =>
  view.sites.some(({ name, witness }) => witness && !isStopped(view, 'witness', name) && areLinked(view, side, name))

export function storageSidesOf(view: PlatformView) {
  const { sites: dataSites, staleSite, isPaused, soleVoter } = view.stretchedStorage!
  return dataSites
    .filter(name => !isSiteLost(view, name) && !isStopped(view, 'disks', name))
    .map(name => {
      const peer = dataSites.find(other => other !== name)
      const isAlone = peer === undefined || !areLinked(view, name, peer) || isStopped(view, 'disks', peer)
      const hasQuorum = view.sites.some(site => site.name === name && site.hasStretchedStorage)
      // The witness votes for one side only. After a recount, that side keeps the vote without it.
      const hasWitnessVote = hasQuorum && (name === soleVoter || reachesWitness(view, name))
      const stateOf = (): SideState => {
        if (name === staleSite) return hasQuorum ? 'resyncing' : 'stale'
        return !hasQuorum ? 'stopped' : isPaused ? 'paused' : 'writes'
      }
      const voters = [...(isAlone ? [name] : dataSites), ...(hasWitnessVote ? ['témoin'] : [])]
      return { name, peer, isAlone, hasQuorum, voters, state: stateOf() }
    })
}

/** The witness's answer while the sides are apart: the side that it votes for or refuses. Null if nobody asks. */
export function witnessAnswerOf(view: PlatformView): WitnessAnswer | null {
  const askers = storageSidesOf(view).filter(({ name, isAlone }) => isAlone && reachesWitness(view, name))
  const side = askers.find(({ hasQuorum }) => hasQuorum) ?? askers.at(0)
  return side ? { site: side.name, isRefusal: !side.hasQuorum } : null
}

export function isStorageLinkInFocus(view: PlatformView, focus: readonly string[]): boolean {
  const [from, to] = view.stretchedStorage?.sites ?? []
  return focus.includes(linkName({ from, to })) && !isBlocked(view.links, from, to)
}

/** A side's votes, then whose they are. Marks inside each site would be taken for more voters. */
export function votesLinesOf(voters: readonly string[]) {
  const isAlone = voters.length === 1
  return [
    {
      text: isAlone ? '1 voix, il en faut 2' : `${voters.length} voix sur 3`,
      size: 32,
      tone: isAlone ? 'bad' : 'good',
    },
    { text: isAlone ? `${voters[0]} seul` : voters.join(' + '), size: 26 },
  ] as const
}

export const answerText = ({ site, isRefusal }: WitnessAnswer) => `${isRefusal ? 'refuse' : 'vote pour'} ${site}`

/** Where the writes go, and what the witness has to do with it. */
export function storageResultOf(
  view: PlatformView,
  sides: readonly { readonly name: string; readonly state: SideState }[],
  answer: WitnessAnswer | null,
) {
  const writers = sides.filter(({ state }) => state === 'writes').map(({ name }) => name)
  if (writers.length > 1) return { text: `Chaque écriture va sur ${writers.join(' et sur ')}`, tone: 'ink' } as const
  const cause = answer && `Le témoin ${answerText(answer)}`
  const isTie = sides.filter(({ name }) => reachesWitness(view, name)).length > 1
  if (writers.length === 1 && isTie && answer?.site === view.stretchedStorage!.preferred)
    return { text: `${cause}, choisi d’avance`, tone: 'good' } as const
  if (writers.length === 1) return { text: `${cause ? `${cause}, qui` : writers[0]} écrit seul`, tone: 'good' } as const
  if (sides.some(({ state }) => state === 'paused')) return { text: cause ?? '', tone: 'vote' } as const
  return { text: `${cause ?? 'Pas de majorité'}\u00A0: tout s’arrête`, tone: 'bad' } as const
}
