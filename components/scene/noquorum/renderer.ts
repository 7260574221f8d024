/**
 * Plugs into the generic player the simulated store that has no quorum, which demonstrates split brain. It reuses the
 * etcd drawing, with a banner (`note`) and fewer menu actions.
 */
import { linkName, type LinkEnds } from '../../../core/drawing/link-name.ts'
import { describeEtcdScene } from '../etcd/describe.ts'
import type { Action, EtcdView } from '../../../sim/ui/etcd.ts'
import type { MenuItem, Renderer } from '../renderer.ts'
import { titleOf } from '../etcd/menu-items.ts'
import { inspectMessageItem } from '../etcd/message-menu-items.ts'
import { panels } from '../etcd/panels.ts'
import Scene from '../etcd/EtcdScene.vue'
import { linkTargets, linkItems, namedTargets } from '../topology/menu-items.ts'
import { lossOf } from '../etcd/responses.ts'
import { verdictOf } from './verdict.ts'
import { linkOf } from '../etcd/links.ts'
import type { Target } from '../etcd/target.ts'

type NoQuorumView = EtcdView & { readonly note: string }

function menuItemsFor(view: NoQuorumView, target: Target): readonly MenuItem<Action>[] {
  if (target.kind === 'message') return [inspectMessageItem(target.id)]
  if (target.kind === 'client') {
    return [
      { label: 'Écrire x', action: { type: 'write', client: target.name } },
      { label: 'Lire x', action: { type: 'read', client: target.name } },
    ]
  }
  if (target.kind === 'link') return siteLinkItems(view, target)
  // Only a link can fail in this world, so a site and its members offer their links.
  const site = view.members.find(({ name }) => name === target.name)?.site ?? target.name
  return view.links
    .filter(({ from, to }) => from === site || to === site)
    .flatMap(link => siteLinkItems(view, link).map(item => ({ ...item, label: `${item.label} ${linkName(link)}` })))
}

function siteLinkItems(view: NoQuorumView, { from, to }: LinkEnds) {
  const link = linkOf(view, from, to)
  return link?.kind === 'site' ? linkItems({ from, to, cut: link.cut !== 'none' }) : []
}

export const renderer: Renderer<NoQuorumView, Target, Action> = {
  scene: Scene,
  halfWidthProps: { half: true },
  panels: panels.filter(({ id }) => id === 'logs' || id === 'clients'),
  targetsOf: view => [
    ...linkTargets(view.links.filter(l => l.kind === 'site')),
    ...namedTargets('client', view.clients),
  ],
  titleOf,
  menuItemsFor,
  verdictOf,
  lossOf,
  describeScene: view => ({ ...describeEtcdScene(view), lead: `${view.note}. Chacun y décide seul.` }),
}
