/** Context menus of the drawn Elasticsearch cluster. */
import type { ElasticAction, ElasticView } from '../../../sim/ui/elasticsearch.ts'
import type { MenuItem, ActionItem } from '../renderer.ts'
import { areLinked } from '../topology/labels.ts'
import {
  isolationItem,
  linkTargets,
  linkItems,
  machineItems,
  buildMenu,
  secondaryItem,
  namedTargets,
  siteItem,
  type TargetOf,
} from '../topology/menu-items.ts'
import { isToCome, presentLinksOf, siteHeading } from './labels.ts'

export type Target = TargetOf<'node' | 'client'>

const ROUND_TRIPS_MS = [2, 40, 100]

export function targetsOf(view: ElasticView): readonly Target[] {
  const { nodes, sites, clients } = view
  return [
    ...namedTargets('node', nodes),
    ...namedTargets('site', sites),
    ...linkTargets(presentLinksOf(view)),
    ...namedTargets('client', clients),
  ]
}

export function menuItemsFor(view: ElasticView, target: Target): readonly MenuItem<ElasticAction>[] {
  switch (target.kind) {
    case 'node': {
      const node = view.nodes.find(n => n.name === target.name)
      return buildMenu<ElasticAction>(target.name, [
        ...machineItems('node', target.name, node?.status),
        { ...isolationItem('node', target.name, node?.isolated ?? false), more: true },
      ])
    }
    case 'site':
      return isToCome(view, target.name) ? [] : [siteItem(target.name, siteHeading(view, target.name).lost)]
    case 'link':
      return [
        ...linkItems({ ...target, cut: !areLinked(view.links, target.from, target.to) }),
        ...ROUND_TRIPS_MS.map(ms => ({
          fullLabel: `Ramener le lien ${target.from}–${target.to} à ${ms}\u00a0ms`,
          ...secondaryItem<ElasticAction>(`Latence de ${ms}\u00a0ms aller-retour`, {
            type: 'delay',
            from: target.from,
            to: target.to,
            // One-way delay, µs.
            latency: (ms * 1_000) / 2,
          }),
        })),
      ]
    case 'client':
      return clientItems(view, target.name)
  }
}

function clientItems({ clients, nodes }: ElasticView, client: string): readonly ActionItem<ElasticAction>[] {
  const site = clients.find(c => c.name === client)?.site
  const nodesOnSameSite = nodes.filter(n => n.site === site && n.status !== 'down')
  return [
    { label: 'Écrire un document', action: { type: 'index', client } },
    { label: 'Compter les documents', action: { type: 'count', client } },
    ...nodesOnSameSite.flatMap(({ name: node }): ActionItem<ElasticAction>[] => [
      { label: `Écrire par ${node}`, action: { type: 'index', client, node }, more: true },
      { label: `Compter par ${node}`, action: { type: 'count', client, node }, more: true },
    ]),
  ]
}
