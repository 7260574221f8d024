/** The cause of a bad outcome, then its cure, which takes longer to find. */
import { shallowRef, watch } from 'vue'
import { Harm, harmOf, type Architecture, type Cure } from '../../../sim/ui/architecture.ts'
import type { Durations, Failure, Outcome } from '../../../sim/ui/catalogue.ts'
import { useTrialWorker } from '../../article/comparison/trials.ts'

export interface Question {
  readonly architecture: Architecture
  readonly failure: Failure | null
  readonly durations: Durations
  readonly outcome: Outcome | undefined
}

/** A field is absent while it is being computed, and null if there is none. */
interface Advice {
  readonly cause?: string | null
  readonly cure?: Cure | null
  /** Of the simulation that the search for a cure is running, from 1. */
  readonly trialNumber?: number
  readonly error?: string
}

export function useAdvice(question: () => Question) {
  const worker = useTrialWorker()
  const advice = shallowRef<Advice>({})
  let isBusy = false

  function showProgress(trialNumber: number): void {
    advice.value = { ...advice.value, trialNumber }
  }

  async function advise({ architecture, failure, durations, outcome }: Question): Promise<void> {
    if (isBusy) worker.stop()
    advice.value = {}
    isBusy = false
    if (!failure || !outcome || harmOf(outcome) === Harm.None) return
    isBusy = true
    try {
      for (const task of ['cause', 'cure'] as const) {
        const answer = await worker.call(task, { architecture, failure, durations, outcome }, showProgress)
        if (answer === null) return
        advice.value = { ...advice.value, ...answer }
      }
    } catch (reason) {
      advice.value = { ...advice.value, error: (reason as Error).message }
    }
    isBusy = false
  }

  watch(question, advise, { immediate: true })
  return advice
}
