/** Builds the talk's text: each slide's written version, or else its key frame and its speech. */
import type { Article, FrameBlock, GlossaryGroup, Panel, ReadingSlide, Section } from 'virtual:deck-reading'
import { escapePlaceholders } from '../../../core/notes/markdown.ts'
import { keyClickOf } from '../../../core/paper/slide-content.ts'
import { exportedClicksOf, lastClickOf } from '../../deck/export-key.ts'
import { colourSites, textOf, TRY_TAG } from '../../../core/article/markup.ts'
import { withChoiceTitles } from '../../../core/notes/choices.ts'
import { escapeHtml } from '../../../core/html.ts'
import { applyLabels, parseLabels } from '../../../core/wording/labels.ts'
import { findChoice, outcomeCueOf, outcomeOf } from '../../../sim/run/choices.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'
import { renamerOf } from '../../deck/application.ts'
import type { SourceDeck, SourceSlide } from '../../deck/deck.ts'
import { listImages } from '../../deck/image-references.ts'
import { blocksOf } from '../summary.ts'
import { createTermLinker } from './glossary.ts'
import { aliasesBySlide, resolveSlideLinks, withPrintedAddresses, type Aliases } from '../../deck/reading/links.ts'
import { planOf, writtenChaptersOf, type WrittenChapter } from '../../deck/reading/order.ts'
import { asSectionText, boardOf, diagramSourcesOf, hasFigure, inlineHtml } from './slide-html.ts'
import { plainText } from '../../deck/plain-text.ts'
import { mapHtmlAndCaptions, withSourceCalls } from './sources.ts'
import { createWrittenRenderer, type WrittenRenderer } from './written-html.ts'
import { withoutUnshownMarkup } from '../../editorial/unshown-markup.ts'
import { CONTINUATION_LINE, splitAtFrames, type FrameLine } from '../../deck/reading/written.ts'
import { speechByClick } from '../../../core/notes/by-click.ts'

type Block = Section['blocks'][number]

/** `captions` are those of the slide's runs, by click. */
type SlideText = ReadingSlide & Pick<FrameBlock, 'choices'> & { captions: readonly string[] }

/** `[pannes]`, as a paragraph, places the comparison of architectures that a reader can play. */
const COMPARISON_MARK = /^\[pannes\][ \t]*\r?$/im

/** `[essai] …` says what to try on a figure, which paper leaves out. */
const TRY_PARAGRAPH = /<p>\[essai\]\s*/gi

/** @param texts what each slide of the deck shows */
export function articleOf(
  { slides, headmatter }: SourceDeck,
  texts: readonly ReadingSlide[],
  glossary: readonly GlossaryGroup[],
  hasNotes: boolean,
): Article {
  const rename = renamerOf(headmatter.themeConfig)
  const aliases = aliasesBySlide(slides)
  const linkTerms = createTermLinker(glossary, slides.map(({ written }) => written ?? '').join('\n'))
  const sources: string[] = []
  const hasShortAnswer = slides[0]?.frontmatter.layout === 'cover' && Boolean(slides[0].written)
  let shortAnswer: Block[] = []

  /** Call it in reading order, which numbers the notes and decides where a term is linked. */
  function sectionOf(i: number, role: Section['role']): Section {
    const slide = slides[i]
    const ownBlocks = slideBlocks(slide, { ...texts[i], ...runTexts(slide, rename) }, hasNotes)
    const withLinks = (html: string) => withPrintedAddresses(resolveSlideLinks(html, aliases))
    const linkedBlocks = ownBlocks.map(block => mapHtmlAndCaptions(block, withLinks))
    const citedBlocks = withSourceCalls(linkedBlocks, slide.frontmatter.source ?? '', sources)
    const blocks = mapHtml(citedBlocks, html => colourSites(linkTerms(html)))
    const isShortAnswer = i === 0 && hasShortAnswer
    if (isShortAnswer) shortAnswer = blocks
    return {
      no: i + 1,
      aliases: aliases[i],
      title: texts[i].title,
      role: isShortAnswer ? 'omitted' : role,
      runs: slide.scenarios?.beside ? 'pair' : slide.scenarios?.scenario ? 'single' : 'none',
      blocks: isShortAnswer ? [] : blocks,
    }
  }

  let printedSourceCount = 0
  const chapters = writtenChaptersOf(slides, aliases, planOf(headmatter)).map((chapter, i) => {
    const { label, isAppendix, isScreenOnly, slideIndexes } = chapter
    const sections = rolesOf(chapter, slides, aliases).map((role, place) => sectionOf(slideIndexes[place], role))
    if (!isScreenOnly) printedSourceCount = sources.length
    return { no: i + 1, label, isAppendix, isScreenOnly, sections }
  })
  return {
    description: plainText(String(headmatter.info ?? '')),
    descriptionHtml: inlineHtml(String(headmatter.info ?? '').trim()),
    shortAnswer,
    sources,
    printedSourceCount,
    lacksSpeech: !hasNotes && slides.some(({ written }) => written === undefined),
    chapters,
  }
}

/** A slide keeps its heading when the section that it would continue was cut, hidden or moved. */
function rolesOf(chapter: WrittenChapter, slides: readonly SourceSlide[], aliases: Aliases): Section['role'][] {
  /** Of the slides under the current heading. */
  let openAliases: string[] = []
  return chapter.slideIndexes.map(i => {
    const { written, frontmatter, title } = slides[i]
    if (written === '') return 'omitted'
    const [mark, target = openAliases[0]] = CONTINUATION_LINE.exec(written ?? '') ?? []
    if (mark && openAliases.includes(target)) {
      openAliases.push(...aliases[i])
      return 'continued'
    }
    openAliases = frontmatter.layout === 'cover' ? [] : [...aliases[i]]
    return frontmatter.layout === 'chapter' && title === chapter.title ? 'opening' : 'titled'
  })
}

const mapHtml = (blocks: readonly Block[], transform: (html: string) => string): Block[] =>
  blocks.map(block => (block.kind === 'text' ? { ...block, html: transform(block.html) } : block))

function slideBlocks(slide: SourceSlide, text: SlideText, hasNotes: boolean): Block[] {
  if (slide.written === undefined) return spokenBlocks(slide, text, hasNotes)
  const written = withoutUnshownMarkup(slide.written).replace(CONTINUATION_LINE, '')
  const renderer = createWrittenRenderer(slide.file, [withoutUnshownMarkup(slide.content), written])
  return splitAtFrames(written).flatMap(part => {
    if (typeof part === 'string') return markdownBlocks(part, renderer.blocksOf)
    return frameOf(slide, text, part, renderer.captionOf(escapePlaceholders(part.caption ?? '')))
  })
}

/** The slide's own text, then its speech. Each frame comes before the speech of its click; a lone one comes first. */
function spokenBlocks(slide: SourceSlide, text: SlideText, hasNotes: boolean): Block[] {
  const { frontmatter, content, note = '' } = slide
  const { handoutCues, layout } = frontmatter
  const speech = speechByClick(hasNotes ? withChoiceTitles(note, slide.scenarios?.scenario?.choices) : '')
  const hasPicture = hasImage(slide) || (layout !== 'cover' && hasFigure(content))
  // An image's description is often the slide's title.
  const hasOwnText = text.html !== '' && layout !== 'cover' && textOf(text.html).trim() !== text.title
  const listed = handoutCues && handoutCues.length > 1 ? handoutCues : []
  const clicks = Array.from({ length: Math.max(speech.length, ...listed.map(click => click + 1)) }, (_, click) => click)
  return [
    ...(hasPicture && listed.length === 0 ? [frameOf(slide, text)] : []),
    ...(hasOwnText ? [{ kind: 'text', html: text.html } as const] : []),
    ...clicks.flatMap(click => [
      ...(listed.includes(click) ? [frameOf(slide, text, { click })] : []),
      // In the notes, Slidev imports no file, and reads none of its extensions.
      ...markdownBlocks(speech[click] ?? '', blocksOf),
    ]),
  ]
}

const markdownBlocks = (markdown: string, parse: WrittenRenderer['blocksOf']): Block[] =>
  markdown
    .split(COMPARISON_MARK)
    .map(part => textBlocks(part, parse))
    .flatMap((blocks, i): Block[] => (i === 0 ? blocks : [{ kind: 'comparison-figure' }, ...blocks]))

const textBlocks = (markdown: string, parse: WrittenRenderer['blocksOf']): Block[] =>
  parse(escapePlaceholders(markdown)).map(block =>
    block.kind === 'text' ? { ...block, html: asSectionText(block.html).replaceAll(TRY_PARAGRAPH, TRY_TAG) } : block,
  )

const hasImage = ({ content, file, frontmatter: { image, backgroundImage } }: SourceSlide): boolean =>
  listImages(content, { image, backgroundImage }).length > 0 ||
  /<img\b|!\[/.test(content) ||
  diagramSourcesOf(content, { file }).length > 0

/** In the slide's own words. */
function runTexts(slide: SourceSlide, rename: (text: string) => string): Pick<SlideText, 'captions' | 'choices'> {
  const { scenarios, frontmatter } = slide
  const labels = parseLabels(Object(frontmatter.labels), rename)
  const reword = (text: string) => applyLabels(rename(text), labels)
  const main = scenarios?.scenario
  const [right, left] = [main, scenarios?.beside].map(run => (run ? cuesOf(run).map(reword) : []))
  const [first, second] = frontmatter.seenFrom === undefined ? ['À gauche', 'À droite'] : ['En haut', 'En bas']
  return {
    captions: right.map((cue, click) => (left[click] ? `${first}\u00A0: ${left[click]} ${second}\u00A0: ${cue}` : cue)),
    choices: (main?.choices ?? []).map(choice => ({
      name: choice.name,
      label: reword(choice.label),
      caption: reword(outcomeOf(main!, choice).cue),
    })),
  }
}

function frameOf(
  slide: SourceSlide,
  { title, html, alts, captions, choices, uprightRatio }: SlideText,
  line: FrameLine = {},
  ownCaptionHtml = '',
): FrameBlock {
  const askedClick = line.click ?? keyClickOf(slide.frontmatter)
  const click = captions.length > 0 ? Math.min(askedClick, captions.length - 1) : askedClick
  const runCaption = captions[click] ?? ''
  const captionHtml = ownCaptionHtml || escapeHtml(runCaption)
  // Like a drawing, two runs seen from one member have steps and an upright layout.
  const isSeenFromMember = slide.frontmatter.seenFrom !== undefined
  // Cropping would distort a layout built around an image.
  const isDrawing = (alts.length > 0 || isSeenFromMember) && !hasImage(slide)
  const panels = panelsOf(slide, { captions, choices }, line, { click, captionHtml, label: '' })
  return {
    kind: 'frame',
    click,
    choices,
    uprightRatio,
    board: boardOf(slide.content, click),
    crop: slide.scenarios?.scenario && !isSeenFromMember ? 'run' : isDrawing ? 'drawing' : 'slide',
    start: line.isStill ? 'still' : line.isTried ? 'waits' : 'plays',
    hasRemedies: line.hasRemedies,
    lastClick: (isDrawing && !line.isStill && slide.frontmatter.clicks) || undefined,
    captionHtml,
    panels: exportedPanels(panels, slide, captions),
    alt: [runCaption, ...alts].join(' ').trim() || `${title}. ${textOf(html).replaceAll(/\s+/g, ' ')}`.trim(),
  }
}

/** Those that the slide's `export` key allows, or else its last exported click. */
function exportedPanels(panels: Panel[], { frontmatter }: SourceSlide, captions: readonly string[]): Panel[] {
  const last = lastClickOf(frontmatter)
  const clicks = exportedClicksOf(frontmatter)
  if (!clicks?.length) return panels
  const kept = panels.filter(({ click }) => clicks.includes(Math.min(click, last)))
  if (kept.length > 1 || kept[0]?.choice) return kept
  const click = clicks.at(-1)!
  // A lone panel is neither « D’abord » nor « Ensuite ».
  return [{ click, captionHtml: escapeHtml(captions[click] ?? ''), ...kept.at(0), label: '' }]
}

/** @param shown the frame that the screen shows. On paper, a key frame that is not the ending is followed by it */
function panelsOf(
  { scenarios, frontmatter: { handoutCues, clicks } }: SourceSlide,
  { captions, choices }: Pick<SlideText, 'captions' | 'choices'>,
  { click, before, showsChoices, isStill }: FrameLine,
  shown: Panel,
): Panel[] {
  if (showsChoices && choices.length > 0 && !scenarios?.beside)
    return choices.map(({ name, label, caption }) => ({
      click: outcomeCueOf(findChoice(scenarios!.scenario!, name)!),
      choice: name,
      label,
      captionHtml: escapeHtml(caption),
    }))
  const lastClick = captions.length > 0 ? captions.length - 1 : Number(clicks)
  if (click === undefined && !isStill && shown.click < lastClick)
    return [
      { ...shown, label: 'D’abord' },
      { click: lastClick, label: 'Ensuite', captionHtml: escapeHtml(captions[lastClick] ?? '') },
    ]
  if (before === undefined) return [shown]
  // The cases of a drawing are alternatives, not a before and an after.
  const isCase = !scenarios?.scenario && handoutCues?.includes(before)
  if (isCase) return [{ click: before, label: '', captionHtml: '' }, shown]
  return [
    { click: before, label: 'D’abord', captionHtml: escapeHtml(captions[before] ?? '') },
    { ...shown, label: 'Ensuite' },
  ]
}
