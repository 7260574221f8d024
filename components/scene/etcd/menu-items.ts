/** Context menu items of the etcd drawing. */
import type { EtcdAction, EtcdView } from '../../../sim/ui/etcd.ts'
import type { MenuItem, ActionItem } from '../renderer.ts'
import {
  isolationItem,
  linkTargets,
  linkItems,
  machineItems,
  buildMenu,
  namedTargets,
  siteItem,
  titleOf as topologyTitleOf,
} from '../topology/menu-items.ts'
import { messageItems } from './message-menu-items.ts'
import { secondaryItems } from './more-menu-items.ts'
import { isSiteLost } from './labels.ts'
import { crossesPartition, linkOf, membersReachableFrom } from './links.ts'
import type { Target } from './target.ts'

export function titleOf(target: Target): string {
  return target.kind === 'message' ? `Message de ${target.from} à ${target.to}` : topologyTitleOf(target)
}

export function targetsOf(view: EtcdView): readonly Target[] {
  return [
    ...namedTargets('member', view.members),
    ...namedTargets('site', view.sites),
    ...linkTargets(view.links),
    ...namedTargets('client', view.clients),
  ]
}

export function menuItemsFor(view: EtcdView, target: Target): readonly MenuItem<EtcdAction>[] {
  if (target.kind === 'message') return messageItems(view, target.id)
  const items = actionItemsFor(view, target)
  const isMember = (name: string) => view.members.some(m => m.name === name)
  if (target.kind === 'link')
    return isMember(target.from) ? [...items, messageFilterItem(target.from, target.to)] : items
  if (target.kind !== 'member') return items
  const { name } = target
  const member = view.members.find(m => m.name === name)
  const canCampaign = member?.status === 'up' && member.role !== 'leader' && member.standing === 'voter'
  const electionItems: readonly MenuItem<EtcdAction>[] = canCampaign
    ? [{ label: `Que ${name} gagne l’élection`, more: true, goal: { verb: 'wins', member: name } }]
    : []
  return [
    ...buildMenu(name, items),
    ...electionItems,
    ...view.members.filter(m => m.name !== name).map(m => messageFilterItem(name, m.name)),
  ]
}

function messageFilterItem(from: string, to: string): MenuItem<EtcdAction> {
  return { label: `Messages entre ${from} et ${to} seulement`, more: true, viewOptions: { messages: [from, to] } }
}

export function actionItemsFor(view: EtcdView, target: Target): readonly ActionItem<EtcdAction>[] {
  const client = view.clients.find(({ name }) => target.kind === 'client' && name === target.name)
  if (client && isSiteLost(view.members, client.site)) return []
  return [...primaryItems(view, target), ...secondaryItems(view, target)]
}

function primaryItems(view: EtcdView, target: Target): readonly ActionItem<EtcdAction>[] {
  switch (target.kind) {
    case 'member':
      return memberItems(view, target.name)
    case 'site':
      return view.members.some(m => m.site === target.name)
        ? [siteItem(target.name, isSiteLost(view.members, target.name))]
        : []
    case 'link':
      return linkItems(linkOf(view, target.from, target.to))
    case 'client':
      return clientItems(view, target.name)
    case 'message':
      return []
  }
}

function clientItems(view: EtcdView, client: string): readonly ActionItem<EtcdAction>[] {
  const { site, stopped } = view.clients.find(c => c.name === client) ?? {}
  if (stopped) return [{ label: `Redémarrer ${client}`, action: { type: 'start-client', client } }]
  return [
    { label: 'Écrire x', action: { type: 'write', client } },
    ...membersReachableFrom(view, site).map((m): ActionItem<EtcdAction> => ({
      label: `Écrire x par ${m.name}`,
      action: { type: 'write', client, member: m.name },
    })),
    { label: `Arrêter ${client}`, action: { type: 'stop-client', client } },
  ]
}

function memberItems(view: EtcdView, member: string): readonly ActionItem<EtcdAction>[] {
  const status = view.members.find(m => m.name === member)?.status
  // Skip links between partitioned sites: the view cannot show whether they are also cut individually.
  const memberLinks = view.links.filter(
    l => l.kind === 'member' && (l.from === member || l.to === member) && !crossesPartition(view, l),
  )
  const items = machineItems('member', member, status)
  const isIsolated = memberLinks.every(l => l.cut === 'both')
  return memberLinks.length > 0 ? [...items, isolationItem('member', member, isIsolated)] : items
}
