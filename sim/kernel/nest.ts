/**
 * Runs one world inside another, such as etcd inside Kubernetes. They share one kernel: the clock, the random streams,
 * the queue of pending timers and messages (entries), and the trace that logs past events.
 *
 * Each world numbers three things from 0: its processes, its kinds of queue entries and its codes of trace events.
 * While the inner world runs, offsets are added to its numbers so that they do not collide with the outer world's.
 */
import { ANYONE, NOBODY, type Scheduled } from './queue.ts'
import type { Process } from './process.ts'
import type { Kernel } from './world.ts'

/** Where the inner world's numbers start in the shared kernel. Plain data, stored in the outer world's state. */
export interface Nest {
  readonly kindOffset: number
  readonly codeOffset: number
  /** Added to its process indexes. A queue entry's `owner` is the index of the process that will handle it. */
  readonly ownerOffset: number
  /** The inner world's processes: the same objects as the kernel's, from index `ownerOffset`. */
  readonly processes: Process[]
}

/** Larger than any world's number of queue entry kinds. */
const INNER_KIND_OFFSET = 1_000

/** Call after the outer world has created its processes, because the inner world's are numbered after them. */
export function createNest(kernel: Kernel, outerEventTypeCount: number): Nest {
  return {
    kindOffset: INNER_KIND_OFFSET,
    codeOffset: outerEventTypeCount,
    ownerOffset: kernel.processes.length,
    processes: [],
  }
}

export function buildNested<S>(kernel: Kernel, nest: Nest, build: (innerKernel: Kernel) => S): S {
  const innerState = runNested(kernel, nest, build)
  kernel.processes.push(...nest.processes)
  return innerState
}

/** Runs inner-world code. The offsets apply to everything that `work` enqueues or records. */
export function runNested<T>(kernel: Kernel, nest: Nest, work: (innerKernel: Kernel) => T): T {
  const { queue, trace } = kernel
  queue.kindOffset = nest.kindOffset
  queue.ownerOffset = nest.ownerOffset
  trace.codeOffset = nest.codeOffset
  try {
    return work(nestedKernel(kernel, nest))
  } finally {
    queue.kindOffset = 0
    queue.ownerOffset = 0
    trace.codeOffset = 0
  }
}

/**
 * The kernel with only the inner world's processes, indexed from 0. On its own it is only safe for reading, as views
 * and invariants do: the offsets are not set, so code that enqueues or records must go through `runNested`.
 */
export function nestedKernel(
  { now, queue, random, activeProcess, trace }: Kernel,
  { ownerOffset, processes }: Nest,
): Kernel {
  return {
    now,
    queue,
    random,
    processes,
    // `activeProcess` tells invariant checks which process has just changed. If it is not an inner process, the outer
    // world may have changed any of them, which `ANYONE` means: check them all.
    activeProcess: activeProcess >= ownerOffset ? activeProcess - ownerOffset : ANYONE,
    trace,
  }
}

/** Converts a queue entry to the inner world's numbering; null if it belongs to the outer world. */
export function toNestedEntry({ kindOffset, ownerOffset }: Nest, entry: Scheduled): Scheduled | null {
  if (entry.kind < kindOffset) return null
  const { at, seq, kind, incarnation, body, from, sentAt } = entry
  // `NOBODY` marks an entry that belongs to no process. It is not an index, so it takes no offset.
  const owner = entry.owner === NOBODY ? NOBODY : entry.owner - ownerOffset
  // A spread would give the copy another hidden class than the queue's entries, which slows every handler.
  return { at, seq, kind: kind - kindOffset, owner, incarnation, body, from, sentAt }
}
