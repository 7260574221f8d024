/**
 * Describes the etcd scene for screen readers. A member's `standing` is 'voter', 'learner' or 'stranger' (not in the
 * cluster).
 */
import type { ClientView, EtcdView, LinkView, MemberView, MessageView, RequestView } from '../../../sim/ui/etcd.ts'
import type { SceneText } from '../renderer.ts'
import { blockedDirection, describeLinkState } from '../topology/labels.ts'
import { messageText, messageCategory, detailedRoleLabel } from './labels.ts'
import { OUTCOMES } from '../request-outcomes.ts'

function memberRow(m: MemberView): string[] {
  const standing = m.standing === 'learner' ? ', sans voix' : m.standing === 'stranger' ? ', hors du cluster' : ''
  return [
    m.name,
    m.site,
    detailedRoleLabel(m) + standing,
    String(m.term),
    m.lastIndex === 0 ? 'vide' : describeLastEntry(m),
    String(m.commit),
    m.leader || 'aucun',
  ]
}

/** "entrée 3, x=7"; "entrée 3, x=7, pas encore sur disque". */
function describeLastEntry(m: MemberView): string {
  const last = m.log.at(-1)
  const label = last === undefined || last.label === '' ? '' : `, ${last.label}`
  return `entrée ${m.lastIndex}${label}${last === undefined || last.durable ? '' : ', pas encore sur disque'}`
}

function describeLink(l: LinkView): string {
  const ends = l.kind === 'site' ? `Du site ${l.from} au site ${l.to}` : `De ${l.from} à ${l.to}`
  const [from, to] = blockedDirection(l) ?? []
  const state = l.cut === 'both' ? 'coupé dans les deux sens' : describeLinkState(l)
  return `${ends} : ${state}${from ? `, ouvert de ${to} vers ${from}` : ''}.`
}

const MAX_REQUESTS = 4

function describeClientRequests(c: ClientView): string {
  const prefix = `${c.name}, site ${c.site}${c.stopped ? ', arrêté' : ''} : `
  if (c.total === 0) return `${prefix}n’a encore rien demandé.`
  const successCountText = `${c.ok} ${c.ok > 1 ? 'demandes confirmées' : 'demande confirmée'} sur ${c.total}`
  return `${prefix}${successCountText}. Les dernières : ${c.requests.slice(-MAX_REQUESTS).map(requestText).join(' ; ')}.`
}

const requestText = (r: RequestView) =>
  `${r.label}${r.member === '' ? '' : ` par ${r.member}`}, ${r.outcome === 'unknown' ? 'sans réponse : résultat inconnu' : OUTCOMES[r.outcome].word}`

function describeMessageInFlight(m: MessageView): string {
  return `De ${m.from} à ${m.to} : « ${messageText(m)} »${m.doomed ? ', qui n’arrivera pas' : ''}.`
}

export function describeEtcdScene(view: EtcdView): SceneText {
  return {
    lead: `Pour décider, il faut ${view.quorum} voix sur ${view.voters.length}.`,
    tables: [
      {
        caption: 'Les membres du cluster',
        headings: ['Membre', 'Site', 'Rôle', 'Mandat', 'Fin du journal', 'Commité jusqu’à', 'Leader connu'],
        rows: view.members.map(memberRow),
      },
    ],
    lists: [
      { title: 'Les liens', items: view.links.filter(l => l.kind === 'site' || l.cut !== 'none').map(describeLink) },
      { title: 'Les clients', items: view.clients.map(describeClientRequests) },
      {
        title: 'En chemin',
        items: view.messages.filter(m => messageCategory(m) !== 'beat').map(describeMessageInFlight),
      },
    ],
  }
}

export function describeClient({ name, site, stopped, requests }: ClientView): string {
  const last = requests.at(-1)
  const summary = last
    ? `dernière écriture ${last.label}, ${OUTCOMES[last.outcome].word}${last.lost ? ', et perdue' : ''}`
    : 'aucune écriture'
  return `Client ${name}${stopped ? ', arrêté' : ''}, site ${site} : ${summary}`
}
