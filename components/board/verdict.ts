/** Says in one sentence whether the board's remaining control planes have a quorum. */
import type { VoteCount } from '../../sim/study/layout.ts'

/** @param bet hides the quorum size so the audience can guess */
export function verdictOf({ present, needed, configured: declared, hasQuorum }: VoteCount, bet: boolean): string {
  const there = `${present} sur ${declared}`
  if (bet) return present === declared ? 'est-ce possible\u202F?' : `${there}\u00A0: ont-ils le droit de décider\u202F?`
  return hasQuorum
    ? `${there}, il en faut ${needed}\u00A0: quorum atteint.`
    : `${there}, il en faut ${needed}\u00A0: quorum perdu.`
}
