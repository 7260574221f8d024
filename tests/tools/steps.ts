/** Runs the steps of a test suite a few at a time. */

export interface Step {
  /** Earlier steps that must pass first. If one fails, this one is left out. */
  readonly needs?: readonly Step[]
}

/**
 * Starts the steps in order, each as soon as there is room for it, and returns those that failed. With
 * `stopsAtFailure`, none starts after a failure, and those that are running finish.
 *
 * @param run returns whether the step passed
 */
export async function runSteps<S extends Step>(
  steps: readonly S[],
  run: (step: S) => Promise<boolean>,
  { concurrency, stopsAtFailure }: { concurrency: number; stopsAtFailure: boolean },
): Promise<S[]> {
  const results = new Map<Step, Promise<boolean>>()
  const failed: S[] = []
  const waiting = [...steps]
  async function runWhenReady(step: S): Promise<boolean> {
    const neededResults = await Promise.all((step.needs ?? []).map(needed => results.get(needed)))
    if (!neededResults.every(Boolean) || (stopsAtFailure && failed.length > 0)) return false
    const passed = await run(step)
    if (!passed) failed.push(step)
    return passed
  }
  async function work(): Promise<void> {
    for (let step = waiting.shift(); step; step = waiting.shift()) {
      results.set(step, runWhenReady(step))
      await results.get(step)
    }
  }
  await Promise.all(Array.from({ length: concurrency }, work))
  return failed
}
