/**
 * Turns a time range (clip) of a simulation into video frames: the drawing, its verdict, and the caption or latest user
 * action.
 */
import { captionAt, timingOf, type Clip } from './clip.ts'
import { renameApplication } from '../../composables/wording/reword.ts'
import { clockText } from '../../sim/ui/numbers.ts'
import { frameAt, type Run } from '../../sim/ui/run.ts'
import { verdictAt } from '../player/card/past-losses.ts'
import { hadNoIntervention } from '../player/intervention.ts'
import { labelActions } from './action-labels.ts'
import { openOffscreenScene, type DrawingOptions } from './drawing.ts'
import { loadVideoFonts, paint } from './video-picture.ts'
import { imageOf } from './raster.ts'
import { verdictText } from '../player/verdict-text.ts'
import type { Video } from './encoding.ts'

/** Call `close` on the result when the export ends or is cancelled. */
export async function createRunVideo(
  run: Run,
  clip: Clip,
  options: DrawingOptions,
): Promise<Video & { readonly close: () => void }> {
  const { renderer, title } = options
  const { durationMs, simulatedTimeAt } = timingOf(run, clip)
  const actionLabels = labelActions(run, renderer)
  const drawing = openOffscreenScene(options)
  let drawn = { svg: '', scene: new Image() }
  await loadVideoFonts()
  return {
    title,
    durationMs,
    async drawAt(ms, context) {
      const frame = frameAt(run, simulatedTimeAt(ms))
      const { at } = frame
      const cue = run.cues[frame.cue]
      const svg = await drawing.svgOf(frame, cue?.at === at && cue.focus.length > 0 ? cue.focus : null, ms)
      if (svg !== drawn.svg) drawn = { svg, scene: await imageOf(svg) }
      const verdict = verdictAt(renderer, run, frame)
      const noInterventionNote =
        verdict.tone === 'good' && hadNoIntervention(run, at) ? ' Personne n’a eu à intervenir.' : ''
      paint(context, {
        scene: drawn.scene,
        verdict: { tone: verdict.tone, text: renameApplication(verdictText(verdict)) + noInterventionNote },
        caption: renameApplication(captionAt(run, at)),
        actionLabel: renameApplication(actionLabels.findLast(label => label.at <= at)?.text ?? ''),
        clock: clockText(at),
      })
    },
    close: drawing.close,
  }
}
