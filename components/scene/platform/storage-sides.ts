/** What each running side of the stretched storage sees. */
import { isStopped, type PlatformView } from '../../../sim/ui/platform.ts'
import { areLinked, isSiteLost } from './contents.ts'

export type SideState = 'writes' | 'paused' | 'resyncing' | 'stale' | 'stopped'

interface WitnessAnswer {
  readonly site: string
  readonly isRefusal: boolean
}

export function storageSidesOf(view: PlatformView) {
  const { sites: dataSites, staleSite, isPaused, soleVoter } = view.stretchedStorage!
  const witness = view.sites.find(site => site.witness && !isStopped(view, 'witness', site.name))?.name
  return dataSites
    .filter(name => !isSiteLost(view, name) && !isStopped(view, 'disks', name))
    .map(name => {
      const peer = dataSites.find(other => other !== name)
      const isAlone = peer === undefined || !areLinked(view, name, peer) || isStopped(view, 'disks', peer)
      const hasQuorum = view.sites.some(site => site.name === name && site.hasStretchedStorage)
      // The witness votes for one side only. After a recount, that side keeps the vote without it.
      const hasWitnessVote =
        hasQuorum && (name === soleVoter || (witness !== undefined && areLinked(view, name, witness)))
      const stateOf = (): SideState => {
        if (name === staleSite) return hasQuorum ? 'resyncing' : 'stale'
        return !hasQuorum ? 'stopped' : isPaused ? 'paused' : 'writes'
      }
      return { name, peer, isAlone, hasQuorum, votes: 1 + Number(!isAlone) + Number(hasWitnessVote), state: stateOf() }
    })
}

/** The witness's answer while the sides are apart: the side that it votes for or refuses. Null if nobody asks. */
export function witnessAnswerOf(view: PlatformView): WitnessAnswer | null {
  const witness = view.sites.find(site => site.witness && !isStopped(view, 'witness', site.name))
  const askers = storageSidesOf(view).filter(
    ({ name, isAlone }) => witness && isAlone && areLinked(view, name, witness.name),
  )
  const side = askers.find(({ hasQuorum }) => hasQuorum) ?? askers.at(0)
  return side ? { site: side.name, isRefusal: !side.hasQuorum } : null
}

export const answerText = ({ site, isRefusal }: WitnessAnswer) => `${isRefusal ? 'refuse' : 'vote pour'} ${site}`

/** Where the writes go, and what the witness has to do with it. */
export function storageResultOf(
  sides: readonly { readonly name: string; readonly state: SideState }[],
  answer: WitnessAnswer | null,
) {
  const writers = sides.filter(({ state }) => state === 'writes').map(({ name }) => name)
  if (writers.length > 1) return { text: `Chaque écriture va sur ${writers.join(' et sur ')}`, tone: 'ink' } as const
  const cause = answer && `Le témoin ${answerText(answer)}`
  if (writers.length === 1) return { text: `${cause ? `${cause}, qui` : writers[0]} écrit seul`, tone: 'good' } as const
  if (sides.some(({ state }) => state === 'paused')) return { text: cause ?? '', tone: 'vote' } as const
  return { text: `${cause ?? 'Pas de majorité'}\u00A0: tout s’arrête`, tone: 'bad' } as const
}
