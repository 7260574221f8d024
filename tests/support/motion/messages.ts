/** Who sends to whom in a drawing, after a visitor has broken its scenario by hand. */
import { loadRenderer } from '../../../components/player/worlds.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import type { TimedAction } from '../../../sim/run/types.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { drawScene, type FilmFrame } from './film.ts'
import { endsOf, isInSiteOf } from './message-rules.ts'
import { byClass, parseShapes } from './shapes.ts'

interface Failure {
  readonly cue?: number
  readonly actions: readonly TimedAction['action'][]
  /** Simulated time between the actions and the picture. */
  readonly seconds: number
}

/** Longer than the period of any steady flow. */
const REST_MS = 6_000
const STEP_MS = 230

/** The frames of a run that rests some time after the actions. */
export async function filmAfter(
  scenario: Scenario,
  { cue = 0, actions, seconds }: Failure,
  sceneProps: object = {},
): Promise<FilmFrame[]> {
  const world = await loadWorld(scenario.world)
  const { scene } = await loadRenderer(scenario.world)
  const actedAt = (Math.floor(cueInstant(openRun(world, scenario), cue) / 1_000) + 1) * 1_000
  const log = actions.map((action, i) => ({ at: actedAt, id: `hand-${i}`, action }))
  const at = actedAt + Math.round(seconds * 1_000_000)
  const { view } = frameAt(openRun(world, scenario, log), at)
  const frames: FilmFrame[] = []
  for (let ms = 0; ms < REST_MS; ms += STEP_MS)
    frames.push({
      click: cue,
      ms,
      isAtRest: true,
      view,
      markup: await drawScene(scene, { view, at, ...sceneProps }, ms),
    })
  return frames
}

/** Sorted. `a → b` is seen inside its receiver's site; `a → b, stopped` never gets there. */
export function exchangesIn(frames: readonly FilmFrame[]): string[] {
  const arrivals = new Map<string, boolean>()
  for (const { markup, view } of frames) {
    const root = parseShapes(markup)
    for (const message of byClass(root, 'message')) {
      const { from, to } = endsOf(message)
      const exchange = `${from} → ${to}`
      arrivals.set(exchange, arrivals.get(exchange) || (isInSiteOf({ root, view }, to, message) ?? true))
    }
  }
  return [...arrivals].map(([exchange, arrives]) => (arrives ? exchange : `${exchange}, stopped`)).sort()
}
