/** Vendor limits on the RTT to a witness or third member (Broadcom, etcd's tuning guide, Red Hat). */
interface Budget {
  readonly what: string
  /** Round trip, ms. */
  readonly rtt: number
  readonly strict: boolean
}

export const BUDGETS: readonly Budget[] = [
  { what: 'Témoin vSAN, 10 hôtes par site au plus', rtt: 200, strict: false },
  { what: 'etcd : un dixième du délai d’élection par défaut', rtt: 100, strict: false },
  { what: 'OpenShift, entre membres etcd', rtt: 50, strict: true },
  { what: 'OpenShift, site arbitre', rtt: 10, strict: true },
]

export function isWithinBudget({ rtt, strict }: Budget, actualRtt: number): boolean {
  return strict ? actualRtt < rtt : actualRtt <= rtt
}
