/** Says whether the Kubernetes API answers, and how long it was stopped or unreliable. */
import { briefText, elapsedText } from '../../../sim/ui/numbers.ts'
import { ELECTION_LIMIT_MICROS, isApiShownDisrupted, type PlatformView } from '../../../sim/ui/platform.ts'
import { API_UNREACHABLE, apiStatusOf } from './labels.ts'

export function shownApiStatusOf(view: PlatformView) {
  // The status stands under A or B, and a third site may be the only one to reach the API.
  if (view.controlPlane.answers && !view.sites.slice(0, 2).some(site => site.reachesApi)) return API_UNREACHABLE
  return isApiShownDisrupted(view)
    ? ({ text: 'API perturbée', tone: 'warning', icon: 'hourglass-medium' } as const)
    : apiStatusOf(view)
}

/** @param detail keeps the figures once the failure is fully repaired, and adds the election's share */
export function apiOutageTextsOf(view: PlatformView, detail = false): string[] {
  const { answers, downtime, disruption, up, members } = view.controlPlane
  const longStop = downtime >= ELECTION_LIMIT_MICROS ? [`arrêt\u00A0: ${elapsedText(downtime)}`] : []
  // Beside the customers' faces, which tell the rest, only a long stop is worth a figure.
  if (view.service) return answers ? longStop : []
  if (!answers) return downtime === 0 ? [] : [`sans API depuis ${elapsedText(downtime)}`]
  const isRepaired = up === members && !view.sites.some(site => site.lost)
  if (isRepaired && !detail) return []
  if (longStop.length > 0) return longStop
  if (Math.max(downtime, disruption) === 0) return []
  const duration = disruption < 2 * downtime ? briefText(Math.max(disruption, downtime)) : elapsedText(disruption)
  const election = downtime > 0 ? `, dont ${briefText(downtime)} d’élection` : ', sans élection'
  return [`${duration} d’erreurs et de lenteurs${detail ? election : ''}`]
}
