/**
 * Derives the tokens of `styles/colours.css` from `themeConfig.colors`. Each shade keeps the hue of the given colour,
 * and is darkened or lightened until text has a contrast of 4.5:1 on it or in it.
 */
import { colord, extend, type Colord } from 'colord'
import a11y from 'colord/plugins/a11y'
import names from 'colord/plugins/names'

extend([a11y, names])

export const COLOUR_KEYS = ['A', 'B', 'C', 'accent'] as const

export const isColour = (value: unknown): value is string => typeof value === 'string' && colord(value).isValid()

/** Returns CSS that overrides the tokens. Without a colour of its own, the accent takes that of site A. */
export function colourRules(colours: Record<string, unknown>): string {
  const byKey: Record<string, unknown> = { ...colours, accent: colours.accent ?? colours.A }
  return COLOUR_KEYS.flatMap(key => {
    const value = byKey[key]
    if (!isColour(value)) return []
    const colour = colord(value).alpha(1)
    const token = key === 'accent' ? '--accent' : `--site-${key.toLowerCase()}`
    const { h, s } = colour.toHsl()
    const [pale, deep] = [colord({ h, s: Math.min(s, 65), l: 92 }), colord({ h, s: Math.min(s, 50), l: 22 })]
    // A site's colour is a roof under white text in both schemes, whereas the accent is a stroke on the page.
    const darkAccent = key === 'accent' ? `${token}: ${lightened(colour, 10)};` : ''
    return [
      `:root { ${token}: ${darkened(colour, 4.6)}; ${token}-tint: ${lightened(pale, 17.8)}; ${token}-text: ${darkened(colour, 8)}; }`,
      `:root.dark, .on-dark { ${token}-text: ${lightened(colour, 12)}; }`,
      `:root.dark { ${token}-tint: ${darkened(deep, 11.8)}; ${darkAccent} }`,
    ]
  }).join('\n')
}

function darkened(colour: Colord, contrastWithWhite: number): string {
  return colour.contrast('#fff') >= contrastWithWhite
    ? colour.toHex()
    : darkened(colour.darken(0.01), contrastWithWhite)
}

function lightened(colour: Colord, contrastWithBlack: number): string {
  return colour.contrast('#000') >= contrastWithBlack
    ? colour.toHex()
    : lightened(colour.lighten(0.01), contrastWithBlack)
}
