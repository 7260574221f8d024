/**
 * The cluster on the audit page, with what the user has said of it. Answers pass to another export only if a node's uid
 * proves that it is the same cluster, or if the user takes them back. Opening a file only sets them aside.
 */
import { maxBy } from 'es-toolkit/array'
import { isEqual } from 'es-toolkit/predicate'
import { labelOf, listSiteLabels, shareUid, type Answers, type Cluster, type Setup } from '../../sim/ui/audit.ts'
import { followSites, type SiteAnswer } from './follow-sites.ts'
import type { ClusterSource } from './tasks.ts'

/** An export, and what the user has said of it. */
export interface AnsweredCluster {
  readonly sourceKind: ClusterSource['kind']
  readonly setup: Setup
  readonly suspended: readonly SiteAnswer[]
  readonly typedName?: string
  /** The cluster that was answered last has the highest. It is 0 before any answer. */
  readonly recency: number
}

export interface ClusterState {
  readonly current: AnsweredCluster
  /** The clusters that were answered earlier, and whose answers can still come back. */
  readonly setAside: readonly AnsweredCluster[]
  /** A key for the questions, which start afresh each time that the answers are replaced. */
  readonly questionsKey: number
  /** Where the current answers come from. Not set if there are none, or after a new one. */
  readonly origin?: 'kept' | 'taken-back'
}

export function openCluster(
  previous: ClusterState | null,
  cluster: Cluster,
  sourceKind: ClusterSource['kind'],
): ClusterState {
  const known = previous ? [previous.current, ...previous.setAside] : []
  const same = findLatest(known.filter(each => shareUid(each.setup.cluster.nodes, cluster.nodes)))
  const unanswered = { sourceKind, setup: { cluster, answers: {} }, suspended: [], recency: 0 }
  const current = same ? carryOver(same, cluster) : unanswered
  const others = known.filter(each => each !== same && isAnswered(each))
  const latest = findLatest(others)
  const setAside = others.filter(each => each === latest || hasUids(each))
  const isStillCurrent = same !== undefined && same === previous?.current
  const questionsKey = (previous?.questionsKey ?? 0) + (isStillCurrent ? 0 : 1)
  return { current, setAside, questionsKey, origin: isAnswered(current) ? 'kept' : undefined }
}

export function withAnswers({ current, setAside, questionsKey }: ClusterState, changes: Answers): ClusterState {
  const changed = follow(current, changes, current.setup.cluster)
  return { current: { ...changed, recency: nextRecency(setAside) }, setAside, questionsKey }
}

/** The cluster that has the last answers given, unless they would only repeat or replace the current one's own. */
export function findLastAnswered({ current, setAside }: ClusterState): AnsweredCluster | undefined {
  const last = findLatest([current, ...setAside].filter(isAnswered))
  if (last === undefined || last === current) return undefined
  if (!isAnswered(current)) return last
  // Exports that share a uid are one entry, so two entries with uids are two clusters.
  const isAnotherCluster = hasUids(current) && hasUids(last)
  if (isAnotherCluster) return undefined
  const areInUse = isEqual(carryOver(last, current.setup.cluster).setup.answers, current.setup.answers)
  return areInUse ? undefined : last
}

/** Gives the current cluster the last answers given. The cluster that they come from keeps them too. */
export function takeBackAnswers(state: ClusterState): ClusterState {
  const { current, setAside, questionsKey } = state
  const last = findLastAnswered(state)
  if (last === undefined) return state
  const { setup, suspended } = carryOver(last, current.setup.cluster)
  const typedName = current.typedName ?? last.typedName
  return {
    current: { ...current, setup, suspended, typedName, recency: nextRecency(setAside) },
    setAside,
    questionsKey: questionsKey + 1,
    origin: 'taken-back',
  }
}

export const isAnswered = ({ setup, suspended }: AnsweredCluster) => hasAnswer(setup.answers) || suspended.length > 0

const hasUids = ({ setup }: AnsweredCluster) => setup.cluster.nodes.some(node => node.uid)
const findLatest = (clusters: readonly AnsweredCluster[]) => maxBy(clusters, each => each.recency)
const nextRecency = (setAside: readonly AnsweredCluster[]) => (findLatest(setAside)?.recency ?? 0) + 1

const carryOver = (from: AnsweredCluster, cluster: Cluster) =>
  follow(from, followSiteLabel(from.setup, cluster), cluster)

function follow(from: AnsweredCluster, changes: Answers, cluster: Cluster): AnsweredCluster {
  const { answers, suspended } = followSites(from.setup, changes, from.suspended, cluster)
  return { ...from, setup: { cluster, answers }, suspended }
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
