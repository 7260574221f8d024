/**
 * Shorter versions of the talk: reads `--cut`, and finds the slides that it leaves out.
 *
 * The selected length travels in `DECK_CUT`, because Slidev's command line rejects options it does not know.
 */
import process from 'node:process'
import type { SlideInfo, SlidevData } from '@slidev/types'
import { parseFrontmatter } from '../../core/frontmatter.ts'
import { slidesCutFrom, timingOf } from '../../core/speaker/cut.ts'
import { isPublic } from './audience.ts'
import { findWithheldSlides } from './withheld.ts'

type Deck = Pick<SlidevData, 'slides' | 'headmatter'>

/**
 * Selects the version for this process and its children.
 *
 * @param option the value of `--cut`, if given
 * @throws Error when it is not a number of minutes
 */
export function selectCut(option: string | undefined): void {
  if (option === undefined) return
  process.env.DECK_CUT = String(requireMinutes(option, '--cut'))
}

/** The selected length in minutes, or undefined for the full talk. */
export function selectedCut(): number | undefined {
  return process.env.DECK_CUT ? requireMinutes(process.env.DECK_CUT, 'DECK_CUT') : undefined
}

/**
 * Those that do not fit in `minutes` and, in a public build, those that are withheld.
 *
 * @param minutes undefined for the full talk
 */
export function findCutSlides(deck: Deck, minutes: number | undefined): SlideInfo[] {
  const leftOut = [
    ...(minutes === undefined ? [] : findExcess(deck, minutes)),
    ...(isPublic() ? findWithheldSlides(deck) : []),
  ]
  return [...new Set(leftOut)]
}

function findExcess({ slides, headmatter }: Deck, minutes: number): SlideInfo[] {
  const timedSlides = slides.map(slide => {
    // A chapter's `cut:` applies to its slides, without lowering their own.
    const cuts = [slide.source, ...(slide.importChain ?? [])].flatMap(
      each => parseFrontmatter(each.frontmatter).cut ?? [],
    )
    // Even a `cut` of 0 would let a slide go when time is short.
    const cut = cuts.length > 0 ? Math.max(...cuts) : undefined
    const frontmatter = parseFrontmatter({ ...(headmatter.defaults as object), ...slide.frontmatter })
    return { slide, alias: frontmatter.routeAlias ?? '', ...timingOf(frontmatter), cut }
  })
  return slidesCutFrom(timedSlides, minutes).map(({ slide }) => slide)
}

function requireMinutes(text: string, name: string): number {
  const minutes = parseFrontmatter({ cut: text }).cut
  if (minutes === undefined)
    throw new Error(`${name} attend un nombre de minutes, comme 45, 30 ou 20, pas « ${text} ».`)
  return minutes
}
