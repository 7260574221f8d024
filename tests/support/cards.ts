/** The card of a run as a page shows it once its forecast and its search are over. */
import { cardOf, repairText, type Card } from '../../components/player/card/card.ts'
import { forecastOf, isFresh, needsRepair, type Forecast } from '../../components/player/card/forecast.ts'
import { earlierLossOf, withoutPastLosses } from '../../components/player/card/past-losses.ts'
import { findRepair } from '../../components/player/card/repair.ts'
import { resultOf } from '../../components/player/card/result-of.ts'
import type { Repair } from '../../components/player/card/steps.ts'
import { faultsOf } from '../../components/player/intervention.ts'
import { verdictText } from '../../components/player/verdict-text.ts'
import type { AnyRenderer } from '../../components/scene/renderer.ts'
import type { Micros } from '../../sim/kernel/time.ts'
import type { Engine } from '../../sim/kernel/world.ts'
import { engineAfter, engineAt } from '../../sim/run/forecast.ts'
import { frameAt, type Run } from '../../sim/run/run.ts'

export const cardAt = (renderer: AnyRenderer, run: Run, at: Micros): Card => cardsOf(renderer, run)(at).withRepair()

/** Reads a run's cards after its last action. Like a page, it keeps a forecast for as long as it is fresh. */
export function cardsOf(worldRenderer: AnyRenderer, run: Run) {
  let forecast: Forecast | undefined
  return (at: Micros) => {
    const renderer = withoutPastLosses(worldRenderer, run, at)
    const frame = frameAt(run, at)
    if (!forecast || !isFresh(forecast, at)) forecast = resultOf(forecastOf(renderer, engineAt(run, at)))
    const card = cardOf(renderer, run, frame, { forecast })
    const isRepairNeeded = needsRepair(forecast, renderer.verdictOf(frame.view, at), at)
    function withRepair(): Card {
      if (!isRepairNeeded) return card
      const [faults, earlierLoss] = [faultsOf(run, at), earlierLossOf(renderer, run, at)]
      const recommendation = resultOf(findRepair(renderer, engineAt(run, at), forecast!, faults, earlierLoss))
      return cardOf(renderer, run, frame, { forecast, recommendation })
    }
    return { card, isRepairNeeded, withRepair }
  }
}

/** A repair that brings the service back, rather than a first step. */
export function repairOf(renderer: AnyRenderer, engine: Engine): Repair | null {
  const waiting = resultOf(forecastOf(renderer, engineAfter(engine, [])!))
  return resultOf(findRepair(renderer, engine, waiting, { ofVisitor: [], accidents: [], all: [] }))?.repair ?? null
}

export const cardText = ({ verdict, next, repair = [] }: Card) =>
  [verdictText(verdict), next, repairText(repair)].filter(Boolean).join(' ').replace(/\s/g, ' ')
