import type { MemberView } from '../../../sim/ui/etcd.ts'

export const isLeader = (m: MemberView) => m.status === 'up' && m.role === 'leader'
export const isCandidate = (m: MemberView) =>
  m.status === 'up' && (m.role === 'candidate' || m.role === 'pre-candidate')
