/** Says how long the Kubernetes API was stopped or unreliable, and why. */
import { briefText, elapsedText } from '../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { listText } from '../topology/labels.ts'

/** A shorter outage is etcd's election, which is only the start of what clients notice. */
const ELECTION_LIMIT_MICROS = 10_000_000

export function lastLostControlPlanesOf({ vms }: PlatformView) {
  const lost = vms.filter(vm => vm.role === 'control-plane' && vm.lostAt >= 0)
  return lost.filter(vm => lost.every(other => other.lostAt <= vm.lostAt))
}

/** @param detail keeps the figures once the failure is fully repaired */
export function apiOutageTextsOf(view: PlatformView, detail = false): string[] {
  const { answers, downtime, disruption, isDisrupted, up, members } = view.controlPlane
  const longStop = downtime >= ELECTION_LIMIT_MICROS ? [`arrêt\u00A0: ${elapsedText(downtime)}`] : []
  // Beside the customers' faces, which tell the rest, only a long stop is worth a figure.
  if (view.service) return answers ? longStop : []
  if (!answers) return downtime === 0 ? [] : [`sans API depuis ${elapsedText(downtime)}`]
  const isRepaired = up === members && !view.sites.some(site => site.lost)
  if (isRepaired && !detail) return []
  if (longStop.length > 0) return longStop
  const lost = lastLostControlPlanesOf(view).map(vm => vm.name)
  const cause = lost.length > 0 ? [`des appels ${isDisrupted ? 'vont' : 'allaient'} encore à ${listText(lost)}`] : []
  if (Math.max(downtime, disruption) === 0) return isDisrupted ? cause : []
  const duration = disruption < 2 * downtime ? briefText(Math.max(disruption, downtime)) : elapsedText(disruption)
  return [
    `${duration} d’erreurs, ${downtime > 0 ? `dont ${briefText(downtime)} d’élection` : 'sans élection'}`,
    ...cause,
  ]
}
