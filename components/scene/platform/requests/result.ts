/** The result for customers, on two lines: who is served, or what became of their purchases. */
import type { PlatformView, ServiceView } from '../../../../sim/ui/platform.ts'
import type { Tone } from '../../../../core/drawing/tones.ts'
import { countText, customersText, lostRequestsOf } from '../labels.ts'
import { isCutOff, primarySiteOf, promotionOf } from './parts.ts'

export interface Result {
  readonly headline: string
  readonly detail: string
  /** The detail is a clause of its own, which follows a comma on one line. */
  readonly isClause?: boolean
  /** Absent while there is nothing to remark. */
  readonly tone?: Tone
}

export function customersResultOf(service: ServiceView): Result {
  const [headline, detail] = customersText(service).split(/ (?=sans|servi|attendent)/)
  return { headline, detail, tone: service.failed > 0 ? 'bad' : service.degraded > 0 ? 'warning' : undefined }
}

/** Null if no purchase is at stake. */
export function purchasesResultOf(view: PlatformView): Result | null {
  const { isSynchronous, uncopied = 0, stopping = [] } = view.managedDatabase ?? {}
  const service = view.service!
  const lost = lostRequestsOf(view)
  const isClosed = service.served + service.degraded === 0
  if (lost > 0) {
    const detail = isClosed ? customersText(service) : agreed(lost, 'pourtant confirmé')
    return { headline: `${purchasesText(lost)} ${agreed(lost, 'perdu')}`, detail, isClause: true, tone: 'bad' }
  }
  const site = primarySiteOf(view)
  const isAtRisk = site && (isCutOff(view, site) || stopping.length > 0)
  if (uncopied > 0 && isAtRisk && !isClosed && !promotionOf(view)?.isDone)
    return { headline: purchasesText(uncopied), detail: `sur ${site} seulement`, tone: 'warning' }
  if (!isSynchronous || service.served < service.rate || !promotionOf(view)?.isDone) return null
  const detail = service.lost > 0 ? 'cette fois' : customersText(service)
  return { headline: 'aucun achat perdu', detail, isClause: true, tone: 'good' }
}

const agreed = (count: number, words: string) => (count > 1 ? `${words}s` : words)
const purchasesText = (count: number) => `${countText(count)} ${agreed(count, 'achat')}`
