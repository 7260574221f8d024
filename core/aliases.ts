/** A slide answers to its `routeAlias`, and to its `aliases`: those of the slides that were merged into it. */
import type { Frontmatter } from './frontmatter.ts'

export function aliasesOf({ routeAlias, aliases = [] }: Frontmatter): string[] {
  return routeAlias === undefined ? aliases : [routeAlias, ...aliases]
}

export function findSlide<Route extends { meta: { slide: { frontmatter: Frontmatter } } }>(
  routes: readonly Route[],
  alias: string,
): Route | undefined {
  return routes.find(({ meta }) => aliasesOf(meta.slide.frontmatter).includes(alias))
}
