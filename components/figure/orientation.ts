/** Defines a picture once for both a slide (landscape) and an upright phone (portrait). */
import { measureText } from '../scene/kit/text.ts'
import type { TerminalLine } from '../scene/kit/text.ts'
import type { Picture } from './picture.ts'

/** Returns its first argument in landscape and its second in portrait. */
export interface Choose {
  <T extends number[] | []>(landscape: T, portrait: T): T
  <T>(landscape: T, portrait: T): T
}

export const chooseLandscape: Choose = <T>(landscape: T) => landscape
export const choosePortrait: Choose = <T>(_landscape: T, portrait: T) => portrait

/** The room under a slide's title. A caption takes the last 60 units, or 70 in portrait. */
export const fullSlide = (choose: Choose): Picture['size'] => choose([1168, 530], [600, 810])

export function inBothOrientations(draw: (choose: Choose) => Picture): Picture {
  return { ...draw(chooseLandscape), portrait: draw(choosePortrait) }
}

/** Breaks lines at spaces so that they fit a terminal as wide as the portrait canvas. Continuations are indented. */
export function wrapForPortrait(lines: readonly TerminalLine[]): TerminalLine[] {
  const fits = (text: string) => measureText(text, 24, true) <= 524
  return lines.flatMap(({ text, kind }) => {
    const rows: string[] = []
    for (const word of text.match(/\s*\S+/g) ?? []) {
      if (rows.length === 0) rows.push(word)
      else if (fits(rows.at(-1) + word)) rows[rows.length - 1] += word
      else rows.push(`  ${word.trimStart()}`)
    }
    // Only the first row of a command has a prompt.
    return rows.map((row, i) => ({ text: row, kind: i > 0 && kind === 'command' ? 'output' : kind }))
  })
}
