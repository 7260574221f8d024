/** Says in one sentence whether the board's remaining control planes have a quorum. */
import type { VoteCount } from '../../sim/study/layout.ts'

/** @param bet hides the quorum size so the audience can guess */
export function verdictOf({ present, needed, configured, hasQuorum }: VoteCount, bet: boolean): string {
  const tally = `${present} sur ${configured}`
  if (bet)
    return present === configured ? 'est-ce possible\u202F?' : `${tally}\u00A0: ont-ils le droit de décider\u202F?`
  return `${tally}, il en faut ${needed}\u00A0: quorum ${hasQuorum ? 'atteint' : 'perdu'}.`
}
