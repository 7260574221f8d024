/** Builds the verdict of the store without a quorum: split brain, or the acknowledged writes it lost. */
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import type { Verdict } from '../renderer.ts'
import { DESPITE_FAILURE, servingVerdict } from '../serving-verdict.ts'
import { clientConsequences } from '../etcd/responses.ts'

export function verdictOf(view: EtcdView, at: number): Verdict {
  const { members, links } = view
  const primaries = members.filter(m => m.role === 'leader').map(m => m.name)
  if (primaries.length > 1)
    return { tone: 'bad', headline: `${primaries.join(' et ')} décident chacun de leur côté`, isSplit: true }
  const lostWriteCount = view.clients.flatMap(c => c.requests).filter(r => r.lost).length
  if (lostWriteCount > 0)
    return {
      tone: 'bad',
      headline:
        lostWriteCount > 1
          ? `${lostWriteCount} écritures confirmées sont perdues`
          : 'Une écriture confirmée est perdue',
      // The incident has ended, and the loss cannot be repaired.
      over: 'loss',
    }
  if (primaries.length === 0) return { tone: 'waiting', headline: 'Personne ne décide' }
  return servingVerdict({
    headline: `${primaries[0]} décide`,
    outcomes: clientConsequences(view, at),
    areOutcomesFinal: view.served.can,
    failure: members.some(m => m.status !== 'up') && DESPITE_FAILURE,
    links,
  })
}
