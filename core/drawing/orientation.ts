/** Defines a picture once for both a slide (landscape) and an upright phone (portrait). */
import type { Picture } from './picture.ts'

/** Returns its first argument in landscape and its second in portrait. */
export interface Choose {
  <T extends number[] | []>(landscape: T, portrait: T): T
  <T>(landscape: T, portrait: T): T
}

export const chooseLandscape: Choose = <T>(landscape: T) => landscape
export const choosePortrait: Choose = <T>(_landscape: T, portrait: T) => portrait

/** The room under a slide's title. With a caption, a picture draws in the first 476 units, or 736 in portrait. */
export const fullSlide = (choose: Choose): Picture['size'] => choose([1168, 530], [600, 810])

/** By default, a picture fills the slide and has no zones or arrows. */
type Draft = Partial<Picture> & Pick<Picture, 'alt' | 'things'>

export function inBothOrientations(draw: (choose: Choose) => Draft): Picture {
  const drawWith = (choose: Choose) => ({ size: fullSlide(choose), zones: [], arrows: [], ...draw(choose) })
  return { ...drawWith(chooseLandscape), portrait: drawWith(choosePortrait) }
}
