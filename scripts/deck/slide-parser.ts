/** The Markdown parser of slides, as Slidev sets it up, without what only changes their look. */
import { componentPlugin } from '@mdit-vue/plugin-component'
import { createMarkdownExit, type MarkdownExit } from 'markdown-exit'
import footnotePlugin from 'markdown-it-footnote'
import { formulas } from './formulas.ts'

const HOST_WITH_VARIABLE = /^\w+:\/\/[^/]*\$/

/** With Slidev's rule for components, whose plugin is typed for markdown-it. */
export const createSlideParser = (): MarkdownExit =>
  createMarkdownExit({ html: true })
    .use(markdown => componentPlugin(markdown as never))
    .use(slidevSyntax)

/** Footnotes, formulas, and the links that are a bare address. */
export function slidevSyntax(markdown: MarkdownExit): void {
  markdown.set({ linkify: true }).use(footnotePlugin).use(formulas)
  // Slidev would also take a file such as `reprise.sh` for a site, and `root@m1.local` for a mailbox.
  markdown.linkify.set({ fuzzyLink: false, fuzzyEmail: false })
  // The parser of addresses would move a shell variable, and write `https://$HOST:6443` as `https://:6443$HOST`.
  for (const method of ['normalizeLink', 'normalizeLinkText'] as const) {
    const normalize = markdown[method].bind(markdown)
    markdown[method] = address => (HOST_WITH_VARIABLE.test(address) ? address : normalize(address))
  }
}

/** A line such as `::right::`, which starts a slot of the layout. */
export const SLOT_LINE = /^::[ \t]*[\w.:-]+[ \t]*::[ \t]*$/gm

/** As in Slidev, a `{{` is text in code. */
export const withLiteralCode = (html: string): string => html.replaceAll('<code', '<code v-pre')
