/** The Markdown parser of slides, as Slidev sets it up, without what only changes their look. */
import { componentPlugin } from '@mdit-vue/plugin-component'
import { createMarkdownExit, type MarkdownExit } from 'markdown-exit'

/** With Slidev's rule for components, whose plugin is typed for markdown-it. */
export const createSlideParser = (): MarkdownExit =>
  createMarkdownExit({ html: true }).use(markdown => componentPlugin(markdown as never))

/** A line such as `::right::`, which starts a slot of the layout. */
export const SLOT_LINE = /^::[ \t]*[\w.:-]+[ \t]*::[ \t]*$/gm

/** As in Slidev, a `{{` is text in code. */
export const withLiteralCode = (html: string): string => html.replaceAll('<code', '<code v-pre')
