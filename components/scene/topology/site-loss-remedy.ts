/** The advice shown when sites are lost or links are cut. It is the same rule in every world. */
import type { Verdict } from '../renderer.ts'
import { isCut, listText, type AnyLink } from './labels.ts'

export interface SiteLoss {
  /** The voters of the lost sites. One whose disk is destroyed does not come back with its site. */
  readonly lostVoters: readonly { readonly site: string; readonly hasData: boolean }[]
  readonly voterCount: number
  /** Votes in a quorum, and how many of them are missing now. */
  readonly needed: number
  readonly missing: number
  /** Between sites. A restored site may be of no use while one of them is cut. */
  readonly links?: readonly AnyLink[]
}

/**
 * Says which sites to restore and, if a single one was fatal, what would have survived.
 *
 * @param lastResort what to do if the sites do not come back: a French imperative, in lower case
 */
export function siteLossRemedy(loss: SiteLoss, lastResort: string): Pick<Verdict, 'remedy'> {
  const { lostVoters, voterCount, needed, missing, links = [] } = loss
  const sites = [...new Set(lostVoters.map(voter => voter.site))]
  if (sites.length === 0 || missing <= 0) return {}
  const restorable = lostVoters.filter(voter => voter.hasData)
  const sufficientSites = sites.filter(site => restorable.filter(voter => voter.site === site).length >= missing)
  const sitesToRestore = sufficientSites.join(' ou ') || (restorable.length >= missing ? listText(sites) : '')
  const restorableSites = sites.filter(site => restorable.some(voter => voter.site === site))
  const { remedy: recovery } =
    sitesToRestore && links.some(isCut)
      ? repairRemedy(restorableSites, links, lastResort)
      : repairRemedy(sitesToRestore ? [sitesToRestore] : [], [], lastResort)
  const otherVoterCount = voterCount - lostVoters.length
  // Three sites would not have survived a second failure either.
  const hasOtherFailure = needed - missing < otherVoterCount
  const wasOneSiteFatal = sites.length === 1 && otherVoterCount < needed && !hasOtherFailure
  // More than three voters may already be on three sites, as in 2/1/1.
  const lesson =
    voterCount > 3
      ? `Il faut trois sites, dont aucun n’a la moitié des voix\u00A0: ${sites[0]} en avait ${lostVoters.length} sur ${voterCount}.`
      : 'Trois sites, une voix chacun, auraient tenu.'
  return { remedy: wasOneSiteFatal ? `${lesson} ${recovery}` : recovery }
}

/**
 * « Rétablissez A et le lien A–B, sinon… ». Empty if nothing is broken and there is no `lastResort`.
 *
 * @param stopped names of sites or machines
 */
export function repairRemedy(
  stopped: readonly string[],
  links: readonly AnyLink[],
  lastResort = '',
): Pick<Verdict, 'remedy'> {
  const cut = links.filter(isCut).map(({ from, to }) => `${from}–${to}`)
  const linksText = cut.length > 0 ? `${cut.length > 1 ? 'les liens' : 'le lien'} ${listText(cut)}` : []
  const broken = listText(stopped.concat(linksText))
  if (broken) return { remedy: `Rétablissez ${broken}${lastResort && `, sinon ${lastResort}`}.` }
  return lastResort ? { remedy: `${lastResort[0].toUpperCase()}${lastResort.slice(1)}.` } : {}
}

/** The runbook's order for etcd. The backup is only for when no member survives: it loses every later write. */
export function etcdRecovery(lostVoters: SiteLoss['lostVoters'], survivor: string | undefined): string {
  const fence = `éteignez ${listText([...new Set(lostVoters.map(voter => voter.site))])} pour de bon`
  return survivor ? `${fence}, copiez ${survivor} et repartez de lui` : `${fence} et restaurez la sauvegarde`
}
