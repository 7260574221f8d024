/** The outlines of the icons that drawings use. */
import type { IconName } from '../../../core/drawing/icon-names.ts'
import * as FILES from './icon-files.ts'

export const ICON_GRID = 256

/** A name that a speaker mistyped, which `npm run outline` reports, is drawn as a question mark. */
export function iconPath(name: IconName): string {
  const svg = Object.hasOwn(FILES, name) ? FILES[name] : FILES.question
  return Array.from(svg.matchAll(/ d="([^"]+)"/g), ([, path]) => path).join('')
}
