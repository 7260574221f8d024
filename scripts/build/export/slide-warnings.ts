/** Keeps the warnings on cut or illegible slides until the command ends, where a speaker reads them. */
import { describeFaults, type DrawnSlide } from '../../../core/paper/overflow.ts'
import { formatProblem, type SourceSlide } from '../../deck/deck.ts'

interface Place {
  /** From 1. */
  slide?: number
  source?: Pick<SourceSlide, 'file' | 'line'>
}

/** By file and line, since each click and each format would report the same slide. */
const warnings = new Map<string, string>()

export function noteFaults({ slide, source }: Place, drawn: DrawnSlide): void {
  const faults = describeFaults(drawn)
  if (!source || !faults) return
  const { file, line } = source
  const place = `${file}:${line}`
  // A later click may cut a slide that was only small.
  if (warnings.has(place) && !drawn.isCut) return
  warnings.set(place, `attention : ${formatProblem({ file, line, message: `la diapositive ${slide} ${faults}` })}`)
}

/** Returns the warnings on the slides that were drawn since the last call. */
export function takeSlideWarnings(): string[] {
  const lines = [...warnings.values()]
  warnings.clear()
  return lines
}
