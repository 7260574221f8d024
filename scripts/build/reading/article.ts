/** Builds the talk's text: each slide's written version, or else its key frame and its speech. */
import type { Article, FrameBlock, GlossaryGroup, ReadingSlide, Section } from 'virtual:deck-reading'
import { assignChapters, chapterLabel } from '../../../components/frame/chapters.ts'
import { escapePlaceholders } from '../../../components/handout/notes.ts'
import { keyClickOf } from '../../../components/handout/slide-content.ts'
import { createTermFinder, linkTerms, textOf } from '../../../components/lire/markup.ts'
import { escapeHtml } from '../../../composables/html.ts'
import { applyLabels, parseLabels } from '../../../composables/wording/labels.ts'
import { outcomeOf } from '../../../sim/run/choices.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'
import { renamerOf } from '../application.ts'
import type { SourceDeck, SourceSlide } from '../deck.ts'
import { listImages } from '../images/references.ts'
import { blocksOf } from '../summary.ts'
import { aliasesBySlide, resolveSlideLinks } from './links.ts'
import { asSectionText, inlineHtml, plainText } from './slide-html.ts'
import { speechByClick, splitAtFrames } from './written.ts'

type Block = Section['blocks'][number]

/** `captions` are those of the slide's runs, by click. */
type SlideText = ReadingSlide & Pick<FrameBlock, 'choices'> & { captions: readonly string[] }

const SOURCE_PARAGRAPH = /^<p>(?=Sources?\s*:)/

/** @param texts what each slide of the deck shows */
export function articleOf(
  { slides, headmatter }: SourceDeck,
  texts: readonly ReadingSlide[],
  glossary: readonly GlossaryGroup[],
  hasNotes: boolean,
): Article {
  const rename = renamerOf(headmatter.themeConfig)
  const chapters = assignChapters(slides)
  const aliases = aliasesBySlide(slides)
  const finder = createTermFinder(glossary.flatMap(({ terms }) => terms))

  const sections = slides.map((slide, i): Section => {
    const linkedTermIds = new Set<string>()
    const addLinks = (html: string) =>
      SOURCE_PARAGRAPH.test(html)
        ? html.replace(SOURCE_PARAGRAPH, '<p class="source">')
        : linkTerms(resolveSlideLinks(html, aliases), finder, linkedTermIds)
    const isOpening = slide.frontmatter.layout === 'chapter' && slide.title === chapters[i].title
    return {
      no: i + 1,
      aliases: aliases[i],
      title: texts[i].title,
      role: slide.written === '' ? 'omitted' : isOpening ? 'opening' : 'titled',
      runs: slide.scenarios?.beside ? 'pair' : slide.scenarios?.scenario ? 'single' : 'none',
      blocks: slideBlocks(slide, { ...texts[i], ...runTexts(slide, rename) }, hasNotes).map(block =>
        block.kind === 'text' ? { ...block, html: addLinks(block.html) } : block,
      ),
    }
  })
  const hasShortAnswer = slides[0]?.frontmatter.layout === 'cover' && Boolean(slides[0].written)
  const shortAnswer = hasShortAnswer ? sections[0].blocks : []
  if (hasShortAnswer) sections[0] = { ...sections[0], role: 'omitted', blocks: [] }
  return {
    description: plainText(String(headmatter.info ?? '')),
    shortAnswer,
    lacksSpeech: !hasNotes && slides.some(({ written }) => written === undefined),
    chapters: [...new Set(chapters)].map(chapter => ({
      no: chapter.no,
      label: chapterLabel(chapter),
      sections: sections.filter((_, i) => chapters[i] === chapter),
    })),
  }
}

function slideBlocks(slide: SourceSlide, text: SlideText, hasNotes: boolean): Block[] {
  const { written, frontmatter } = slide
  if (written === '') return []
  const blocks =
    written === undefined
      ? spokenBlocks(slide, text, hasNotes)
      : splitAtFrames(written).flatMap(part =>
          typeof part === 'string' ? markdownBlocks(part) : frameOf(slide, text, part.click, part.caption),
        )
  const hasSource = blocks.some(block => block.kind === 'text' && SOURCE_PARAGRAPH.test(block.html))
  if (hasSource || !frontmatter.source) return blocks
  return [...blocks, { kind: 'text', html: `<p>Source\u00A0: ${escapeHtml(String(frontmatter.source))}</p>` }]
}

/** The slide's own text, then its speech. Each frame comes before the speech of its click; a lone one comes first. */
function spokenBlocks(slide: SourceSlide, text: SlideText, hasNotes: boolean): Block[] {
  const { frontmatter, content, note = '' } = slide
  const { handoutCues, layout } = frontmatter
  const speech = speechByClick(hasNotes ? note : '')
  const hasPicture = hasImage(slide) || (layout !== 'cover' && /<(?!AskedTitle|VClick|VAfter)[A-Z]/.test(content))
  const listed: number[] = Array.isArray(handoutCues) && handoutCues.length > 1 ? handoutCues : []
  const clicks = Array.from({ length: Math.max(speech.length, ...listed.map(click => click + 1)) }, (_, click) => click)
  return [
    ...(hasPicture && listed.length === 0 ? [frameOf(slide, text)] : []),
    ...(text.html && layout !== 'cover' ? [{ kind: 'text', html: text.html } as const] : []),
    ...clicks.flatMap(click => [
      ...(listed.includes(click) ? [frameOf(slide, text, click)] : []),
      ...markdownBlocks(speech[click] ?? ''),
    ]),
  ]
}

const markdownBlocks = (markdown: string): Block[] =>
  blocksOf(escapePlaceholders(markdown)).map(block =>
    block.kind === 'text' ? { ...block, html: asSectionText(block.html) } : block,
  )

const hasImage = ({ content, frontmatter: { themeConfig: _, ...frontmatter } }: SourceSlide): boolean =>
  listImages(content, frontmatter).length > 0 || /<img\b|!\[|^```mermaid/m.test(content)

/** In the slide's own words. */
function runTexts(
  { scenarios, frontmatter }: SourceSlide,
  rename: (text: string) => string,
): Pick<SlideText, 'captions' | 'choices'> {
  const labels = parseLabels(frontmatter.labels ?? {}, rename)
  const reword = (text: string) => applyLabels(rename(text), labels)
  const main = scenarios?.scenario
  const [right, left] = [main, scenarios?.beside].map(run => (run ? cuesOf(run).map(reword) : []))
  return {
    captions: right.map((cue, click) => (left[click] ? `À gauche\u00A0: ${left[click]} À droite\u00A0: ${cue}` : cue)),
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
  click = keyClickOf(slide.frontmatter),
  caption = '',
): FrameBlock {
  const runCaption = captions[click] ?? ''
  // Cropping would distort a layout built around an image.
  const isDrawing = alts.length > 0 && !hasImage(slide)
  return {
    kind: 'frame',
    click: captions.length > 0 ? Math.min(click, captions.length - 1) : click,
    choices,
    uprightRatio,
    crop: slide.scenarios?.scenario ? 'run' : isDrawing ? 'drawing' : 'slide',
    captionHtml: caption ? inlineHtml(escapePlaceholders(caption)) : escapeHtml(runCaption),
    alt: [runCaption, ...alts].join(' ').trim() || `${title}. ${textOf(html).replaceAll(/\s+/g, ' ')}`.trim(),
  }
}
