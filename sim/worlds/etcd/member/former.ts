import type { EtcdState, Member } from '../state.ts'

/**
 * Whether a restore or `--force-new-cluster` has replaced the cluster that this member's data belongs to. A restored
 * directory replaces nothing until it is started.
 */
export function isFormer({ members, clusters }: EtcdState, { data: own }: Member): boolean {
  return members.some(({ data, startedAt }) => {
    if (!own || !data || data.lineage <= own.lineage) return false
    const { lineage, dataSource } = clusters[data.cluster]
    const isForced = data.lineage !== lineage
    const hasStarted = startedAt >= (data.createdAt ?? 0)
    return isForced || (dataSource !== '' && hasStarted)
  })
}
