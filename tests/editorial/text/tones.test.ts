/** Checks the WCAG contrast of the drawings' named colours (tones) in the light and dark themes. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { colourRules } from '../../../core/theme/colours.ts'
import { fillOf, inkOf, tintOf } from '../../../core/drawing/tones.ts'

const defaultCss = readFileSync(new URL('../../../styles/colours.css', import.meta.url), 'utf8').replaceAll(
  /\/\*.*?\*\//gs,
  '',
)
const TEXT_TONES = ['ink', 'quiet', 'good', 'warning', 'bad', 'vote', 'a', 'b', 'c'] as const

/** Maps `var(--token)` to its colour, for an element that the selectors match. */
function paletteIn(css: string, ...selectors: string[]): Record<string, string> {
  const rules = [...css.matchAll(/([^{}]+)\{([^}]+)\}/g)].filter(([, list]) =>
    list.split(',').some(selector => selectors.includes(selector.trim())),
  )
  const declarations = rules.flatMap(rule => [...rule[2].matchAll(/(--[\w-]+): (#\w+)/g)])
  return Object.fromEntries(declarations.map(([, token, colour]) => [`var(${token})`, colour]))
}

/** Relative luminance, as defined by WCAG 2. */
function luminance(hex: string): number {
  return [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => {
    const channel = parseInt(hex.slice(1 + 2 * i, 3 + 2 * i), 16) / 255
    return sum + weight * (channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4)
  }, 0)
}

function expectLegible(palette: Record<string, string>, texts: string[], backgrounds: string[]): void {
  for (const text of texts) {
    for (const background of backgrounds) {
      const ratio = (luminance(palette[text]) + 0.05) / (luminance(palette[background]) + 0.05)
      expect(Math.max(ratio, 1 / ratio), `${text} on ${background}`).toBeGreaterThanOrEqual(4.5)
    }
  }
}

const THEMES = ['', 'yellow', '#00f', '#e2001a', '#000', 'white', '#0f08', 'teal']

describe.each(THEMES.flatMap(colour => [':root', ':root.dark'].map(scheme => [scheme, colour])))(
  'contrast under %s, with colour "%s"',
  (scheme, colour) => {
    const paletteOf = (...selectors: string[]) =>
      paletteIn(defaultCss + colourRules({ A: colour, B: colour, C: colour }), ...selectors)

    it('is sufficient on the page and inside each site', () => {
      expectLegible(paletteOf(':root', scheme), TEXT_TONES.map(inkOf), [
        'var(--paper)',
        'var(--surface)',
        ...[0, 1, 2].map(tintOf),
      ])
    })

    it('is sufficient on plates and roofs', () => {
      expectLegible(paletteOf(':root', scheme), [inkOf('white')], [...TEXT_TONES.map(fillOf), 'var(--lost-roof)'])
    })

    it('is sufficient inside a lost site and a console', () => {
      expectLegible(paletteOf(':root', scheme, '.on-dark'), ([...TEXT_TONES, 'lost', 'gold'] as const).map(inkOf), [
        'var(--lost)',
        'var(--terminal)',
      ])
    })
  },
)
