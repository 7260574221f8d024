/** Tells the talk's cover, with its cluster and the speakers' names, from an ordinary `layout: cover`. */
import type { Frontmatter } from './frontmatter.ts'

/** Gives an ordinary cover Slidev's plain title layout. The talk's cover stays one if a slide is put before it. */
export function setCoverLayout(frontmatter: Frontmatter, isFirstSlide: boolean): void {
  if (frontmatter.layout === 'cover' && !isFirstSlide && frontmatter.routeAlias !== 'accueil')
    frontmatter.layout = 'intro'
}
