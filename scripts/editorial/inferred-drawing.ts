/** Says when a spread constraint has changed a slide's drawing, although no cue is about it. */
import { drawnSpreadConstraintOf } from '../../core/drawing/spread-subject.ts'
import { runOf } from '../../sim/run/played-run.ts'
import { frameAt } from '../../sim/run/run.ts'
import type { PlatformView } from '../../sim/ui/platform.ts'
import type { Problem, SourceSlide } from '../build/deck.ts'
import { SPREAD_FIELDS } from '../build/reference/scene-parts.ts'

const MESSAGE =
  'la seule application a une contrainte de répartition, qui devient le sujet du dessin\u00A0: écrivez « settings: { drawing: sites } » sous « description » pour garder celui des sites, ou « focus: [maxSkew] » à un clic si elle est bien le sujet'

export async function checkInferredDrawings(slides: readonly SourceSlide[]): Promise<Problem[]> {
  const problems: Problem[] = []
  for (const { file, line, scenarios } of slides) {
    const scenario = scenarios?.scenario
    if (!scenario?.world.startsWith('platform')) continue
    const focus = scenario.story.flatMap(step => ('cue' in step ? (step.focus ?? []) : []))
    if (focus.some(name => SPREAD_FIELDS.includes(name))) continue
    const view = frameAt<PlatformView>(await runOf(scenario), 0).view
    if (!view.drawing && drawnSpreadConstraintOf(view)) problems.push({ file, line, message: MESSAGE, advisory: true })
  }
  return problems
}
