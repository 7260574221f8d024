/** Stops a public output, before anything is written, on what the speakers may believe unpublished. */
import { readAllSlides } from '../../editorial/all-slides.ts'
import { listProblems } from '../../editorial/report.ts'
import { checkPrivateMarks } from './sources.ts'

/** @throws Error naming each place */
export async function refuseUnpublishable(root: string): Promise<void> {
  const problems = checkPrivateMarks(await readAllSlides(root), root)
  if (problems.length > 0) throw new Error(listProblems(problems).join('\n'))
}
