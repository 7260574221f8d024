/** The order of the article: the slides' own, unless `article:` in slides.md chooses a main path. */
import { assignChapters, chapterLabel } from '../../../core/chapters.ts'
import { isExported } from '../export-key.ts'
import type { SourceSlide } from '../deck.ts'
import type { Aliases } from './links.ts'

export interface WrittenChapter {
  readonly title: string
  readonly label: string
  /** Folded, after the end of the main path. */
  readonly isAppendix: boolean
  /** The booklet leaves it out. */
  readonly isScreenOnly?: boolean
  readonly slideIndexes: number[]
}

/** The chapters of `article:`, as `[title, aliases]`. Empty if it is absent or not a mapping. */
export function planOf({ article }: Record<string, unknown>): [string, string[]][] {
  if (typeof article !== 'object' || article === null || Array.isArray(article)) return []
  return Object.entries(article).map(([title, aliases]) => [title, [aliases ?? []].flat().map(String)])
}

/** Every slide is in exactly one chapter. A slide that the plan names but that is cut or hidden is skipped. */
export function writtenChaptersOf(
  slides: readonly SourceSlide[],
  aliases: Aliases,
  plan: ReturnType<typeof planOf>,
): WrittenChapter[] {
  const spoken = spokenChaptersOf(slides)
  const unplaced = new Set(slides.keys())
  const take = (index: number) => unplaced.delete(index)
  const main = plan
    .map(([title, names]) => ({
      title,
      slideIndexes: names.map(name => aliases.findIndex(each => each.includes(name))).filter(take),
    }))
    .filter(({ slideIndexes }) => slideIndexes.length > 0)
    .map((chapter, i) => ({ ...chapter, label: chapterLabel({ no: i + 1, ...chapter }), isAppendix: false }))
  if (main.length === 0) return withUnexportedInAppendix(spoken, slides)

  if (slides[0].frontmatter.layout === 'cover' && take(0)) main[0].slideIndexes.unshift(0)
  const unprinted = spoken.flatMap(({ isAppendix, slideIndexes }) =>
    slideIndexes.filter(index => isAppendix || slides[index].frontmatter.handout === false),
  )
  const printed = spoken.map((chapter): WrittenChapter => {
    const slideIndexes = chapter.slideIndexes.filter(index => !unprinted.includes(index))
    const name = chapter.title || chapter.label
    const isStarted = main.some(({ title }) => title === name)
    return { ...chapter, slideIndexes, label: isStarted ? `${name} (suite)` : name, isAppendix: true }
  })
  const folded = [...printed, ...appendicesOf(slides, unprinted)].flatMap(chapter => {
    const rest = chapter.slideIndexes.filter(take)
    if (rest.some(index => slides[index].written !== '')) return [{ ...chapter, slideIndexes: rest }]
    // These slides have only an anchor, which would make an empty chapter.
    main.at(-1)!.slideIndexes.push(...rest)
    return []
  })
  return withUnexportedInAppendix([...main, ...folded], slides)
}

/** Wherever the plan puts it, a slide that is not exported joins those that the booklet leaves out. */
function withUnexportedInAppendix(chapters: WrittenChapter[], slides: readonly SourceSlide[]): WrittenChapter[] {
  const isExcluded = (index: number) => !isExported(slides[index].frontmatter)
  // Such a deck has no booklet.
  if ([...slides.keys()].every(isExcluded)) return chapters
  const unprinted = chapters.flatMap(({ isScreenOnly, slideIndexes }) =>
    slideIndexes.filter(index => isScreenOnly || (isExcluded(index) && slides[index].written !== '')),
  )
  const printed = chapters
    .map(chapter => ({ ...chapter, slideIndexes: chapter.slideIndexes.filter(index => !unprinted.includes(index)) }))
    .filter(({ slideIndexes }) => slideIndexes.length > 0)
  return [...printed, ...appendicesOf(slides, unprinted)]
}

/** One for each value of `chapter:` among the slides that the booklet leaves out. */
function appendicesOf(slides: readonly SourceSlide[], indexes: readonly number[]): WrittenChapter[] {
  const titleOf = (index: number) => {
    const { chapter } = slides[index].frontmatter
    return typeof chapter === 'string' ? chapter : ''
  }
  return [...new Set(indexes.map(titleOf))].map(title => ({
    title,
    label: title ? `Annexe · ${title}` : 'Annexes',
    isAppendix: true,
    isScreenOnly: true,
    slideIndexes: indexes.filter(index => titleOf(index) === title),
  }))
}

function spokenChaptersOf(slides: readonly SourceSlide[]): WrittenChapter[] {
  const chapters = assignChapters(slides)
  return [...new Set(chapters)].map(chapter => ({
    title: chapter.title,
    label: chapterLabel(chapter),
    isAppendix: chapter.appendix === true,
    slideIndexes: [...slides.keys()].filter(index => chapters[index] === chapter),
  }))
}
