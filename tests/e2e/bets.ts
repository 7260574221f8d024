/** Finds the audience's bets in the deck under test. */
import { range } from 'es-toolkit'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'
import { betOf } from '../../sim/run/bet.ts'
import { scenarios } from '../support/scenarios.ts'
import type { Deck } from './support.ts'

/** The first slide whose simulation has a bet, with the click that gives its result. */
export function firstBetOf({ slides }: Deck): OutlineSlide & { resultClick: number } {
  // A `still` slide shows fixed frames instead of playing its simulation.
  for (const slide of slides.filter(({ still }) => !still)) {
    const scenario = scenarios.find(({ id }) => id === slide.scenario)
    const resultClick = scenario && range(1, slide.clicks + 1).find(click => betOf(scenario, click))
    if (resultClick) return { ...slide, resultClick }
  }
  throw new Error('No slide has a bet')
}
