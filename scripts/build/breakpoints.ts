/** A PostCSS plugin that expands `@media (--narrow)` from the table that scripts also read. */
import type { AtRule, Plugin } from 'postcss'
import { BREAKPOINTS } from '../../core/breakpoints.ts'

export const namedBreakpoints: Plugin = { postcssPlugin: 'named-breakpoints', AtRule: { media: expand } }

function expand(rule: AtRule): void {
  rule.params = rule.params.replaceAll(/\(--([\w-]+)\)/g, (_, name: string) => {
    if (Object.hasOwn(BREAKPOINTS, name)) return BREAKPOINTS[name as keyof typeof BREAKPOINTS]
    throw rule.error(`unknown breakpoint “${name}”; the names are ${Object.keys(BREAKPOINTS).join(', ')}`)
  })
}
