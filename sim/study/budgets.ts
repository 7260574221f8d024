/** Vendor limits on the RTT to a witness or third member (Broadcom, etcd's tuning guide, Red Hat). */
interface Budget {
  readonly label: string
  /** Round trip, ms. */
  readonly rtt: number
  readonly isExclusive: boolean
}

export const BUDGETS: readonly Budget[] = [
  { label: 'Témoin vSAN, 10 hôtes par site au plus', rtt: 200, isExclusive: false },
  { label: 'etcd : un dixième du délai d’élection par défaut', rtt: 100, isExclusive: false },
  { label: 'OpenShift, entre membres etcd', rtt: 50, isExclusive: true },
  { label: 'OpenShift, site arbitre', rtt: 10, isExclusive: true },
]

export function isWithinBudget({ rtt, isExclusive }: Budget, actualRtt: number): boolean {
  return isExclusive ? actualRtt < rtt : actualRtt <= rtt
}
