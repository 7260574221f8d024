/** Modules that the bundler provides and TypeScript cannot find on disk. */

declare module 'virtual:deck-search' {
  /** A row of docs/orateurs/questions-prevues.md, as plain text. */
  export interface PreparedAnswer {
    readonly question: string
    readonly answer: string
    /** Words of the title of each slide to show with it. */
    readonly slides: readonly string[]
  }

  export interface SearchData {
    /** By slide: its text, and the words of its drawings and captions. */
    readonly shownWords: readonly string[]
    /** Empty in a build for the public. */
    readonly answers: readonly PreparedAnswer[]
  }

  const data: SearchData
  export default data
}

declare module 'virtual:deck-earlier-clicks' {
  /** By slide: the clicks that the PDF of the slides prints before its ending, or null for all. */
  const earlierClicks: readonly (number[] | null)[]
  export default earlierClicks
}

declare module 'virtual:deck-exported-clicks' {
  /** By slide, those that its `export` key lists, possibly past its last one. Null if the key does not choose. */
  const exportedClicks: (number[] | null)[]
  export default exportedClicks
}

declare module 'virtual:deck-durations' {
  export interface Durations {
    readonly articleMinutes: number
    /** In the player: the short version, if there is one, then the whole talk. */
    readonly talkMinutes: readonly number[]
    /** False if the build left the notes out. */
    readonly hasSpeech: boolean
  }

  const durations: Durations
  export default durations
}

declare module 'virtual:deck-reading' {
  /** A term of docs/glossaire.md. */
  export interface GlossaryTerm {
    /** The term's anchor in the page. */
    readonly id: string
    readonly term: string
    /** Empty if the term needs no translation. */
    readonly english: string
    /** HTML. */
    readonly definition: string
    /** Spellings of the term, in the singular. */
    readonly forms: readonly string[]
  }

  export interface GlossaryGroup {
    readonly title: string
    /** Whether the text links to these terms by itself. */
    readonly isLinked: boolean
    readonly terms: readonly GlossaryTerm[]
  }

  export interface ReadingSlide {
    /** Plain text, never empty. */
    readonly title: string
    /** Without the title; empty for a slide that is all picture. */
    readonly html: string
    /** What each figure shows, in words. */
    readonly alts: readonly string[]
    readonly uprightRatio?: number
  }

  /** A Mermaid block as SVG, for a wide page and for an upright phone. */
  export interface DrawnDiagram {
    readonly wide: string
    readonly upright: string
  }

  export type SummaryBlock =
    | { readonly kind: 'text'; readonly html: string }
    | { readonly kind: 'code'; readonly name: string; readonly code: string }
    | { readonly kind: 'comparison' | 'decision' }
    | { readonly kind: 'diagram'; readonly source: string; readonly drawn?: DrawnDiagram }

  /** The sections of one page of docs/fiche.md or docs/reprise.md. `level` is that of the heading. */
  export type SummaryPage = { readonly level: number; readonly titleHtml: string; readonly blocks: SummaryBlock[] }[]

  /** One picture of a printed figure: a click of the slide, or of one of its run's choices. */
  export interface Panel {
    readonly click: number
    readonly choice?: string
    /** Empty for a lone panel, and for the cases of a drawing. */
    readonly label: string
    readonly captionHtml: string
  }

  /** A still picture of a slide. `crop` is the part that is shown; `click` may exceed the slide's last. */
  export interface FrameBlock {
    readonly kind: 'frame'
    readonly click: number
    readonly crop: 'run' | 'drawing' | 'slide'
    readonly captionHtml: string
    readonly alt: string
    /** What paper shows. */
    readonly panels: readonly Panel[]
    readonly choices: readonly { readonly name: string; readonly label: string; readonly caption: string }[]
    /** Width over height of an illustration's upright version. */
    readonly uprightRatio?: number
    /** It `plays` once when in view, `waits` healthy for the reader to break it, or is `still` at `click`. */
    readonly start: 'plays' | 'waits' | 'still'
    /** On screen, the cut link and its remedies replace the frame. */
    readonly hasRemedies?: boolean
    readonly board?: BoardBlock
    /** Of a drawing that changes with the slide's clicks. */
    readonly lastClick?: number
  }

  /** The attributes of a slide's `<Board>`, with the placing of one click. */
  export interface BoardBlock {
    readonly placing: string
    readonly bet: boolean
    readonly versus?: string
  }

  /** The part of the text that one slide provides. */
  export interface Section {
    readonly no: number
    /** The slide's alias, then its former ones. */
    readonly aliases: readonly string[]
    readonly title: string
    /**
     * An `opening` has its chapter's heading, and a `continued` section that of the previous one. Of an `omitted`
     * section, only the anchor remains.
     */
    readonly role: 'titled' | 'opening' | 'continued' | 'omitted'
    readonly blocks: readonly (SummaryBlock | FrameBlock | { readonly kind: 'comparison-figure' })[]
    /** A `single` run can be played in the page. */
    readonly runs: 'none' | 'single' | 'pair'
  }

  export interface Article {
    /** The headmatter's `info`, as plain text. */
    readonly description: string
    readonly descriptionHtml: string
    /** The cover's written version. */
    readonly shortAnswer: Section['blocks']
    /** Whether a slide has neither a written version nor its notes, which the build left out. */
    readonly lacksSpeech: boolean
    /** The notes that the text calls, as HTML. The first has the number 1. */
    readonly sources: readonly string[]
    /** The handout has the first notes only, because the chapters that it leaves out come last. */
    readonly printedSourceCount: number
    /** In reading order, which may differ from the slides'. */
    readonly chapters: readonly {
      readonly no: number
      readonly label: string
      readonly isAppendix: boolean
      /** The handout leaves it out. */
      readonly isScreenOnly?: boolean
      readonly sections: readonly Section[]
    }[]
  }

  /** Content of the reading page, built from the slides and the docs by scripts/build/reading/plugin.ts. */
  export interface Reading {
    readonly slides: readonly ReadingSlide[]
    readonly article: Article
    /** In alphabetical order. */
    readonly glossary: readonly GlossaryTerm[]
    readonly summary: readonly SummaryPage[]
    /** The recovery guide. Empty if the talk has none. */
    readonly guide: readonly SummaryPage[]
  }

  const reading: Reading
  export default reading
}

declare module 'mermaid/dist/mermaid.esm.mjs' {
  export { default } from 'mermaid'
}

declare module 'markdown-it-footnote' {
  import type { MarkdownExit } from 'markdown-exit'

  export default function footnotePlugin(markdown: MarkdownExit): void
}

declare module 'gifenc' {
  type Palette = number[][]
  interface Encoder {
    writeFrame(
      index: Uint8Array,
      width: number,
      height: number,
      options?: { palette?: Palette; delay?: number; repeat?: number },
    ): void
    finish(): void
    bytes(): Uint8Array<ArrayBuffer>
  }
  export function GIFEncoder(): Encoder
  export function quantize(rgba: Uint8ClampedArray, maxColors: number): Palette
  export function applyPalette(rgba: Uint8ClampedArray, palette: Palette): Uint8Array
}
