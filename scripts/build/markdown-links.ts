/** Slidev makes a `<Link>` of a Markdown link only if it starts with `/`, `.` or `#`, and in the notes too. */
import type { MarkdownExit } from 'markdown-exit'
import { fileHrefOf } from '../../core/file-links.ts'

/** As Slidev writes it. */
const LINK_COMPONENT = /<Link to="([^"]*)"([^>]*)>([^]*?)<\/Link>/g

const isFileLink = (target: string) => fileHrefOf(target, '/') !== undefined

/** Gives `[plan](docs/plan.pdf)` to `Link.vue`, which knows the file's address on a page and in a PDF. */
export function markFileLinks(markdown: MarkdownExit): void {
  markdown.core.ruler.push('file-links', ({ tokens }) => {
    const links = tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === 'link_open')
    for (const link of links) {
      const target = link.attrGet('href') ?? ''
      if (isFileLink(target) && !/^[./]/.test(target)) link.attrSet('href', `./${target}`)
    }
  })
}

/** The notes are inserted as HTML, where a component is no link. */
export const withPlainFileLinks = (noteHtml: string): string =>
  noteHtml.replaceAll(LINK_COMPONENT, (link, target: string, rest: string, text: string) =>
    isFileLink(target) ? `<a href="${target}"${rest}>${text}</a>` : link,
  )
