/** The part of a description that worlds share: sites, the links between them, and machines placed on sites. */
import * as v from 'valibot'
import type { LinkSettings } from '../kernel/network.ts'
import { micros, text } from '../kernel/schema.ts'

export interface LinkDescription extends Partial<LinkSettings> {
  /** Two site names. The same name twice describes the network inside a site. */
  readonly between: readonly [string, string]
  readonly latency: number
}

/** One-way delays in µs: a round trip takes 0.5 ms inside a site and 5 ms between sites. */
export const DEFAULT_LINK = { inside: { latency: 250, jitter: 100 }, between: { latency: 2_500, jitter: 300 } }

export const NAME_LIMIT = 20
export const nameSchema = text(NAME_LIMIT)

export const linkFields = {
  between: v.strictTuple([nameSchema, nameSchema], 'doit être une paire de sites'),
  latency: micros(),
  jitter: v.optional(micros()),
}

export const findLink = <L extends LinkDescription>(links: readonly L[], a: string, b: string) =>
  links.find(({ between: [x, y] }) => (x === a && y === b) || (x === b && y === a))

export function linkSettingsBetween(links: readonly LinkDescription[], a: string, b: string): LinkSettings {
  return toLinkSettings(findLink(links, a, b) ?? (a === b ? DEFAULT_LINK.inside : DEFAULT_LINK.between))
}

export function toLinkSettings(link: Omit<LinkDescription, 'between'>): LinkSettings {
  const { latency, jitter = 0, loss = 0, duplicates = 0, reorders = 0 } = link
  return { latency, jitter, loss, duplicates, reorders }
}

export const firstDuplicate = (names: readonly string[]) => names.find((name, i) => names.indexOf(name) !== i)

/** @param otherNames those of things, such as topics, that may be named like a site or a machine */
export function validateTopology(
  sites: readonly { readonly name: string }[],
  machines: readonly { readonly name: string; readonly site: string }[],
  links: readonly LinkDescription[] = [],
  otherNames: readonly string[] = [],
): string | null {
  const siteNames = sites.map(site => site.name)
  const duplicate = firstDuplicate([...siteNames, ...machines.map(({ name }) => name)]) ?? firstDuplicate(otherNames)
  if (duplicate !== undefined) return `le nom « ${duplicate} » est donné deux fois`
  const misplaced = machines.find(({ site }) => !siteNames.includes(site))
  if (misplaced) return `« ${misplaced.name} » est sur un site inconnu, « ${misplaced.site} »`
  const unknownSite = links.flatMap(link => link.between).find(site => !siteNames.includes(site))
  if (unknownSite !== undefined) return `un lien mène à un site inconnu, « ${unknownSite} »`
  const repeated = links.findIndex(({ between }, i) => findLink(links.slice(0, i), ...between))
  return repeated < 0 ? null : `« links.${repeated} » décrit un lien déjà décrit`
}
