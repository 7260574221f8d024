/**
 * PostCSS plugin that corrects the ranges of the deck's fonts. Their « latin-ext » files claim the phonetic extensions
 * and contain none, so the « ᵉ » of « 3ᵉ zone » would download 19 kB and still be drawn with a system font.
 */
import type { Plugin } from 'postcss'

const PHONETIC_EXTENSIONS = 'U+1D00-1DBF,'

export const exactFontRanges: Plugin = {
  postcssPlugin: 'deck:font-ranges',
  Declaration: {
    'unicode-range': range => {
      range.value = range.value.replace(PHONETIC_EXTENSIONS, '')
    },
  },
}
