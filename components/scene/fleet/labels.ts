/** French labels and screen reader descriptions for the fleet scene. */
import { linkName } from '../../../core/drawing/link-name.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import { plural, SECOND, spanText } from '../../../sim/ui/numbers.ts'
import type {
  ClusterView,
  DatabaseNodeView,
  FleetView,
  FlightView,
  SiteView,
  UsersView,
} from '../../../sim/ui/fleet.ts'
import type { SceneText } from '../renderer.ts'
import { describeLinkWithEnds, isBlocked } from '../topology/labels.ts'
import { rebuildNote } from './note.ts'
import { hasTools, isOnlyHub, type FleetLayout } from './places.ts'
import { runningOn } from './running.ts'

function clusterText({ up, cluster, decides }: SiteView, { restored }: ClusterView): string {
  if (!up) return `cluster ${cluster} : arrêté`
  if (restored && decides) return `cluster ${cluster} : restauré ici`
  return decides ? `cluster ${cluster} : a le quorum` : `cluster ${cluster} sans quorum`
}

export function databaseStatusText({ role, seq, behind, silent, doubts }: DatabaseNodeView, up: boolean): string {
  if (!up) return role === 'arbiter' ? 'voix perdue' : 'base hors d’atteinte'
  if (role === 'arbiter') return '3ᵉ voix, sans données'
  if (role === 'primary') return silent ? `primaire muet, n° ${seq}` : `primaire, n° ${seq}`
  if (doubts) return `réplica qui doute, n° ${seq}`
  return behind > 0 ? `réplica, n° ${seq} (−${behind})` : `réplica, n° ${seq}`
}

export function databaseRoleText({ role, silent }: DatabaseNodeView, up: boolean): string {
  if (!up) return 'injoignable'
  if (role === 'primary') return silent ? 'primaire muet' : 'primaire'
  return role === 'arbiter' ? '3ᵉ voix' : 'réplica'
}

export function apiStatusOf({ decides }: SiteView, { restored }: ClusterView) {
  if (!decides) return { text: 'quorum perdu', tone: 'bad' } as const
  return { text: restored ? 'API restaurée' : 'L’API répond', tone: 'good' } as const
}

/** The first policy has no number, which could be taken for the application's version. */
export const policyText = (version: number) => (version > 1 ? `réglages v${version}` : 'réglages')

/** What a site's roof shows. */
export function siteHeading({ name, up, hub, cluster }: SiteView, { hostedHub }: FleetLayout) {
  const title = cluster === name ? `Cluster ${name}` : cluster ? `Site ${name}, cluster ${cluster}` : name
  const status = hub && up && !hostedHub ? `hub ${hub.up ? `v${hub.policy}` : 'arrêté'}` : undefined
  return { name, title, lost: !up, status }
}

/** The lines about the link between the first two sites. */
export function linkCaptionOf(
  view: FleetView,
  { silenceY }: FleetLayout,
  focus: readonly string[] | null,
): { text: string; size: number; tone?: Tone; y?: number }[] {
  const { sites, links, data } = view
  const silence = silenceLines(view).map(line => ({ ...line, y: silenceY }))
  if (links.at(0)?.cut) return [...silence, { text: 'lien coupé', size: 26, tone: 'bad' }]
  if (silence.length > 0) return silence
  const isCopying =
    data.primaries.length === 1 &&
    sites.slice(0, 2).every(({ name, holder }) => holder && runningOn(view, name).database)
  const isOnlyTool = !view.clusters.some(cluster => cluster.registered)
  // A hub on the first site says nothing about the network: only a cue that presents the link names its tool.
  const presentsLink = isOnlyTool && links.some(link => focus?.includes(linkName(link)))
  if (hasTools(sites) && (sites.some(isOnlyHub) || presentsLink)) {
    const name = { text: 'Submariner', size: 32, tone: 'vote' } as const
    return isOnlyTool ? [name, { text: 'relie les réseaux', size: 26 }] : [name]
  }
  return isCopying ? [{ text: `copie ${data.mode === 'async' ? 'asynchrone' : 'synchrone'}`, size: 26 }] : []
}

/** What a script goes by, from its first second. */
function silenceLines({ sites, clusters, data }: FleetView) {
  const timeoutLeft = sites.flatMap(site => site.holder?.timeoutLeft ?? []).at(0) ?? 1
  const seconds = Math.floor(((1 - timeoutLeft) * data.silence) / SECOND)
  const hasScript = data.failover === 'probe' && clusters.length > 1
  return hasScript && seconds > 0 ? [{ text: `${spanText(seconds * SECOND)} de silence`, size: 30 }] : []
}

/** The stopped site that has replaced the only running primary, which does not know it. */
export function stoppedSuccessor(view: FleetView): SiteView | undefined {
  const { sites, data } = view
  const epoch = sites.find(site => site.name === data.primaries[0])?.holder!.epoch ?? Infinity
  return sites.find(
    ({ name, holder }) => !runningOn(view, name).database && holder?.role === 'primary' && holder.epoch > epoch,
  )
}

/** Reports split brain, a replaced primary or lost acknowledged writes. Empty if there is none. */
export function lossText(view: FleetView): string {
  const { primaries, lostWrites } = view.data
  if (primaries.length > 1) return `Split brain : ${primaries.length}\u00A0primaires`
  if (stoppedSuccessor(view)) return `La base de ${primaries[0]} est périmée`
  return lostWrites > 0 ? plural(lostWrites, 'écriture confirmée perdue', 'écritures confirmées perdues') : ''
}

const MESSAGE_LABELS: Partial<Readonly<Record<FlightView['parcel'], string>>> = {
  copy: 'copie',
  fence: 'éteins',
  fenced: 'éteint',
  ballot: 'voix ?',
  voice: 'voix',
  orders: 'réglages',
  forward: 'écriture',
}
/** Returns a message's label, or '' for unlabelled kinds. */
export const messageKindLabel = ({ parcel }: FlightView) => MESSAGE_LABELS[parcel] ?? ''

export function usersText({ served, failed, downSince }: UsersView, at: number): readonly [string, string] {
  const totals =
    failed === 0
      ? plural(served, 'servie', 'servies')
      : `${plural(served, 'servie', 'servies')}, ${plural(failed, 'échec', 'échecs')}`
  return [totals, downSince >= 0 ? `✕ écritures : ${spanText(Math.max(0, at - downSince))}` : '✓ écritures servies']
}

const FAILOVER_LABELS = {
  person: 'une personne',
  operator: 'l’opérateur du cluster',
  probe: 'le réplica, sur un silence',
  fencing: 'le réplica, l’autre éteint',
  arbiter: 'le réplica et le témoin',
} as const
export const failoverText = ({ data }: FleetView) => FAILOVER_LABELS[data.failover]

function messageText(message: FlightView, { links, sites }: FleetView): string {
  const { from, to } = message
  const isDoomed = isBlocked(links, from, to) || sites.some(site => site.name === to && !site.up)
  return `De ${from} à ${to} : ${messageKindLabel(message)}${isDoomed ? ', n’arrivera pas' : ''}.`
}

export function describeScene(view: FleetView): SceneText {
  const { sites, clusters, users, links, messages, data } = view
  const loss = [lossText(view), rebuildNote(view)?.text].filter(Boolean).join('. ')
  const labelledMessages = messages.filter(m => messageKindLabel(m) !== '')
  return {
    lead: `Bascule décidée par : ${failoverText(view)}. ${data.primaries.length > 1 ? `Deux primaires : ${data.primaries.join(' et ')}.` : data.primaries.length === 0 ? 'Aucun primaire.' : `Primaire : ${data.primaries[0]}.`}${loss && ` ${loss}.`}`,
    tables: [
      {
        caption: 'Les sites',
        headings: ['Site', 'État', 'Cluster', 'Données', 'Méta-cluster'],
        rows: sites.map(s => {
          const cluster = clusters.find(c => c.name === s.cluster)
          return [
            s.name,
            s.up ? 'en marche' : s.managed ? 'machine arrêtée' : 'perdu',
            cluster ? clusterText(s, cluster) : 'aucun',
            s.holder ? databaseStatusText(s.holder, runningOn(view, s.name).database) : 'aucune',
            s.hub ? (s.hub.up ? `en marche, règle ${s.hub.policy}` : 'arrêté') : 'non',
          ]
        }),
      },
      {
        caption: 'Les utilisateurs',
        headings: ['Utilisateurs', 'Vers', 'Servies', 'Échecs'],
        rows: users.map(u => [u.name, u.to, String(u.served), String(u.failed)]),
      },
    ],
    lists: [
      {
        title: 'Les clusters',
        items: clusters.map(
          c =>
            `${c.name} : ${c.decides ? 'a le quorum' : `sans quorum, il faut ${c.needed} voix sur ${c.voters}`}, ${c.registered ? `enregistré, règle ${c.policy}` : 'non enregistré'}, ${plural(c.revision, 'déploiement', 'déploiements')}.`,
        ),
      },
      { title: 'Les liens', items: links.map(describeLinkWithEnds) },
      { title: 'En chemin', items: labelledMessages.map(m => messageText(m, view)) },
    ],
  }
}
