/** The status of a fleet, displayed above the scene on pages. */
import { briefText } from '../../../sim/ui/numbers.ts'
import type { FleetView, UsersView } from '../../../sim/ui/fleet.ts'
import type { Verdict } from '../renderer.ts'
import { DESPITE_FAILURE, servingVerdict } from '../serving-verdict.ts'
import { repairRemedy } from '../topology/site-loss-remedy.ts'
import { stoppedSuccessor } from './labels.ts'
import { runningOn } from './running.ts'

export function verdictOf(view: FleetView, at: number): Verdict {
  const {
    data: { primaries, lostWrites, failover },
    users,
    clusters,
  } = view
  if (primaries.length > 1)
    return {
      tone: 'bad',
      headline: 'Deux primaires',
      detail: `${primaries.join(' et ')} acceptent chacun des écritures`,
      ...repairRemedy([], view.links),
    }
  const [primary] = primaries
  const successor = stoppedSuccessor(view)
  if (successor)
    return {
      tone: 'bad',
      headline: `${primary} est primaire, mais sa base est périmée`,
      detail: `ce qu’il confirme sera perdu au retour de ${successor.name}`,
      ...repairRemedy([successor.name], view.links),
    }
  const failingGroups = users.filter(u => !u.canWrite)
  if (failingGroups.length > 0) {
    // An outage is timed from its first failed write, which may be yet to come.
    const starts = failingGroups.map(u => u.downSince).filter(start => start >= 0)
    const sinceText = starts.length > 0 ? ` depuis ${briefText(Math.max(0, at - Math.min(...starts)))}` : ''
    const areSomeServed = failingGroups.length < users.length
    const isPartial = areSomeServed && primary !== undefined
    const who = areSomeServed ? `« ${failingGroups.map(u => u.name).join(', ')} » n’écrit plus` : 'Personne n’écrit'
    // A Kubernetes operator cannot fail over while its own cluster has no quorum.
    const isStuck = failover === 'person' || (failover === 'operator' && clusters.some(c => !c.decides))
    return {
      tone: isStuck ? 'bad' : 'waiting',
      headline: `${who}${sinceText}${isPartial ? ` ; ${primary} est primaire` : ''}`,
      spoken: `${who}.`,
      ...(isPartial ? { isPartialOutage: true } : {}),
      ...repairRemedy(
        view.sites.filter(site => !site.up && site.holder).map(site => site.name),
        view.links,
      ),
      ...remedyOf(view, failingGroups),
    }
  }
  const who = primary === undefined ? 'tout est servi' : `on écrit sur ${primary}`
  if (lostWrites > 0)
    return {
      tone: 'bad',
      headline: `${lostWrites > 1 ? `${lostWrites} écritures confirmées sont perdues` : 'Une écriture confirmée est perdue'} ; ${who}`,
      // The outage has ended, and the loss cannot be repaired.
      over: true,
    }
  const unreachable = users.filter(({ to }) => !runningOn(view, to).answersUsers)
  const servedText = unreachable.length > 0 ? 'Les sites allumés répondent' : 'Tout est servi'
  return servingVerdict({
    headline: primary === undefined ? servedText : `On écrit sur ${primary}`,
    outcomes: unreachable.map(({ name }) => ({ text: `« ${name} » reste sans réponse`, tone: 'bad' })),
    failure:
      (view.stoppedParts.length > 0 ||
        view.sites.some(site => !site.up || site.hub?.up === false) ||
        clusters.some(c => !c.decides)) &&
      DESPITE_FAILURE,
    links: view.links,
    healthyDetail: who,
  })
}

/** Suggests what restores service without a repair: reroute users, promote a replica or restore quorum. */
function remedyOf({ sites, clusters, data }: FleetView, failingGroups: readonly UsersView[]): Pick<Verdict, 'remedy'> {
  const [primary] = data.primaries
  const misrouted = failingGroups.filter(u => u.to !== primary)
  if (failingGroups.some(u => u.to === primary)) return {}
  if (primary !== undefined)
    return misrouted.length > 0 ? { remedy: `Envoyez « ${misrouted[0].name} » vers ${primary}.` } : {}
  // A replica ('copy') can be promoted by hand if failover is manual ('person') or relies on a timeout ('probe').
  const promotable =
    data.failover === 'person' || data.failover === 'probe'
      ? sites.find(s => s.up && s.holder?.role === 'copy')
      : undefined
  if (promotable) return { remedy: `Faites de ${promotable.name} le primaire.` }
  const survivingSite = sites.find(s => s.up && s.voters > 0 && clusters.some(c => c.name === s.cluster && !c.decides))
  return survivingSite ? { remedy: `Restaurez le quorum sur ${survivingSite.name}.` } : {}
}
