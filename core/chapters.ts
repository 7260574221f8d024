/**
 * Groups slides into chapters, numbered by their position in the deck.
 *
 * A chapter starts where the value of `chapter:` changes. `slides.md` sets it beside each `src:`, so Slidev copies it
 * to every imported slide and the chapter survives the removal of any of them. The title of a slide with
 * `layout: chapter` names the chapter; further down, a different name starts a new one.
 */
import type { Frontmatter } from './frontmatter.ts'

interface Slide {
  title?: string
  frontmatter: Frontmatter
}

interface Route {
  meta: { slide: Slide }
}

export interface Chapter {
  /** From 1; 0 in a deck without chapters. */
  no: number
  title: string
  /** Set on the chapter made of the `appendix: true` slides that end the deck. */
  appendix?: true
}

/** The chapter of each slide. Slides before the first chapter, such as the cover, belong to it. */
export function assignChapters(slides: readonly Slide[]): Chapter[] {
  const talkLength = slides.findLastIndex(slide => !slide.frontmatter.appendix) + 1
  let chapter: Chapter = { no: 0, title: '' }
  let previousKey: unknown
  const chapters = slides.slice(0, talkLength).map(slide => {
    const key = slide.frontmatter.chapter ?? previousKey
    const heading = headingOf(slide)
    const isRenamed = heading !== '' && chapter.title !== '' && heading !== chapter.title
    // The slides so far share this object, so numbering it in place puts them in the first chapter too.
    if (chapter.no === 0) chapter.no = key !== undefined || heading !== '' ? 1 : 0
    else if (key !== previousKey || isRenamed) chapter = { no: chapter.no + 1, title: '' }
    chapter.title ||= heading || (typeof key === 'string' ? key : '')
    previousKey = key
    return chapter
  })
  const appendix: Chapter = { no: chapter.no + 1, title: 'Annexes', appendix: true }
  return slides.map((_, index) => chapters[index] ?? appendix)
}

export function chaptersOf(routes: readonly Route[]): Chapter[] {
  return [...new Set(assignChapters(routes.map(route => route.meta.slide)))].filter(
    ({ no, appendix }) => no > 0 && !appendix,
  )
}

/** The chapter of slide `no`, counted from 1; undefined in a deck without chapters. */
export function chapterOf(routes: readonly Route[], no: number): Chapter | undefined {
  const chapter = assignChapters(routes.map(route => route.meta.slide))[no - 1]
  return chapter?.no ? chapter : undefined
}

/** « 6 · Pannes » */
export function chapterLabel({ no, title, appendix }: Chapter): string {
  if (no === 0) return 'Diapositives'
  if (appendix) return title
  return title === '' ? `Chapitre ${no}` : `${no} · ${title}`
}

function headingOf({ title, frontmatter: { layout } }: Slide): string {
  return layout === 'chapter' ? (title ?? '') : ''
}
