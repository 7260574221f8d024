import type { Layout } from '../../../../sim/study/layout.ts'
import { majorityOf } from '../../../../sim/raft/quorum.ts'

export const LAYOUTS: readonly Layout[] = [
  [3, 0],
  [2, 1],
  [2, 2],
  [3, 2],
  [4, 1],
  [1, 1, 1],
  [2, 2, 1],
]

export const faultToleranceOf = (memberCount: number): number => memberCount - majorityOf(memberCount)
