/**
 * Where a browser finds the faces of `themeConfig.font`. Only a declared face can be scaled, and `local()` takes the
 * name of a face, not of its family, so the usual names of each weight are tried in turn.
 */

const FONT_FILE = /\.(?:woff2?|[ot]tf)$/i

const STYLE_NAMES = {
  regular: ['', 'Regular', 'Book', 'Roman', 'Normal', 'Medium', 'Light'],
  bold: ['Bold', 'Demi', 'DemiBold', 'Demi Bold', 'SemiBold', 'Semi Bold', 'Heavy', 'Black'],
}

export const isFontFile = (font: string): boolean => FONT_FILE.test(font) || font.startsWith('data:')

/** The `src` of an installed face: its full name (URW Gothic Book) or its PostScript name (URWGothic-Book). */
export function installedSource(family: string, weight: keyof typeof STYLE_NAMES): string {
  return STYLE_NAMES[weight]
    .flatMap(style => (style ? [`${family} ${style}`, `${family}-${style}`.replaceAll(' ', '')] : family))
    .map(name => `local(${JSON.stringify(name)})`)
    .join(', ')
}
