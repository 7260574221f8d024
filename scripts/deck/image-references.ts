/** Finds the paths of images, videos and linked files in a slide's Markdown and frontmatter. */
import { cloneDeepWith } from 'es-toolkit/object'
import { fileHrefOf, fileLinkAttributes } from '../../core/file-links.ts'
import { FENCED_CODE, INLINE_CODE } from '../../core/markdown-code.ts'

/** Returns the replacement of a path. Also called with URLs. */
type MapPath = (path: string) => string

/** Includes formats that browsers cannot show, so that they get an error message, and the theme's font. */
const EXTENSION = String.raw`\.(?:a?png|jpe?g|jfif|gif|svg|webp|avif|bmp|ico|hei[cf]|tiff?|woff2?|[ot]tf|mp4|m4v|mov|webm|ogv)`

/** A path may hold spaces and parentheses, so it is delimited by its extension. */
const pathWithout = (excluded: string) => String.raw`(?:(?!${excluded}).)+?${EXTENSION}(?:[?#][\w=&%.,:#-]*)?`

const ATTRIBUTE = String.raw`<(?:img|image|source|video|SlidevVideo|slidev-video)\b(?:[^<>"]|"[^"]*")*?\s`

/** Each pattern captures the text before the path, then the path. */
const REFERENCES = [
  // ![alt](path "title") and ![alt](<path>)
  String.raw`(!\[(?:[^[\]]|\[[^[\]]*\])*\]\(\s*<?)(${pathWithout(String.raw`\]\(`)})(?=>?(?:\s+["'].*?)?\s*\))`,
  // [label]: path
  String.raw`(^\[[^\]^]+\]:\s*<?)(${pathWithout('>')})(?=[>\s]|$)`,
  String.raw`(${ATTRIBUTE}(?:src|href|poster)=")(${pathWithout('"')})(?=")`,
  String.raw`(${ATTRIBUTE}(?:(?:src|href|poster)=|:src=")')(${pathWithout("'")})(?=')`,
  String.raw`(\burl\(\s*["']?)(${pathWithout(String.raw`[";\`{]|'\s*\+`)})(?=["']?\s*\))`,
].map(pattern => new RegExp(pattern, 'gim'))

/** Fenced code, inline code and comments, where a path is only text. */
const VERBATIM = new RegExp(String.raw`${FENCED_CODE}|${INLINE_CODE}|<!--[\s\S]*?-->`, 'gm')

const IMAGE_KEYS = ['image', 'background', 'backgroundImage', 'themeConfig']
export const IMAGE_PATH = new RegExp(`${EXTENSION}$`, 'i')

export function mapMarkdownImages(markdown: string, mapPath: MapPath): string {
  return REFERENCES.reduce((text, pattern) => {
    const verbatim = [...text.matchAll(VERBATIM)]
    return text.replaceAll(pattern, (match, prefix: string, path: string, offset: number) => {
      const start = offset + prefix.length
      const isVerbatim = verbatim.some(span => span.index <= start && start < span.index + span[0].length)
      return isVerbatim ? match : prefix + mapPath(path)
    })
  }, markdown)
}

/** Verbatim text, or else an `<a>` tag: what precedes its `href`, the quote, the target, and the rest of the tag. */
const ANCHOR = new RegExp(
  String.raw`${VERBATIM.source}|(?<start><a\s(?:[^<>]*?\s)?href=)(?<quote>["'])(?<target>.*?)\k<quote>(?<end>[^<>]*>)`,
  'gm',
)

/** Applies the base to each `<a href>` that names a file of `public/`. `Link.vue` does so for a slide's Markdown. */
export function linkFiles(markup: string, base: string): string {
  return markup.replaceAll(ANCHOR, (match, ...rest: unknown[]) => {
    const { start, quote, target = '', end } = rest.at(-1) as Record<string, string>
    const href = fileHrefOf(target, base)
    if (href === undefined) return match
    const added = Object.entries(fileLinkAttributes(base))
      .filter(([name]) => !new RegExp(String.raw`\s${name}\b`).test(start + end))
      .map(([name, value]) => ` ${name}="${value}"`)
    return `${start}${quote}${href}${quote}${added.join('')}${end}`
  })
}

export function mapFrontmatterImages(frontmatter: Record<string, unknown>, mapPath: MapPath): Record<string, unknown> {
  const mapValue = (value: unknown) =>
    cloneDeepWith(value, each => (typeof each === 'string' && IMAGE_PATH.test(each) ? mapPath(each) : undefined))
  return Object.fromEntries(
    Object.entries(frontmatter).map(([key, value]) => [key, IMAGE_KEYS.includes(key) ? mapValue(value) : value]),
  )
}

export function listImages(markdown: string, frontmatter: Record<string, unknown>): string[] {
  const paths = new Set<string>()
  const collect: MapPath = path => {
    paths.add(path)
    return path
  }
  mapFrontmatterImages(frontmatter, collect)
  mapMarkdownImages(markdown, collect)
  return [...paths]
}
