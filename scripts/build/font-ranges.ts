/**
 * PostCSS plugin that corrects the ranges of the deck's fonts. Their « latin-ext » files also claim the two spaces, so
 * Chromium would download 11 kB for a space in code while the « latin » file is still on its way.
 */
import type { Plugin } from 'postcss'

/** Only at the start of the « latin-ext » range: an author's own font may need its spaces. */
const SPACES_OF_LATIN_EXT = /^U\+20,\s*U\+A0,\s*(?=U\+100-107,)/

export const exactFontRanges: Plugin = {
  postcssPlugin: 'deck:font-ranges',
  Declaration: {
    'unicode-range': range => {
      range.value = range.value.replace(SPACES_OF_LATIN_EXT, '')
    },
  },
}
