/** Builds the talk's article version (`/lire`) from the slides. */
import reading from 'virtual:deck-reading'
import { findSlide } from '../../composables/aliases.ts'
import { slideAlias, LAB_PATH, slidePath } from '../../composables/place.ts'
import { aliasOfReleasedSlide } from '../../composables/released-slides.ts'
import type { SlideRoute } from '../../composables/slidev.ts'
import { captionsOf, inlineScenarioOf, scenarioFragment } from '../../composables/run/story.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import type { Chapter } from '../frame/chapters.ts'
import { groupByChapter } from '../frame/chapters.ts'
import { labelClicks } from '../handout/notes.ts'
import { stillClick } from '../handout/slide-content.ts'
import { normalizeForSearch } from './normalize.ts'
import { escapeHtml } from '../../composables/html.ts'
import { withVoices } from '../../composables/voices.ts'
import { linkTerms, createTermFinder, textOf } from './markup.ts'

export interface ArticleSlide {
  readonly route: SlideRoute
  readonly no: number
  readonly anchor: string
  readonly title: string
  /** The animation step (Slidev click) that the picture shows. */
  readonly click: number
  /** Whether the slide has an image, a diagram or a run. Phones show the other slides as text only. */
  readonly hasPicture: boolean
  /** The slide's text and figure descriptions. Like `captionsHtml` and `notesHtml`, HTML with glossary links. */
  readonly textHtml: string
  readonly captionsHtml: readonly string[]
  readonly notesHtml: string
  readonly source: string
  readonly slidePath: string
  readonly labPath: string | null
  /** The scenario to play inline; null when the slide has none, or compares two. */
  readonly inlineScenario: Scenario | null
  readonly searchText: string
}

export interface ArticleChapter extends Chapter {
  readonly slides: readonly ArticleSlide[]
}

export const { glossary } = reading

const anchorOf = (alias: string) => `diapositive-${alias}`

/** The element id for a URL anchor. Numeric anchors use the slide numbers of the first release. */
export function resolveAnchor(anchor: string, routes: readonly SlideRoute[]): string {
  // The term has been removed from the glossary.
  if (anchor.startsWith('terme-') && !glossary.some(({ terms }) => terms.some(({ id }) => id === anchor)))
    return 'glossaire'
  const [, name = ''] = /^diapositive-(.+)$/.exec(anchor) ?? []
  const route = findSlide(routes, aliasOfReleasedSlide(Number(name)) ?? name)
  return route ? anchorOf(slideAlias(route)) : anchor
}

const finder = createTermFinder(glossary.flatMap(({ terms }) => terms))

export function readingChapters(routes: readonly SlideRoute[]): ArticleChapter[] {
  return groupByChapter(routes).map(({ routes, ...chapter }) => ({ ...chapter, slides: routes.map(toArticleSlide) }))
}

function toArticleSlide(route: SlideRoute): ArticleSlide {
  const {
    no,
    meta: {
      slide: { frontmatter, noteHTML },
    },
  } = route
  const alias = slideAlias(route)
  // The slide's text as HTML and the descriptions of its figures, extracted when the deck is built.
  const { title = '', html = '', alts = [], hasImage = false } = reading.slides[no - 1] ?? {}
  const captions = captionsOf(frontmatter.scenario, frontmatter.beside)
  const source = typeof frontmatter.source === 'string' ? frontmatter.source : ''
  const fragment = captions.length > 0 ? scenarioFragment(frontmatter.scenario) : null
  const click = stillClick(frontmatter)
  const slideTextHtml = html + alts.map(alt => `<p>${escapeHtml(alt)}</p>`).join('')
  const inlineScenario = inlineScenarioOf(frontmatter)
  const labelledNotes = labelClicks(noteHTML ?? '')
  const notesHtml = withVoices(inlineScenario && captions.length > 0 ? addStepButtons(labelledNotes) : labelledNotes)
  const linkedTermIds = new Set<string>()
  return {
    route,
    no,
    anchor: anchorOf(alias),
    title,
    click,
    source,
    hasPicture:
      hasImage ||
      captions.length > 0 ||
      alts.length > 0 ||
      frontmatter.layout === 'chapter' ||
      frontmatter.layout === 'cover',
    // In reading order, so that the first occurrence is the one that is linked.
    textHtml: linkTerms(slideTextHtml, finder, linkedTermIds),
    captionsHtml: captions.map(caption => linkTerms(escapeHtml(caption), finder, linkedTermIds)),
    notesHtml: linkTerms(notesHtml, finder, linkedTermIds),
    slidePath: slidePath(alias, 0),
    inlineScenario,
    labPath: fragment && `${LAB_PATH}#${fragment}`,
    searchText: normalizeForSearch([title, textOf(slideTextHtml), ...captions, textOf(notesHtml), source].join('\n')),
  }
}

const stepButtonHtml = (click: string, text: string) =>
  `<button type="button" class="step" data-click="${click}" title="Jouer ce passage">${text}</button>`

/** Turns the click labels in a run's notes into buttons that play them. */
function addStepButtons(html: string): string {
  return html
    .replaceAll(/<b class="step">(clic (\d+))<\/b>/g, (_, text: string, click: string) => stepButtonHtml(click, text))
    .replace(/^\s*<p>(?!<button)/, start => `${start}${stepButtonHtml('0', 'début')} `)
}

const WORDS_PER_MINUTE = 200

/** Includes the slides' notes. */
export function readingMinutesOf(slides: readonly ArticleSlide[]): number {
  const wordCount = slides.reduce((sum, { searchText }) => sum + searchText.split(/\s+/).length, 0)
  return Math.ceil(wordCount / WORDS_PER_MINUTE)
}

export function matchesQuery(slide: ArticleSlide, searchTerms: readonly string[]): boolean {
  return searchTerms.every(word => slide.searchText.includes(word))
}
