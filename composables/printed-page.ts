import type { InjectionKey } from 'vue'

/** One of the pages that the PDF of the slides gives to a slide. */
export interface PrintedPage {
  /** Name of the choice whose outcome it shows. */
  readonly choice?: string
  /** Only one page of a slide has the QR code of its simulation. */
  readonly hasCode: boolean
}

/** Absent on screen and in the other exports. */
export const PRINTED_PAGE: InjectionKey<PrintedPage> = Symbol('printed page')
