/**
 * Plugs into the generic player the simulated store that has no quorum, which demonstrates split brain. It reuses the
 * etcd drawing, with a banner (`note`) and fewer menu actions.
 */
import { describeEtcdScene } from '../etcd/describe.ts'
import type { Action, EtcdView } from '../../../sim/ui/etcd.ts'
import type { MenuItem, Renderer } from '../renderer.ts'
import { titleOf } from '../etcd/menu-items.ts'
import { inspectMessageItem } from '../etcd/message-menu-items.ts'
import { panels } from '../etcd/panels.ts'
import Scene from '../etcd/EtcdScene.vue'
import { linkTargets, linkItems, namedTargets } from '../topology/menu-items.ts'
import { lostCountOf, verdictOf } from './verdict.ts'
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
  if (target.kind !== 'link') return []
  const { from, to } = target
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
  lostCountOf,
  describeScene: view => ({ ...describeEtcdScene(view), lead: `${view.note}. Chacun y décide seul.` }),
}
