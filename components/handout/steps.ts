/**
 * Splits the talk into the steps of the printed handout. A slide with a run has one step per cue; any other slide has a
 * single step. A frame is the picture printed for a step.
 */
import reading from 'virtual:deck-reading'
import type { SlideRoute } from '../../composables/slidev.ts'
import { captionsOf } from '../../composables/run/story.ts'
import { withVoices } from '../../composables/voices.ts'
import { pictureOf } from '../frame/pictures.ts'
import { textOf } from '../lire/markup.ts'
import { splitNotesByClick, spokenHtml } from './notes.ts'
import { picturedCues, stillClick } from './slide-content.ts'

/**
 * Decides the frame's size: a run, a chapter's opening (no frame), a drawing or table (cropped and largest),
 * or any other slide, shown whole ('words'). The values are also CSS classes.
 */
type FrameKind = 'run' | 'opening' | 'drawing' | 'words'

export interface Step {
  readonly route: SlideRoute
  readonly click: number
  /** Position among the slide's steps, from 0. */
  readonly index: number
  readonly frameKind: FrameKind
  /** False for a cue of which only the caption and notes are printed. */
  readonly hasFrame: boolean
  /** The run's caption or the chapter's question; otherwise empty. */
  readonly caption: string
  /** Alternative text; null when screen readers should read the frame's content, such as a table. */
  readonly alt: string | null
  readonly notesHtml: string
}

export const titleOf = (route: SlideRoute): string => reading.slides[route.no - 1]?.title ?? ''

export type Row = readonly Step[]

/** Each row ends at a step with a frame. The last row also takes the remaining steps. */
export function rowsOf(route: SlideRoute): Row[] {
  const steps = stepsOf(route)
  const rowEnds = steps.filter(step => step.hasFrame).map(step => step.index + 1)
  return rowEnds.map((end, i) => steps.slice(rowEnds[i - 1] ?? 0, i === rowEnds.length - 1 ? steps.length : end))
}

/** The no-break space keeps a speaker's mark on the line of their first word. */
const labelSpeakers = (html: string) => withVoices(html.replaceAll(/(\[[AB]\]) +/g, '$1\u00A0'))

function stepsOf(route: SlideRoute): Step[] {
  const {
    no,
    meta: {
      slide: { frontmatter, noteHTML = '' },
    },
  } = route
  const captions = captionsOf(frontmatter.scenario, frontmatter.beside)
  if (captions.length === 0) {
    const click = stillClick(frontmatter)
    // The slide's text as HTML and the descriptions of its figures, extracted when the deck is built.
    const { html = '', alts = [], hasImage } = reading.slides[no - 1] ?? {}
    const alt = html.includes('<table')
      ? null
      : [`Diapositive ${no}.`, textOf(html), ...alts].join(' ').replace(/\s+/g, ' ').trim()
    const isOpening = frontmatter.layout === 'chapter' && pictureOf(frontmatter) !== undefined
    // A drawing's frame is cropped, which would distort a layout built around an image.
    const isDrawing = !hasImage && (alt === null || alts.length > 0)
    const frameKind = isOpening ? 'opening' : isDrawing ? 'drawing' : 'words'
    return [
      {
        route,
        click,
        index: 0,
        frameKind,
        hasFrame: true,
        caption: isOpening ? textOf(html).trim() : '',
        alt,
        notesHtml: labelSpeakers(spokenHtml(noteHTML)),
      },
    ]
  }
  const notesHtml = splitNotesByClick(noteHTML, captions.length - 1)
  const cuesWithFrame = picturedCues(frontmatter, captions.length - 1)
  return captions.map((caption, click) => ({
    route,
    click,
    index: click,
    frameKind: 'run',
    hasFrame: cuesWithFrame.includes(click),
    caption,
    notesHtml: labelSpeakers(notesHtml[click].replace(/^\s*(<p>)?\s*/, '$1')),
    alt: `Diapositive ${no}, image ${click + 1} sur ${captions.length}.`,
  }))
}
