/** What each running side of the stretched storage sees. */
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'

/** Whether the scenario has nothing to show but its stretched storage. */
export const isAboutStorage = ({ vms, service }: PlatformView) =>
  !service && vms.every(({ role, disk }) => role === 'app' && disk === 'stretched')

export function storageSidesOf({ sites, links }: PlatformView) {
  const dataSites = sites.filter(({ witness }) => !witness)
  const reaches = (name: string, other: PlatformView['sites'][number] | undefined) =>
    other?.lost === false &&
    !links.some(({ from, to, cut }) => cut && [from, to].every(end => end === name || end === other.name))
  const witness = sites.find(site => site.witness)
  return dataSites
    .filter(({ lost }) => !lost)
    .map(({ name, hasStretchedStorage: canWrite }) => {
      const peer = dataSites.find(other => other.name !== name)
      const isAlone = !reaches(name, peer)
      // The witness votes for one side only.
      const votes = 1 + Number(!isAlone) + Number(canWrite && reaches(name, witness))
      return { name, peer: peer?.name, isAlone, votes, canWrite }
    })
}
