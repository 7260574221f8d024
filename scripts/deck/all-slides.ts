/** Every slide of the project's files, whichever version of the talk is being checked. */
import { readFileSync, statSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { load, parse } from '@slidev/parser/fs'
import type { SourceSlideInfo } from '@slidev/types'
import { oncePerBuild } from './once-per-build.ts'
import type { Source } from './source-lines.ts'
import { findWithheldSlides } from './withheld.ts'

export interface AllSlides {
  /** Those of the full talk: a slide that `--cut` leaves out is here. */
  shown: SourceSlideInfo[]
  /** With `hide: true`, on the slide or on its chapter. */
  hidden: SourceSlideInfo[]
  /** Those of `shown` and of `imports` that lead to a draft, or to a slide with `export: false`. */
  withheld: SourceSlideInfo[]
  /** The `src:` blocks of the chapters that are shown. */
  imports: SourceSlideInfo[]
}

export const sourceOfSlide = ({ filepath, start, raw }: SourceSlideInfo, root: string): Source => ({
  file: relative(root, filepath).replaceAll(sep, '/'),
  line: start + 1,
  raw,
})

export const readAllSlides = oncePerBuild(async (root: string): Promise<AllSlides> => {
  const deck = await load({ userRoot: root, roots: [root], allowedRoots: [root] }, join(root, 'slides.md'))
  const shown = deck.slides.map(({ source }) => source)
  const others = Object.values(deck.markdownFiles)
    .flatMap(({ slides }) => slides)
    .filter(slide => !shown.includes(slide))
  // Slidev does not read the file of a hidden chapter.
  const hiddenChapters = others.filter(({ frontmatter, imports }) => frontmatter.src && !imports)
  const inHiddenChapters = await Promise.all(hiddenChapters.map(slide => readChapter(root, slide)))
  const hidden = [...others.filter(({ imports }) => !imports), ...inHiddenChapters.flat()]
  const withheld = findWithheldSlides(deck).flatMap(({ source, importChain = [] }) => [source, ...importChain])
  return { shown, hidden, withheld, imports: others.filter(({ imports }) => imports) }
})

/** @param readPaths the files that lead to this one, which may import one of them again */
async function readChapter(root: string, from: SourceSlideInfo, readPaths: string[] = []): Promise<SourceSlideInfo[]> {
  const [src] = String(from.frontmatter.src).split('#')
  const path = join(src.startsWith('/') ? root : dirname(from.filepath), src)
  // A hidden chapter may have been deleted since.
  if (!statSync(path, { throwIfNoEntry: false })?.isFile() || readPaths.includes(path)) return []
  const { slides } = await parse(readFileSync(path, 'utf8'), path)
  const imports = slides.filter(({ frontmatter }) => frontmatter.src)
  return slides.concat(...(await Promise.all(imports.map(slide => readChapter(root, slide, [...readPaths, path])))))
}
