/** Modules that the bundler provides and TypeScript cannot find on disk. */

declare module 'server-reactive:*' {
  /** vite-plugin-vue-server-ref's shared object; plain and local in a static build. */
  const state: Record<string, unknown>
  export default state
}

declare module 'virtual:deck-reading' {
  export interface GlossaryTerm {
    readonly id: string
    readonly term: string
    readonly english: string
    /** HTML. */
    readonly definition: string
    /** Spellings of the term to look for in a text, in the singular. */
    readonly forms: readonly string[]
  }

  export interface GlossaryGroup {
    readonly title: string
    readonly terms: readonly GlossaryTerm[]
  }

  export interface ReadingSlide {
    /** Plain text, never empty. */
    readonly title: string
    /** Without the title; empty for a slide that is all picture. */
    readonly html: string
    /** What each figure shows, in words. */
    readonly alts: readonly string[]
    readonly hasImage: boolean
  }

  export type SummaryBlock =
    | { readonly kind: 'text'; readonly html: string }
    | { readonly kind: 'code'; readonly name: string; readonly code: string }
    | { readonly kind: 'comparison' }

  /** The sections of one page of docs/fiche.md. `level` is that of the heading. */
  export type SummaryPage = { readonly level: number; readonly titleHtml: string; readonly blocks: SummaryBlock[] }[]

  export interface Reading {
    readonly slides: readonly ReadingSlide[]
    readonly glossary: readonly GlossaryGroup[]
    readonly summary: readonly SummaryPage[]
  }

  const reading: Reading
  export default reading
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
