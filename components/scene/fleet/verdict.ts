/** The status of a fleet, displayed above the scene on pages. */
import { minBy } from 'es-toolkit/array'
import { briefText, plural } from '../../../sim/ui/numbers.ts'
import type { FleetView } from '../../../sim/ui/fleet.ts'
import type { Loss, Verdict } from '../renderer.ts'
import { DESPITE_FAILURE, servingVerdict } from '../serving-verdict.ts'
import { listText } from '../topology/labels.ts'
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
      isSplit: true,
    }
  const [primary] = primaries
  const successor = stoppedSuccessor(view)
  if (successor)
    return {
      tone: 'bad',
      headline: `${primary} est primaire, mais sa base est périmée`,
      detail: `ce qu’il confirme sera perdu au retour de ${successor.name}`,
      isSplit: true,
    }
  const failingGroups = users.filter(u => !u.canWrite)
  if (failingGroups.length > 0) {
    // An outage is timed from its first failed write, which may be yet to come.
    const starts = failingGroups.map(u => u.downSince).filter(start => start >= 0)
    const sinceText = starts.length > 0 ? ` depuis ${briefText(Math.max(0, at - Math.min(...starts)))}` : ''
    const areSomeServed = failingGroups.length < users.length
    const isPartial = areSomeServed && primary !== undefined
    const names = listText(failingGroups.map(u => `«\u00A0${u.name}\u00A0»`))
    const who = areSomeServed ? `Les achats échouent pour ${names}` : 'Personne n’écrit'
    // A Kubernetes operator cannot fail over while its own cluster has no quorum.
    const isStuck = failover === 'person' || (failover === 'operator' && clusters.some(c => !c.decides))
    return {
      tone: isStuck ? 'bad' : 'waiting',
      headline: `${who}${sinceText}${isPartial ? ` ; ${primary} est primaire` : ''}`,
      spoken: `${who}.`,
      ...(isPartial ? { isPartialOutage: true } : {}),
    }
  }
  const who = primary === undefined ? 'tout est servi' : `on écrit sur ${primary}`
  if (lostWrites > 0)
    return {
      tone: 'bad',
      headline: `${lostWrites > 1 ? `${lostWrites} écritures confirmées sont perdues` : 'Une écriture confirmée est perdue'} ; ${who}`,
      // The outage has ended, and the loss cannot be repaired.
      over: 'loss',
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

export const lossOf = ({ data: { lostWrites, erasedWrites } }: FleetView): Loss => ({
  count: lostWrites,
  erasedCount: erasedWrites,
  text: lostWrites > 0 ? plural(lostWrites, 'achat perdu', 'achats perdus') : '',
})

/** Of two primaries, the one with the older epoch steps down, and erases what only it holds. */
export function losesFutureWrites({ sites, data }: FleetView, later: FleetView): boolean {
  const primaries = sites.flatMap(({ holder }) => (holder?.role === 'primary' ? holder : []))
  const atRisk = minBy(primaries, ({ epoch }) => epoch)?.uncopied ?? 0
  return later.data.erasedWrites - data.erasedWrites > atRisk
}
