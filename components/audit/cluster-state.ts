/** The cluster on the audit page, with what the user has said of it. Answers belong to the cluster, not to a file. */
import { isSameCluster, labelOf, listSiteLabels, type Answers, type Cluster, type Setup } from '../../sim/ui/audit.ts'
import { followSites, type SiteAnswer } from './follow-sites.ts'
import type { ClusterSource } from './tasks.ts'

export interface ClusterState {
  readonly sourceKind: ClusterSource['kind']
  /** A key for the questions, which start afresh with each other cluster. */
  readonly clusterCount: number
  readonly setup: Setup
  readonly suspended: readonly SiteAnswer[]
  readonly typedName?: string
  /** What became of the answers when this export was opened. Not set if there were none, or after a new one. */
  readonly earlierAnswers?: 'kept' | 'dropped'
}

export function openCluster(
  previous: ClusterState | null,
  cluster: Cluster,
  sourceKind: ClusterSource['kind'],
): ClusterState {
  const hadAnswers = previous !== null && (hasAnswer(previous.setup.answers) || previous.suspended.length > 0)
  // A real cluster may have the names of the example's nodes.
  if (previous?.sourceKind !== sourceKind || !isSameCluster(previous.setup.cluster.nodes, cluster.nodes)) {
    const clusterCount = (previous?.clusterCount ?? 0) + 1
    const earlierAnswers = hadAnswers ? 'dropped' : undefined
    return { sourceKind, clusterCount, setup: { cluster, answers: {} }, suspended: [], earlierAnswers }
  }
  if (!hadAnswers)
    return { ...previous, setup: { cluster, answers: previous.setup.answers }, earlierAnswers: undefined }
  const next = withAnswers(previous, followSiteLabel(previous.setup, cluster), cluster)
  return { ...next, earlierAnswers: 'kept' }
}

export function withAnswers(state: ClusterState, changes: Answers, cluster = state.setup.cluster): ClusterState {
  const { answers, suspended } = followSites(state.setup, changes, state.suspended, cluster)
  return { ...state, setup: { cluster, answers }, suspended, earlierAnswers: undefined }
}

/** An empty text, list or table is no answer. */
export const hasAnswer = (answers: Answers) =>
  Object.values(answers).some((value: unknown) =>
    typeof value === 'object' && value !== null ? Object.values(value).some(Boolean) : Boolean(value),
  )

/** A table of nodes shows only the end of a label's name, and another export may lack that label altogether. */
function followSiteLabel({ cluster: before, answers: { siteLabel, sites } }: Setup, cluster: Cluster): Answers {
  if (siteLabel === undefined || cluster.nodes.some(node => labelOf(node, siteLabel))) return {}
  const labelled = new Map(before.nodes.map(node => [node.name, labelOf(node, siteLabel)]))
  const known = cluster.nodes.filter(node => labelled.has(node.name))
  const sameLabel = listSiteLabels(cluster).find(key =>
    known.every(node => labelOf(node, key) === labelled.get(node.name)),
  )
  if (sameLabel !== undefined) return { siteLabel: sameLabel }
  const typed = Object.entries(sites ?? {}).filter(([, site]) => site !== '')
  return { siteLabel: undefined, sites: Object.fromEntries([...labelled, ...typed]) }
}
