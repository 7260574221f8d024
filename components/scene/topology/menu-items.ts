/**
 * Context menu items for sites, machines and links, shared by all worlds. They map to the actions of `sim/topology`.
 */
import { siteLabel } from '../../../composables/site-names.ts'
import type { LinkView } from '../../../sim/topology/view.ts'
import { inspectItem, type MenuItem, type ActionItem } from '../../stage/renderer.ts'
import type { LinkEnds } from '../kit/layout.ts'
import type { AnyLink } from './labels.ts'

/** A scene element that has a menu. `K` adds world-specific kinds. */
export type TargetOf<K extends string> =
  { readonly kind: K | 'site'; readonly name: string } | (LinkEnds & { readonly kind: 'link' })

export function titleOf(target: TargetOf<string>): string {
  if ('from' in target) return `Lien ${target.from}–${target.to}`
  return target.kind === 'site' ? siteLabel(target.name) : target.name
}

export const namedTargets = <K extends string>(kind: K, elements: readonly (string | { readonly name: string })[]) =>
  elements.map(element => ({ kind, name: typeof element === 'string' ? element : element.name }))
export const linkTargets = (links: readonly LinkEnds[]) =>
  links.map(({ from, to }) => ({ kind: 'link' as const, from, to }))
export const linkBetween = <L extends LinkEnds>(links: readonly L[], { from, to }: LinkEnds) =>
  links.find(l => l.from === from && l.to === to)

export const secondaryItem = (label: string, action: ActionItem['action']): ActionItem => ({
  label,
  action,
  more: true,
})

export const buildMenu = (name: string, items: readonly ActionItem[]): MenuItem[] => [
  ...items.filter(o => !o.more),
  inspectItem(name),
  ...items.filter(o => o.more),
]

/** @param field the action field that holds the machine's name in this world */
export function machineItems(field: string, name: string, status: string | undefined): ActionItem[] {
  const item = (verb: string, type: string): ActionItem => ({
    label: `${verb} ${name}`,
    action: { type, [field]: name },
  })
  if (status === 'down') return [item('Redémarrer', 'restart')]
  return [item('Arrêter', 'crash'), status === 'paused' ? item('Reprendre', 'resume') : item('Figer', 'pause')]
}

export const isolationItem = (field: string, name: string, isolated: boolean): ActionItem =>
  isolated
    ? { label: `Rejoindre ${name} au réseau`, action: { type: 'rejoin', [field]: name } }
    : { label: `Isoler ${name} du réseau`, action: { type: 'isolate', [field]: name } }

export const siteItem = (site: string, lost: boolean): ActionItem =>
  lost
    ? { label: `Rétablir le site ${site}`, action: { type: 'restore-site', site } }
    : { label: `Perdre le site ${site}`, action: { type: 'lose-site', site } }

/** A site where some machines run and others do not can be both lost and restored. */
export function siteItems(
  site: string,
  machines: readonly { readonly site: string; readonly status: string }[],
): ActionItem[] {
  return [false, true]
    .filter(down => machines.some(m => m.site === site && (m.status === 'down') === down))
    .map(down => siteItem(site, down))
}

/** A link whose `cut` is a boolean does not support one-way cuts. */
export function linkItems(link: AnyLink | undefined): ActionItem[] {
  if (link === undefined) return []
  const { from, to, cut } = link
  const heal = { label: 'Rétablir le lien', action: { type: 'heal', from, to } }
  const cutBothWays = { label: 'Couper le lien', action: { type: 'cut', from, to } }
  const cutOneWay = (a: string, b: string) => ({
    label: `Couper de ${a} vers ${b}`,
    action: { type: 'cut', from: a, to: b, oneWay: true },
  })
  switch (cut) {
    case false:
      return [cutBothWays]
    case 'none':
      return [cutBothWays, cutOneWay(from, to), cutOneWay(to, from)]
    case 'forward':
      return [cutBothWays, cutOneWay(to, from), heal]
    case 'backward':
      return [cutBothWays, cutOneWay(from, to), heal]
    case true:
    case 'both':
      return [heal]
  }
}

/** @param slowLatencyMicros a one-way latency that is slow relative to this world's timeouts */
export function delayItems(link: LinkView | undefined, slowLatencyMicros: number): ActionItem[] {
  if (link === undefined) return []
  const { from, to, latency, normal } = link
  if (latency > normal)
    return [
      {
        ...secondaryItem('Rendre son délai au lien', { type: 'delay', from, to, latency: normal }),
        searchAs: 'restore-speed' as const,
      },
    ]
  const slowDownAction = { type: 'delay', from, to, latency: Math.max(slowLatencyMicros, 2 * normal) }
  return [
    secondaryItem('Ralentir le lien', slowDownAction),
    secondaryItem(`Ralentir de ${from} vers ${to}`, { ...slowDownAction, oneWay: true }),
  ]
}
