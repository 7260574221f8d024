/**
 * Inspector content for a member, in French: endpoint status, Raft status and disk contents (raft status.go,
 * server/etcdserver/api/v3rpc/maintenance.go). A stopped member has no Raft sections.
 */
import { millisText } from '../../../kernel/durations.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { firstIndex, isPaused, lastIndex, majorityOf, NONE, Role, type RaftNode } from '../../../raft/index.ts'
import {
  keyValueSection,
  type Inspection,
  type InspectionSection,
  type Kernel,
  type Subject,
} from '../../../kernel/world.ts'
import { inspectMessage } from './inspect-message.ts'
import { recover } from '../member/lifecycle.ts'
import { listedName } from '../member/membership.ts'
import type { EtcdState, Member } from '../state.ts'
import { databaseSizeOf } from '../store/size.ts'
import { nameOfRaftId } from './entry-label.ts'
import { PROGRESS_STATE_NAMES } from './view.ts'
import { siteNameOf } from '../../../kernel/network.ts'

const ROLES = ['follower', 'candidat', 'leader', 'pré-candidat'] as const

const MAX_KEYS = 12

const formatTicks = (count: number, total?: number) =>
  `${count}${total === undefined ? '' : ` sur ${total}`} ${count > 1 || total !== undefined ? 'tics' : 'tic'}`

export function inspect(state: EtcdState, kernel: Kernel, subject: Subject): Inspection | null {
  if (subject.kind === 'message') return inspectMessage(state, kernel, subject.id)
  const member = state.members.find(m => m.name === subject.name)
  if (!member) return null
  const { node } = member
  return {
    title: `${member.name} · ${describeStatus(state, kernel, member)}`,
    sections: [
      ...(node ? [consensusSection(state, node), timersSection(state, node)] : []),
      ...(node?.role === Role.Leader ? [progressSection(state, node)] : []),
      configurationSection(state, member),
      diskSection(state, member),
      storeSection(member),
      leasesSection(kernel, member),
      watchesSection(state, member),
    ],
  }
}

function describeStatus(state: EtcdState, kernel: Kernel, { id, node }: Member): string {
  const site = `site ${siteNameOf(state.network, id - 1)}`
  const processStatus = kernel.processes[id - 1].status
  return `${processStatus === ProcessStatus.Down || node === null ? 'arrêté' : processStatus === ProcessStatus.Paused ? 'figé' : ROLES[node.role]}, ${site}`
}

function consensusSection(state: EtcdState, node: RaftNode): InspectionSection {
  const { term, vote, lead, leadTransferee, log } = node
  const [first, last] = [firstIndex(log), lastIndex(log)]
  return keyValueSection('Consensus', [
    ['term', String(term), 'mandat'],
    ['vote', nameOfRaftId(state, vote) || 'personne', 'sa voix dans ce mandat'],
    ['lead', nameOfRaftId(state, lead) || 'aucun', 'le leader qu’il connaît'],
    ['commit', String(log.committed), 'dernière entrée qu’il sait commitée'],
    ['applied', String(log.applied), 'dernière entrée appliquée'],
    ['journal', last < first ? 'vide' : `${first} à ${last}`, 'entrées gardées en mémoire'],
    ...(leadTransferee === NONE
      ? []
      : [['leadTransferee', nameOfRaftId(state, leadTransferee), 'à qui il passe la main']]),
  ])
}

function timersSection({ settings }: EtcdState, node: RaftNode): InspectionSection {
  const tickNote = `1 tic = ${millisText(settings.heartbeatInterval)}`
  const isLeader = node.role === Role.Leader
  const timeout = isLeader ? node.config.electionTick : node.randomizedElectionTimeout
  const elapsedNote = isLeader ? 'depuis le dernier contrôle de majorité' : 'sans nouvelle d’un leader'
  return keyValueSection('Minuteries', [
    ['electionElapsed', formatTicks(node.electionElapsed, timeout), elapsedNote],
    ['electionTimeout', formatTicks(node.config.electionTick), tickNote],
    ...(isLeader ? [['heartbeatTimeout', formatTicks(1), 'un battement à chaque tic']] : []),
    ['checkQuorum', 'oui', 'un leader sans majorité démissionne'],
    ['preVote', node.config.preVote ? 'oui' : 'non', 'demande avant d’ouvrir un mandat'],
  ])
}

/** The leader's replication progress for each member (tracker.Progress). */
function progressSection(state: EtcdState, node: RaftNode): InspectionSection {
  return {
    title: 'Progression des membres',
    columns: ['membre', 'match', 'next', 'état', 'en vol', 'actif'],
    rows: node.progress.map(p => [
      nameOfRaftId(state, p.id),
      String(p.match),
      String(p.next),
      `${PROGRESS_STATE_NAMES[p.flow]}${isPaused(p) ? ' (en attente)' : ''}`,
      String(p.inflights.count),
      p.recentActive || p.id === node.config.id ? 'oui' : 'non',
    ]),
    empty: '',
  }
}

function configurationSection(state: EtcdState, { membership }: Member): InspectionSection {
  const listNames = (learner: boolean) =>
    membership.members
      .filter(m => m.learner === learner)
      .map(m => `${listedName(state, m)}${m.started ? '' : ' (jamais démarré)'}`)
      .join(', ')
  const voters = membership.members.filter(m => !m.learner).length
  return keyValueSection(
    'Configuration',
    membership.members.length === 0
      ? []
      : [
          ['voters', listNames(false), `${majorityOf(voters)} voix font la majorité`],
          ['learners', listNames(true) || 'aucun', 'reçoivent le journal, ne votent pas'],
          ['alarmes', membership.noSpace.map(id => `NOSPACE (${nameOfRaftId(state, id)})`).join(', ') || 'aucune', ''],
        ],
    'Ce membre n’appartient à aucun cluster.',
  )
}

function diskSection(state: EtcdState, member: Member): InspectionSection {
  const {
    disk: { settings, syncing },
    data,
    node,
    snapshotIndex,
  } = member
  if (data === null) return keyValueSection('Disque', [], 'Le répertoire de données est vide.')
  // Read the disk as a crash would leave it, without the unsynced records.
  const { hardState, snapshot, entries } = recover(state, { ...member, disk: { ...member.disk, records: [] } })
  return keyValueSection('Disque', [
    [
      'HardState',
      `term ${hardState.term}, vote ${nameOfRaftId(state, hardState.vote) || 'personne'}, commit ${hardState.commit}`,
      'ce qu’un redémarrage retrouve',
    ],
    [
      'WAL',
      entries.length === 0 ? 'vide' : `jusqu’à l’entrée ${snapshot.index + entries.length}`,
      'entrées synchronisées',
    ],
    ...(node
      ? [
          [
            'non synchronisé',
            String(lastIndex(node.log) - Math.min(lastIndex(node.log), snapshot.index + entries.length)),
            'entrées perdues si le courant est coupé',
          ],
        ]
      : []),
    ['fsync', syncing >= 0 ? 'en cours' : 'au repos', `une synchronisation : ${millisText(settings.fsync)}`],
    ['snapshot', snapshotIndex === 0 ? 'aucun' : `entrée ${snapshotIndex}`, 'dernier enregistré'],
  ])
}

function storeSection(member: Member): InspectionSection {
  const existingKeys = [...member.store.newest.values()]
    .filter(r => !r.deleted)
    .sort((a, b) => b.modRevision - a.modRevision)
  const { revision, compacted } = member.store
  const truncationNote = existingKeys.length > MAX_KEYS ? `, les ${MAX_KEYS} dernières écrites` : ''
  return {
    title: `Données : révision ${revision}, compactées jusqu’à ${Math.max(0, compacted)}, ${databaseSizeOf(member.store)} octets, clés : ${existingKeys.length}${truncationNote}`,
    columns: ['clé', 'valeur', 'mod_revision', 'version', 'bail'],
    rows: existingKeys
      .slice(0, MAX_KEYS)
      .map(r => [r.key, r.value, String(r.modRevision), String(r.version), r.lease ? String(r.lease) : '–']),
    empty: 'Aucune clé.',
  }
}

function leasesSection({ now }: Kernel, { store: { lessor } }: Member): InspectionSection {
  return {
    title: 'Baux',
    columns: ['bail', 'durée', 'reste'],
    rows: [...lessor.leases.values()].map(l => [
      String(l.id),
      `${l.ttl}\u00a0s`,
      l.expiry === null ? 'le leader seul le sait' : `${Math.max(0, Math.ceil((l.expiry - now) / 1_000_000))}\u00a0s`,
    ]),
    empty: 'Aucun bail.',
  }
}

function watchesSection({ watchers, clients }: EtcdState, member: Member): InspectionSection {
  return {
    title: 'Observateurs',
    columns: ['client', 'clés', 'prochaine révision'],
    rows: member.watches.map(w => [
      clients[watchers[w.watcher].client].description.name,
      w.range.end === undefined ? w.range.key : `${w.range.key} …`,
      String(w.nextRevision),
    ]),
    empty: 'Personne n’observe ce membre.',
  }
}
