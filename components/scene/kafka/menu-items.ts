/** Context menu items of the Kafka drawing. */
import type { KafkaAction, KafkaView, LinkView } from '../../../sim/ui/kafka.ts'
import type { MenuItem, ActionItem } from '../renderer.ts'
import { isCut, isSaturated, linkBetween } from '../topology/labels.ts'
import {
  delayItems,
  linkTargets,
  linkItems,
  machineItems,
  buildMenu,
  namedTargets,
  secondaryItem,
  siteItem,
  type TargetOf,
} from '../topology/menu-items.ts'
import { drawnSitesOf, machinesOf, producersOf, siteHeading } from './labels.ts'

export type Target = TargetOf<'machine' | 'client' | 'partition'>

/** Bandwidth of a saturated link (bytes/s), and one-way latency of a slowed link (µs). */
const SATURATED_BANDWIDTH = 20_000
const SLOW_LATENCY = 300_000

/** Returns the menu targets: brokers, controllers, sites, links, partitions and producers. */
export function targetsOf(view: KafkaView): readonly Target[] {
  return [
    ...namedTargets('machine', machinesOf(view)),
    ...namedTargets('site', drawnSitesOf(view)),
    ...linkTargets(view.links.filter(link => linkItemsOf(view, link).length > 0)),
    ...namedTargets('partition', view.partitions),
    ...namedTargets('client', producersOf(view)),
  ]
}

export function menuItemsFor(view: KafkaView, target: Target): readonly MenuItem<KafkaAction>[] {
  const remainingMachines = machinesOf(view).filter(m => m.status !== 'destroyed')
  switch (target.kind) {
    case 'machine':
      return buildMenu<KafkaAction>(
        target.name,
        remainingMachines
          .filter(m => m.name === target.name)
          .flatMap(({ name, status }) => [
            ...machineItems('machine', name, status),
            ...(status === 'down'
              ? []
              : [secondaryItem<KafkaAction>('Couper le courant', { type: 'cut-power', machine: name })]),
          ]),
      )
    case 'site':
      return remainingMachines.some(m => m.site === target.name)
        ? [
            siteItem(target.name, siteHeading(view, target.name).lost),
            { label: `Brûler le site ${target.name}`, action: { type: 'burn-site', site: target.name } },
          ]
        : []
    case 'link': {
      const link = linkBetween(view.links, target.from, target.to)
      return link ? linkItemsOf(view, link) : []
    }
    case 'partition':
      return partitionItems(view, target.name)
    case 'client':
      return producersOf(view).some(c => c.name === target.name && !c.isStopped)
        ? [{ label: 'Envoyer un message', action: { type: 'produce', client: target.name } }]
        : []
  }
}

/** A link to a site that only has clients is not drawn, so it can only be repaired. */
function linkItemsOf(view: KafkaView, link: LinkView): ActionItem<KafkaAction>[] {
  const cuts = linkItems({ ...link, cut: isCut(link) })
  const [bandwidth, delays] = [bandwidthItem(link), delayItems(link, SLOW_LATENCY)]
  if ([link.from, link.to].every(site => drawnSitesOf(view).includes(site))) return [...cuts, bandwidth, ...delays]
  const heal = cuts.filter(({ action }) => action.type === 'heal')
  return [...heal, ...(isSaturated(link) ? [bandwidth] : []), ...(link.latency > link.normal ? delays : [])]
}

const bandwidthItem = ({ from, to, bandwidth, normalBandwidth }: LinkView): ActionItem<KafkaAction> =>
  bandwidth < normalBandwidth
    ? {
        label: 'Rendre son débit au lien',
        fullLabel: `Rendre son débit au lien ${from}–${to}`,
        action: { type: 'throttle', from, to },
      }
    : { label: 'Saturer le lien', action: { type: 'throttle', from, to, bandwidth: SATURATED_BANDWIDTH } }

/** These actions apply to the partition's whole topic. */
function partitionItems(view: KafkaView, name: string): readonly ActionItem<KafkaAction>[] {
  const partition = view.partitions.find(p => p.name === name)
  if (partition === undefined) return []
  const { topic, minInsync, replicas, unclean, leader } = partition
  const items: ActionItem<KafkaAction>[] = []
  const isOneOfSeveral = view.partitions.some(p => p.topic !== topic)
  const add = (label: string, action: KafkaAction) =>
    items.push({ label, ...(isOneOfSeveral && { fullLabel: `${label} (${topic})` }), action })
  if (leader === '') add('Forcer une élection « unclean »', { type: 'elect-unclean', topic })
  const setMinimum = (minInsyncReplicas: number): KafkaAction => ({ type: 'configure', topic, minInsyncReplicas })
  if (minInsync > 1) add(`Abaisser le minimum à ${minInsync - 1}`, setMinimum(minInsync - 1))
  if (minInsync < replicas) add(`Porter le minimum à ${minInsync + 1}`, setMinimum(minInsync + 1))
  items.push({
    label: unclean ? 'Interdire l’élection « unclean »' : 'Permettre l’élection « unclean »',
    action: { type: 'configure', topic, uncleanLeaderElection: !unclean },
    more: true,
  })
  return items
}
