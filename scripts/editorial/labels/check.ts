/** Finds the `labels` that match nothing on a slide whose texts are known only once it is drawn. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { isFields } from '../../../sim/catalogue/merge.ts'
import { nearestName, suggestName } from '../../../sim/kernel/nearest-name.ts'
import type { Problem, SourceDeck, SourceSlide } from '../../deck/deck.ts'
import { figureLabelsOf } from '../../deck/figures.ts'
import { drawingComponentsOf, hasOwnCode, SITE_NAME, unmatchedLabels } from '../wording-checks.ts'
import { adviceAt } from '../../deck/source-lines.ts'

/** Takes a few seconds, so only `outline` runs it. */
export async function checkDrawnLabels({ slides, headmatter }: SourceDeck, root: string): Promise<Problem[]> {
  const labelled = slides.filter(
    slide => isFields(slide.frontmatter.labels) && drawingComponentsOf(slide).length > 0 && !hasOwnCode(slide),
  )
  if (labelled.length === 0) return []
  const thread = new Worker(new URL('drawing-thread.ts', import.meta.url), {
    workerData: { slides: labelled, headmatter },
  })
  const [drawnTexts] = (await once(thread, 'message').finally(() => thread.terminate())) as [(string[] | null)[]]
  return labelled.flatMap((slide, i) => (drawnTexts[i] ? problemsOf(slide, drawnTexts[i], root) : []))
}

function problemsOf(slide: SourceSlide, drawnTexts: readonly string[], root: string): Problem[] {
  const texts = [...drawnTexts, ...(figureLabelsOf(slide) ?? [])]
  return unmatchedLabels(slide, texts, root)
    .filter(label => !SITE_NAME.test(label))
    .map(label => {
      const message = `« ${label} » n’est dessiné à aucun clic de la diapositive${nearestName(label, texts) ? suggestName(label, texts) : ''}`
      return adviceAt(slide, slide.raw.indexOf(label, slide.raw.indexOf('labels:')), message)
    })
}
