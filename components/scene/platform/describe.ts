/** Describes the platform scene for screen readers. */
import { siteLabel } from '../../../composables/site-names.ts'
import { elapsedText } from '../../../sim/ui/numbers.ts'
import type { PlatformView, VmView } from '../../../sim/ui/platform.ts'
import type { SceneText } from '../renderer.ts'
import { drawnAddressesOf } from './contents.ts'
import {
  apiText,
  COPY_LABELS,
  describeMember,
  describeVm,
  lossText,
  nodeStatusText,
  oldAdjectiveFor,
  percentText,
  podStatusText,
  rateText,
  stretchedCopyText,
  pendingReasonText,
} from './labels.ts'

export function describeScene(view: PlatformView): SceneText {
  return {
    lead: summaryOf(view),
    tables: [
      {
        caption: 'Les nœuds, vus par l’API',
        headings: ['Nœud', 'Site', 'État', 'Dernier bail', 'En vrai'],
        rows: view.nodes.map(n => [
          n.name,
          n.site,
          nodeStatusText(n),
          // Time since the node last renewed its Lease.
          `il y a ${elapsedText(n.silent)}`,
          n.running ? 'tourne' : 'arrêté',
        ]),
      },
      {
        caption: 'Les pods, vus par l’API',
        headings: ['Pod', 'Nœud', 'État', 'En vrai'],
        rows: view.pods.map(p => [
          p.name,
          p.node || 'aucun',
          pendingReasonText(p) ? `${p.status}, ${pendingReasonText(p)}` : podStatusText(p, view),
          p.alive ? 'tourne' : 'ne tourne pas',
        ]),
      },
    ].filter(({ rows }) => rows.length > 0),
    lists: [
      {
        title: 'Sites et liens',
        items: [
          ...view.sites.map(s => `${siteLabel(s.name)} : ${s.lost ? 'perdu' : 'debout'}.`),
          ...(view.entryPoint?.sites ?? []).map(site => describeLoadBalancer(view, site)),
          ...view.links.map(l => `De ${l.from} à ${l.to} : ${l.cut ? 'coupé' : 'ouvert'}.`),
        ],
      },
      { title: 'Stockage étiré', items: storageSentences(view) },
      { title: 'Machines', items: view.vms.filter(vm => vm.role !== 'node').map(describeVmWithCopies) },
      {
        title: view.store === null ? '' : `${view.store.name}, mandat ${view.store.term}`,
        items:
          view.store?.members.map(m => `${m.name}\u00A0: ${describeMember(m)}${m.votes ? ', avec une voix' : ''}.`) ??
          [],
      },
      { title: 'Demandes', items: view.clients.flatMap(describeRequests) },
      {
        title: 'Reprises',
        items: view.recoveries.map(r => `${r.vm} : perte ${elapsedText(r.rpo)}, arrêt ${elapsedText(r.rto)}.`),
      },
    ].filter(({ items }) => items.length > 0),
  }
}

const OUTCOME_LABELS = { ok: 'réponse', failed: 'pas de réponse', waiting: 'en attente' }

const describeRequests = ({ name, requests }: PlatformView['clients'][number]) =>
  requests.slice(-3).map(r => `${name}, ${r.label} : ${OUTCOME_LABELS[r.outcome]}.`)

function describeLoadBalancer(view: PlatformView, site: string): string {
  const holdsVip = drawnAddressesOf(view).some(({ kind, holders }) => kind === 'vip' && holders.includes(site))
  // On each side of a cut link, one holds the VIP, but customers only reach one of them.
  const isUnused = holdsVip && view.service !== null && !view.entryPoint!.service.sites.includes(site)
  return `Un load balancer sur ${site}${holdsVip ? ', qui porte la VIP' : ''}${isUnused ? ', sans client' : ''}.`
}

/** Only the copies that are not in use and current. */
const storageSentences = (view: PlatformView) =>
  (view.stretchedStorage?.sites ?? []).flatMap(site => {
    const state = stretchedCopyText(view, site)
    return state ? [`Les disques de ${site} sont ${state}.`] : []
  })

const describeVmWithCopies = (vm: VmView) =>
  `${describeVm(vm)}${vm.copies.map(c => ` ; ${COPY_LABELS[c.kind]} sur ${c.site}, ${oldAdjectiveFor(c.kind)} de ${elapsedText(c.age)}`).join('')}.`

function summaryOf(view: PlatformView): string {
  const { service } = view
  const api = apiText(view)
  const trafficSummary =
    service === null
      ? ''
      : `${service.name} : sur ${rateText(service.rate)} requêtes par seconde, ${rateText(service.served)} servies, ${rateText(service.degraded)} en retard, ${rateText(service.failed)} en échec ; ${percentText(service.availability)} servies depuis le début.`
  const loss = lossText(view)
  return [api && `${api}.`, trafficSummary, loss && `${loss}.`].filter(Boolean).join(' ')
}
