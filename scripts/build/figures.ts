/** Finds the static figures of a slide, with the texts that they show. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { failStopPicture } from '../../components/figure/fail-stop.ts'
import { KRAFT_TEXTS } from '../../components/figure/kraft-quorum.ts'
import type { Picture } from '../../components/figure/picture.ts'
import { pictureOf } from '../../components/frame/pictures.ts'
import { ROOT, type SourceSlide } from './deck.ts'

const TEXT_FIELDS = ['label', 'sub', 'text', 'caption']

/** The data of each `<Picture>`, and whether its tag has an `alt` of its own. Unknown names are left out. */
export async function picturesOf(content: string): Promise<{ picture: Picture; hasAlt: boolean }[]> {
  const pictures = []
  for (const [tag] of content.matchAll(/<Picture\b(?:[^>"]|"[^"]*")*>/g)) {
    const path = join(ROOT, `components/figure/pictures/${/\sname="([^"]+)"/.exec(tag)?.[1]}.ts`)
    if (!existsSync(path)) continue
    const module = (await import(/* @vite-ignore */ pathToFileURL(path).href)) as { default: Picture }
    pictures.push({ picture: module.default, hasAlt: /\salt="/.test(tag) })
  }
  return pictures
}

/** The texts that `labels:` can replace, or undefined if the slide has no static figure. */
export async function figureLabelsOf({ content, frontmatter }: SourceSlide): Promise<string[] | undefined> {
  const panic = /<FailStop\b[^>]*?\spanic="([^"]*)"/.exec(content)?.[1]
  const pictures = [
    ...(await picturesOf(content)).map(({ picture }) => picture),
    frontmatter.layout === 'chapter' ? pictureOf(frontmatter) : undefined,
    panic === undefined ? undefined : failStopPicture(panic, ''),
  ]
  const figures = [
    ...pictures.filter(picture => picture !== undefined).map(labelsOf),
    ...(content.includes('<KraftQuorum') ? [KRAFT_TEXTS] : []),
    // Its other texts are its attributes.
    ...(content.includes('<DecisionTree') ? [['oui', 'non']] : []),
  ]
  return figures.length > 0 ? [...new Set(figures.flat())] : undefined
}

function labelsOf(picture: Picture): string[] {
  const labels: string[] = []
  JSON.stringify(picture, (field, value: unknown) => {
    if (TEXT_FIELDS.includes(field) && typeof value === 'string' && value !== '') labels.push(value)
    return value
  })
  return labels
}
