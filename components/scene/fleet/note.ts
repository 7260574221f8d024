/** Who or what is acting on a fleet, in one sentence under the drawing. */
import type { FleetView } from '../../../sim/ui/fleet.ts'
import { spanText } from '../../../sim/ui/numbers.ts'
import { hasTools } from './places.ts'
import { runningOn } from './running.ts'

export interface Note {
  readonly cause: keyof typeof CAUSE_ICONS
  readonly text: string
  /** The site whose database the person or the script has promoted. */
  readonly promoted?: string
}

export const CAUSE_ICONS = {
  person: 'user-gear',
  script: 'gear',
  rebuild: 'user-gear',
  dns: 'globe',
  deployment: 'git-branch',
} as const

export function noteOf(view: FleetView, { isLongWait, isAboutDns }: Record<'isLongWait' | 'isAboutDns', boolean>) {
  const routed = view.users.find(({ preferred }) => preferred !== null)
  if (isAboutDns && routed) return dnsNote(view) ?? aboutDns(`Le DNS envoie les clients sur ${routed.to}`)
  return rebuildNote(view) ?? failoverNote(view, isLongWait) ?? dnsNote(view) ?? deploymentNote(view)
}

/** The model turns a replaced primary into a replica by itself. Between two clusters, that is a person's work. */
export function rebuildNote(view: FleetView): Note | undefined {
  const { sites, clusters, data } = view
  const rebuilt = runningReplicas(view).find(({ holder }) => holder!.discarded !== null)
  if (!rebuilt || clusters.length === 0 || data.primaries.length !== 1) return undefined
  const primary = sites.find(site => site.name === data.primaries[0])!
  if (primary.cluster === rebuilt.cluster || rebuilt.holder!.timeoutLeft !== null) return undefined
  return {
    cause: 'rebuild',
    text: `Quelqu’un a dû reconstruire la base de ${rebuilt.name}, à partir de ${primary.name}`,
  }
}

function failoverNote(view: FleetView, isLongWait: boolean): Note | undefined {
  const { sites, clusters, data } = view
  // `epoch` counts primaries, so the first one was never promoted.
  const lastEpoch = Math.max(2, ...sites.map(site => site.holder?.epoch ?? 0))
  const promoted = sites.find(({ name, holder }) => data.primaries.includes(name) && holder!.epoch === lastEpoch)?.name
  if (data.failover === 'probe') {
    const effect = clusters.length > 0 ? 'un script promeut le réplica' : 'le réplica se promeut'
    return { cause: 'script', promoted, text: `Si le primaire se tait ${spanText(data.silence)}, ${effect}` }
  }
  if (data.failover !== 'person') return undefined
  const stopped = sites.find(({ name, holder }) => holder?.role === 'primary' && !runningOn(view, name).database)
  if (promoted) {
    const outage = stopped && data.failoverRto >= 0 ? `, après ${spanText(data.failoverRto)} sans vendre` : ''
    return { cause: 'person', promoted, text: `Vous avez promu ${promoted}${outage}` }
  }
  const [replica] = runningReplicas(view)
  if (!stopped || !replica || data.primaries.length > 0) return undefined
  if (hasTools(sites)) return { cause: 'person', text: `Aucun de ces outils ne promeut ${replica.name} : c’est à vous` }
  const text = `À vous : empêcher ${stopped.name} de repartir, puis promouvoir ${replica.name}`
  return isLongWait ? { cause: 'person', text } : undefined
}

function dnsNote(view: FleetView): Note | undefined {
  const group = view.users.find(({ preferred }) => preferred !== null && !runningOn(view, preferred).answersUsers)
  if (!group || view.sites.every(({ name }) => !runningOn(view, name).answersUsers)) return undefined
  const { to, preferred } = group
  return to === preferred
    ? aboutDns(`Le DNS n’a pas encore vu la panne de ${preferred}`)
    : aboutDns(`Le DNS a vu la panne de ${preferred} : il envoie les clients sur ${to}`)
}

const aboutDns = (text: string): Note => ({ cause: 'dns', text })

function deploymentNote({ sites, clusters }: FleetView): Note | undefined {
  const revision = Math.max(0, ...clusters.map(cluster => cluster.revision))
  const isApplied = clusters.some(cluster => cluster.revision === revision && cluster.decides)
  if (revision === 0 || !isApplied || !hasTools(sites)) return undefined
  return { cause: 'deployment', text: `Spinnaker déploie la v${revision + 1}` }
}

const runningReplicas = (view: FleetView) =>
  view.sites.filter(({ name, holder }) => holder?.role === 'copy' && runningOn(view, name).database)
