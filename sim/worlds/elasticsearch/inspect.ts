/**
 * Builds the French inspector tables for a node: coordination metadata (`_cluster/state`), its `_cat/nodes` and
 * `_cat/shards` data and, for a master, its follower checks.
 */
import {
  keyValueSection,
  type Inspection,
  type InspectionSection,
  type Kernel,
  type Subject,
} from '../../kernel/world.ts'
import { Mode, type ElasticState, type NodeState } from './state.ts'
import { view, type NodeView } from './view.ts'

const MODE_LABELS = { candidate: 'cherche un master', master: 'master', follower: 'suit' } as const

export function inspect(state: ElasticState, kernel: Kernel, subject: Subject): Inspection | null {
  if (subject.kind === 'message') return null
  const nodeViews = view(state, kernel).nodes
  const nodeIndex = nodeViews.findIndex(n => n.name === subject.name)
  return nodeIndex < 0 ? null : inspectNode(state, state.nodes[nodeIndex], nodeViews[nodeIndex])
}

function inspectNode(state: ElasticState, node: NodeState, nodeView: NodeView): Inspection {
  const isRunning = nodeView.status === 'up'
  return {
    title: `${nodeView.name} · ${isRunning ? MODE_LABELS[nodeView.mode] : nodeView.status === 'down' ? 'arrêté' : 'figé'}, site ${nodeView.site}`,
    sections: [
      keyValueSection('Coordination', [
        ['node.role', nodeView.roles, 'd : données, m : éligible, v : vote seulement'],
        ['term', String(nodeView.term), 'mandat'],
        ['master', nodeView.master || 'aucun', 'celui qu’il connaît'],
        ['état accepté', String(nodeView.accepted), 'version, sur son disque'],
        ['état appliqué', nodeView.applied === 0 ? 'aucun' : String(nodeView.applied), 'version, commitée'],
        ['écritures', nodeView.blocked ? 'refusées' : 'servies', 'no_master_block'],
      ]),
      votingConfigSection(state, node),
      ...(isRunning && node.isMasterEligible && node.mode === Mode.Candidate ? [electionSection(state, node)] : []),
      ...(isRunning && node.mode === Mode.Leader ? [followerChecksSection(state, node)] : []),
      {
        title: 'Copies de shards',
        columns: ['index', 'shard', 'prirep', 'état', 'docs'],
        rows: nodeView.copies.map(c => [
          c.index,
          String(c.shard),
          c.prirep,
          c.state === 'UNASSIGNED' ? 'données seules' : c.state,
          String(c.docs),
        ]),
        empty: node.isDataNode ? 'Aucune.' : 'Ce nœud ne porte pas de données.',
      },
    ],
  }
}

/** A decision needs a majority of both voting configurations, which differ during a reconfiguration. */
function votingConfigSection(
  state: ElasticState,
  { acceptedState: { committedConfig, votingConfig } }: NodeState,
): InspectionSection {
  const listNames = (nodes: readonly number[]) => nodes.map(n => state.nodes[n].name).join(', ') || 'vide'
  const majority = (nodes: readonly number[]) => state.settings.minimumMasterNodes ?? Math.floor(nodes.length / 2) + 1
  return keyValueSection('Configuration de vote', [
    ['last_committed', listNames(committedConfig), `${majority(committedConfig)} voix nécessaires`],
    ['last_accepted', listNames(votingConfig), `${majority(votingConfig)} voix nécessaires`],
  ])
}

function electionSection(
  state: ElasticState,
  { electionAttemptCount, joins, preVote, peers }: NodeState,
): InspectionSection {
  const listNames = (nodes: readonly number[]) => nodes.map(n => state.nodes[n].name).join(', ') || 'personne'
  return keyValueSection('Élection', [
    ['essais', String(electionAttemptCount), 'chacun attend plus longtemps, au hasard'],
    ['pairs entendus', listNames(peers.map(p => p.node)), 'à qui il peut demander'],
    ['pré-vote', listNames(preVote.joins.map(j => j.from)), 'lui donneraient leur voix'],
    ['voix', listNames(joins.map(j => j.from)), 'reçues dans ce mandat'],
  ])
}

function followerChecksSection(state: ElasticState, { checks }: NodeState): InspectionSection {
  return {
    title: 'Vérifications des nœuds',
    columns: ['nœud', 'échecs de suite'],
    rows: checks.map(c => [state.nodes[c.node].name, `${c.failureCount} sur 3`]),
    empty: 'Il est seul.',
  }
}
