import { checkpointOf, hashOf } from '../../../sim/kernel/trace.ts'
import type { Run } from '../../../sim/run/run.ts'

/** The hash of the events that a run has recorded so far. */
export const runHash = (run: Run): string => hashOf(checkpointOf(run.recorder.kernel.trace))
