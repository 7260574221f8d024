/**
 * Publishes each image that the slides mention as `assets/images/<hash>.<extension>`, and rewrites the mentions.
 * Links to the files of `public/` get the base.
 *
 * Slidev alone does not copy an image named by a relative path in frontmatter, does not apply `--base` to inline
 * styles, and imports images as modules, which fails for names that contain `#` or `%`.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import { lookup } from 'mrmime'
import type { Plugin } from 'vite'
import { ROOT } from '../../deck/deck.ts'
import { findImage } from '../../editorial/images.ts'
import { IMAGE_PATH, linkFiles, mapFrontmatterImages, mapMarkdownImages } from '../../deck/image-references.ts'
import { withPlainFileLinks } from '../markdown-links.ts'

export const PUBLISHED_IMAGE = /assets\/images\/[\da-f]{16}\.[a-z\d]+/

/** Slidev's module ids: the Markdown file's path followed by this suffix, and the resolved headmatter. */
const SLIDE_MODULE = /__slidev_\d+\.(?:md|frontmatter)$/
const CONFIG_MODULE = /^\/@slidev\/configs$/

/** The JSON inside those modules. */
const FRONTMATTER_JSON = /(?<=^export (?:const frontmatterData =|default) )\{.*\}$/m
const NOTE_JSON = /(?<="noteHTML":)"(?:[^"\\]|\\.)*"/

/** Prefix of the virtual modules that export a published image's URL. */
const URL_MODULE = '\0deck-image:'

export function slideImages(root: string = ROOT): Plugin {
  const images = new Map<string, { bytes: Buffer; file: string }>()
  let base = '/'

  /**
   * Registers an image for publishing and returns its URL, which starts with `prefix`. A remote or data URL is returned
   * unchanged, and a missing file becomes an empty data URL.
   */
  function publish(path: string, markdownFile: string, prefix: string): string {
    const file = findImage(path, markdownFile, root)
    // `checkImages` reports a missing file. It must not become an import, which would fail the whole build.
    if (file === undefined) return /^(?:https?:|data:|\/\/)/i.test(path) ? path : 'data:image/png;base64,'
    const bytes = readFileSync(file)
    const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 16)
    const name = `assets/images/${hash}${extname(file).toLowerCase().replace('jfif', 'jpg')}`
    images.set(name, { bytes, file })
    // Such as a video's `#t=42`.
    return prefix + name + (/(?<=\.\w{3,5}(?:\?[^#]*)?)#[^#/]*$/.exec(path)?.[0] ?? '')
  }

  return {
    name: 'deck:images',
    enforce: 'pre',
    configResolved(config) {
      base = config.base
    },
    transform: {
      order: 'pre',
      filter: { id: [SLIDE_MODULE, CONFIG_MODULE] },
      handler(source, id) {
        const file = CONFIG_MODULE.test(id) ? join(root, 'slides.md') : id.replace(SLIDE_MODULE, '')
        const rewrite = (markdown: string) =>
          linkFiles(
            mapMarkdownImages(markdown, path => publish(path, file, base)),
            base,
          )
        if (id.endsWith('.md')) return { code: rewrite(source), map: null }
        if (!FRONTMATTER_JSON.test(source)) this.error('Slidev has changed how it exports frontmatter.')
        const code = source
          // Layouts add the base themselves, with Slidev's `resolveAssetUrl`.
          .replace(FRONTMATTER_JSON, json =>
            JSON.stringify(
              mapFrontmatterImages(JSON.parse(json) as Record<string, unknown>, path => publish(path, file, '/')),
            ),
          )
          .replace(NOTE_JSON, json => JSON.stringify(rewrite(withPlainFileLinks(JSON.parse(json) as string))))
        return { code, map: null }
      },
    },
    // Vue compiles `<img src>` to an import, which has to yield the URL.
    resolveId: { filter: { id: PUBLISHED_IMAGE }, handler: id => `${URL_MODULE}${PUBLISHED_IMAGE.exec(id)![0]}.js` },
    load: {
      filter: { id: PUBLISHED_IMAGE },
      handler: id => `export default ${JSON.stringify(base + PUBLISHED_IMAGE.exec(id)![0])}`,
    },
    configureServer({ middlewares, moduleGraph, watcher, ws }) {
      // Names depend on content, so the slides are transformed again when an image is added, replaced or deleted.
      watcher.on('all', (_, file) => {
        if (!IMAGE_PATH.test(file)) return
        moduleGraph.invalidateAll()
        ws.send({ type: 'full-reload' })
      })
      middlewares.use(({ url = '' }, response, next) => {
        const bytes = images.get(url.slice(base.length))?.bytes
        if (bytes) response.setHeader('Content-Type', lookup(url) ?? 'application/octet-stream').end(bytes)
        else next()
      })
    },
    generateBundle() {
      for (const [fileName, { bytes, file }] of images)
        this.emitFile({ type: 'asset', fileName, source: bytes, originalFileName: file })
    },
  }
}
