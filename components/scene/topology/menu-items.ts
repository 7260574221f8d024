/**
 * Context menu items for sites, machines and links, shared by all worlds. They map to the actions of `sim/topology`.
 */
import { siteLabel } from '../../../composables/site-names.ts'
import type { LinkView, TopologyAction } from '../../../sim/ui/topology.ts'
import { inspectItem, type MenuItem, type ActionItem } from '../renderer.ts'
import type { LinkEnds } from '../../../core/drawing/link-name.ts'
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

type SharedItem<Type> = ActionItem<Extract<TopologyAction<string>, { type: Type }>>
type SiteItem = SharedItem<'lose-site' | 'restore-site'>
type LinkItem = SharedItem<'cut' | 'heal'>

/** `A` is given rather than inferred, so that a misspelt optional field does not compile either. */
export const secondaryItem = <A>(label: string, action: NoInfer<A>): ActionItem<A> => ({ label, action, more: true })

export const buildMenu = <A>(name: string, items: readonly ActionItem<A>[]): MenuItem<A>[] => [
  ...items.filter(o => !o.more),
  inspectItem(name),
  ...items.filter(o => o.more),
]

const machineItem = <Type extends string, K extends string>(label: string, type: Type, field: K, name: string) => ({
  label,
  action: { type, [field]: name } as { type: Type } & Record<K, string>,
})

/** @param field the action field that holds the machine's name in this world */
export function machineItems<K extends string>(field: K, name: string, status: string | undefined) {
  const item = <Type extends string>(verb: string, type: Type) => machineItem(`${verb} ${name}`, type, field, name)
  if (status === 'down') return [item('Redémarrer', 'restart')]
  return [item('Arrêter', 'crash'), status === 'paused' ? item('Reprendre', 'resume') : item('Figer', 'pause')]
}

export const isolationItem = <K extends string>(field: K, name: string, isolated: boolean) =>
  isolated
    ? machineItem(`Reconnecter ${name} au réseau`, 'rejoin', field, name)
    : machineItem(`Déconnecter ${name} du réseau`, 'isolate', field, name)

export const siteItem = (site: string, lost: boolean): SiteItem =>
  lost
    ? { label: `Rétablir le site ${site}`, action: { type: 'restore-site', site } }
    : { label: `Perdre le site ${site}`, action: { type: 'lose-site', site } }

/** A link whose `cut` is a boolean does not support one-way cuts. */
export function linkItems(link: AnyLink | undefined): LinkItem[] {
  if (link === undefined) return []
  const { from, to, cut } = link
  const heal: LinkItem = {
    label: 'Rétablir le lien',
    fullLabel: `Rétablir le lien ${from}–${to}`,
    action: { type: 'heal', from, to },
  }
  const cutBothWays: LinkItem = { label: 'Couper le lien', action: { type: 'cut', from, to } }
  const cutOneWay = (a: string, b: string): LinkItem => ({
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
export function delayItems(link: LinkView | undefined, slowLatencyMicros: number): SharedItem<'delay'>[] {
  if (link === undefined) return []
  const { from, to, latency, normal } = link
  if (latency > normal) {
    const action = { type: 'delay', from, to, latency: normal } as const
    return [
      { label: 'Rendre son délai au lien', fullLabel: `Rendre son délai au lien ${from}–${to}`, action, more: true },
    ]
  }
  const slowDownAction = { type: 'delay', from, to, latency: Math.max(slowLatencyMicros, 2 * normal) } as const
  return [
    secondaryItem('Ralentir le lien', slowDownAction),
    secondaryItem(`Ralentir de ${from} vers ${to}`, { ...slowDownAction, oneWay: true }),
  ]
}
