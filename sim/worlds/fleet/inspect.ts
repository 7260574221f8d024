/** Builds the French tables of the inspector panel for a site (cluster, database node, hub) or a user group. */
import { spanText } from '../../kernel/durations.ts'
import {
  keyValueSection,
  type Inspection,
  type InspectionSection,
  type Kernel,
  type Subject,
} from '../../kernel/world.ts'
import { nodeAt, type FleetState, type DatabaseNode } from './state.ts'
import { view, type ClusterView, type FleetView, type DatabaseNodeView, type SiteView, type UsersView } from './view.ts'

const ROLES = { primary: 'primaire', copy: 'copie', arbiter: 'arbitre' } as const
const yesOrNo = (value: boolean) => (value ? 'oui' : 'non')

export function inspect(state: FleetState, kernel: Kernel, subject: Subject): Inspection | null {
  if (subject.kind === 'message') return null
  const fleetView = view(state, kernel)
  const site = fleetView.sites.findIndex(s => s.name === subject.name)
  if (site >= 0) return inspectSite(state, kernel, site, fleetView)
  const users = fleetView.users.find(u => u.name === subject.name)
  return users ? inspectUsers(kernel, users) : null
}

function inspectSite(state: FleetState, kernel: Kernel, index: number, { sites, clusters }: FleetView): Inspection {
  const site = sites[index]
  const cluster = clusters.find(c => c.name === site.cluster)
  const node = nodeAt(state, index)
  return {
    title: `${site.name} · ${site.up ? 'en marche' : site.managed ? 'machine arrêtée' : 'perdu'}`,
    sections: [
      ...(cluster ? [clusterSection(site, cluster, state)] : []),
      ...(node && site.holder ? databaseSections(state, kernel, node, site.holder) : []),
      ...(site.hub ? [hubSection(site.hub, clusters)] : []),
    ],
  }
}

function clusterSection(
  { voters, decides, capacity }: SiteView,
  { name, voters: totalVoters, needed, revision, registered, policy, restored }: ClusterView,
  { hub: hubState }: FleetState,
): InspectionSection {
  return keyValueSection(`Cluster ${name}`, [
    ['décide ici', yesOrNo(decides), `${needed} voix sur ${totalVoters} nécessaires, ${voters} sur ce site`],
    ['révision', String(revision), 'changements que son API a acceptés'],
    ['capacité', String(capacity), 'requêtes par seconde'],
    ...(hubState === null
      ? []
      : [
          [
            'enregistré',
            yesOrNo(registered),
            policy > 0 ? `applique la règle ${policy} du hub` : 'aucune règle du hub',
          ],
        ]),
    ...(restored ? [['restauré', 'oui', 'quelqu’un en a fait un cluster à lui seul']] : []),
  ])
}

function databaseSections(
  state: FleetState,
  kernel: Kernel,
  node: DatabaseNode,
  { role, epoch, seq, behind, silent, doubts }: DatabaseNodeView,
): readonly InspectionSection[] {
  const { lastContactAt, confirmedSeq, syncReplicas, fenceAttempts } = node
  const others = state.nodes.flatMap((other, i) => (other === node ? [] : [{ other, i }]))
  const statusNote = silent
    ? 'muet : il ne sait pas s’il est seul'
    : doubts
      ? 'il n’entend plus son primaire, et ne sait pas pourquoi'
      : ''
  return [
    keyValueSection('Base de données', [
      ['rôle', ROLES[role], statusNote],
      ['règne', String(epoch), 'le plus récent a raison'],
      ...(role === 'arbiter'
        ? []
        : [
            [
              'écritures',
              String(seq),
              behind > 0 ? `il lui en manque ${behind}, pourtant confirmées` : 'rien ne lui manque',
            ],
          ]),
      ...(role === 'primary' && syncReplicas.length > 0
        ? [['attend', syncReplicas.map(s => state.sites[s].name).join(', '), 'avant de confirmer']]
        : []),
      ...(fenceAttempts > 0 ? [['extinctions', String(fenceAttempts), 'essais d’éteindre l’autre']] : []),
    ]),
    {
      // Only a primary tracks the progress of its peers.
      title: 'Les autres',
      columns: ['site', 'entendu', ...(role === 'primary' ? ['écritures connues'] : [])],
      rows: others.map(({ other, i }) => [
        state.sites[other.site].name,
        lastContactAt[i] < 0 ? 'jamais' : `il y a ${spanText(kernel.now - lastContactAt[i])}`,
        ...(role === 'primary' ? [String(confirmedSeq[i] ?? 0)] : []),
      ]),
      empty: 'Personne.',
    },
  ]
}

function hubSection({ up, policy }: NonNullable<SiteView['hub']>, clusters: readonly ClusterView[]): InspectionSection {
  return {
    title: `Méta-cluster ${up ? 'en marche' : 'arrêté'}, règle ${policy}`,
    columns: ['cluster', 'enregistré', 'règle appliquée'],
    rows: clusters.map(c => [c.name, yesOrNo(c.registered), c.policy > 0 ? String(c.policy) : 'aucune']),
    empty: 'Il n’administre rien.',
  }
}

function inspectUsers({ now }: Kernel, { name, to, sent, served, failed, downSince, waiting }: UsersView): Inspection {
  return {
    title: `${name} · envoyés vers ${to}`,
    sections: [
      keyValueSection('Requêtes', [
        ['envoyées', String(sent), ''],
        ['servies', String(served), ''],
        ['en échec', String(failed), ''],
        ['en attente', String(waiting), ''],
        ['écritures', downSince < 0 ? 'servies' : `en échec depuis ${spanText(now - downSince)}`, ''],
      ]),
    ],
  }
}
