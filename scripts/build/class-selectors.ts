/**
 * PostCSS plugin that writes `[class~=name]` as `.name`. Slidev's typography has `[class~=not-prose] *`, for which a
 * browser restyles all the descendants of any element whose classes change: a whole scene, or the whole article.
 */
import type { Plugin } from 'postcss'

export const plainClassSelectors: Plugin = {
  postcssPlugin: 'deck:class-selectors',
  Rule: rule => {
    rule.selector = rule.selector.replaceAll(/\[class~=(["']?)([a-z][\w-]*)\1\]/g, '.$2')
  },
}
