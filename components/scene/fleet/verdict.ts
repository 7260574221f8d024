/** The status of a fleet, displayed above the scene on pages. */
import { briefText } from '../../../composables/times.ts'
import type { FleetView, UsersView } from '../../../sim/worlds/fleet/view.ts'
import type { Verdict } from '../../stage/renderer.ts'
import { DESPITE_FAILURE, servingVerdict } from '../serving-verdict.ts'

export function verdictOf(view: FleetView, at: number): Verdict {
  const {
    data: { primaries, lostWrites, failover },
    users,
    clusters,
  } = view
  if (primaries.length > 1)
    return { tone: 'bad', headline: 'Deux primaires', detail: `${primaries.join(' et ')} écrivent chacun de leur côté` }
  const [primary] = primaries
  const failingGroups = users.filter(u => u.downSince >= 0)
  if (failingGroups.length > 0) {
    const sinceText = `depuis ${briefText(Math.max(0, at - Math.min(...failingGroups.map(u => u.downSince))))}`
    const isPartial = failingGroups.length < users.length && primary !== undefined
    const who = isPartial ? `« ${failingGroups.map(u => u.name).join(', ')} » n’écrit plus` : 'Personne n’écrit'
    // A Kubernetes operator cannot fail over while its own cluster has no quorum.
    const isStuck = failover === 'person' || (failover === 'operator' && clusters.some(c => !c.decides))
    return {
      tone: isStuck ? 'bad' : 'waiting',
      headline: `${who} ${sinceText}${isPartial ? ` ; ${primary} est primaire` : ''}`,
      spoken: `${who}.`,
      ...(isPartial ? { isPartialOutage: true } : {}),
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
  const unreachable = users.filter(({ to }) => view.sites.some(site => site.name === to && !site.up))
  return servingVerdict({
    headline: primary === undefined ? 'Tout est servi' : `On écrit sur ${primary}`,
    outcomes: unreachable.map(({ name }) => ({ text: `« ${name} » reste sans réponse`, tone: 'bad' })),
    failure:
      (view.sites.some(site => !site.up || site.hub?.up === false) || clusters.some(c => !c.decides)) &&
      DESPITE_FAILURE,
    links: view.links,
    healthyDetail: who,
  })
}

/**
 * Suggests the menu action that restores service: restore the link, reroute users, promote a replica or restore quorum.
 */
function remedyOf(
  { sites, clusters, data, links }: FleetView,
  failingGroups: readonly UsersView[],
): Pick<Verdict, 'remedy'> {
  const [primary] = data.primaries
  const misrouted = failingGroups.filter(u => u.to !== primary)
  if (failingGroups.some(u => u.to === primary)) return links.some(l => l.cut) ? { remedy: 'Rétablissez le lien.' } : {}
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
