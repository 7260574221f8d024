/** The card of a run as a page shows it once its forecast and its search are over. */
import { cardOf, repairText, type Card } from '../../components/player/card/card.ts'
import { forecastOf, isFresh, needsRepair, type Forecast } from '../../components/player/card/forecast.ts'
import type { Repair } from '../../components/player/card/candidates.ts'
import { findRepair } from '../../components/player/card/repair.ts'
import { lastFaultOf } from '../../components/player/intervention.ts'
import { verdictText } from '../../components/player/verdict-text.ts'
import type { AnyRenderer } from '../../components/scene/renderer.ts'
import type { Micros } from '../../sim/kernel/time.ts'
import type { Engine } from '../../sim/kernel/world.ts'
import { engineAfter, engineAt } from '../../sim/run/forecast.ts'
import { frameAt, type Run } from '../../sim/run/run.ts'

export const cardAt = (renderer: AnyRenderer, run: Run, at: Micros): Card => cardsOf(renderer, run)(at).withRepair()

/** Reads a run's cards after its last action. Like a page, it keeps a forecast for as long as it is fresh. */
export function cardsOf(renderer: AnyRenderer, run: Run) {
  let forecast: Forecast | undefined
  return (at: Micros) => {
    const frame = frameAt(run, at)
    if (!forecast || !isFresh(forecast, at)) forecast = resultOf(forecastOf(renderer, engineAt(run, at)))
    const card = cardOf(renderer, run, frame, { forecast })
    const isRepairNeeded = needsRepair(forecast, renderer.verdictOf(frame.view, at), at)
    function withRepair(): Card {
      if (!isRepairNeeded) return card
      const repair = resultOf(findRepair(renderer, engineAt(run, at), forecast!, lastFaultOf(run, at)?.action))
      return cardOf(renderer, run, frame, { forecast, repair })
    }
    return { card, isRepairNeeded, withRepair }
  }
}

export function repairOf(renderer: AnyRenderer, engine: Engine): Repair | null {
  return resultOf(findRepair(renderer, engine, resultOf(forecastOf(renderer, engineAfter(engine, [])!))))
}

export const cardText = ({ verdict, next, repair = [] }: Card) =>
  [verdictText(verdict), next, repairText(repair)].filter(Boolean).join(' ').replace(/\s/g, ' ')

function resultOf<T>(work: Generator<void, T>): T {
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
  }
}
