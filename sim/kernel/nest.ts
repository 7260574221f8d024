/**
 * Runs one simulated system (a world) inside another, such as etcd inside Kubernetes. They share one kernel: clock,
 * queue, random streams and trace. Each world numbers its queue entry kinds, processes and event codes from 0. While
 * the inner world runs, the kernel offsets its numbers so that they follow those of the outer world.
 */
import { ANYONE, NOBODY } from './queue.ts'
import type { Scheduled } from './queue.ts'
import type { Process } from './process.ts'
import type { Kernel } from './world.ts'

/** Plain data, part of the outer world's state. */
export interface Nest {
  /** Offsets of the inner world's entry kinds, event codes and process ids. */
  readonly kindOffset: number
  readonly codeOffset: number
  readonly ownerOffset: number
  /** The inner world's processes: the same objects as the kernel's, from index `ownerOffset`. */
  readonly processes: Process[]
}

/** Larger than any world's number of entry kinds. */
const INNER_KIND_OFFSET = 1_000

/**
 * Call after the outer world has created its processes.
 *
 * @param outerEventCount number of event types in the outer world
 */
export function createNest(kernel: Kernel, outerEventCount: number): Nest {
  return {
    kindOffset: INNER_KIND_OFFSET,
    codeOffset: outerEventCount,
    ownerOffset: kernel.processes.length,
    processes: [],
  }
}

/** Builds the inner world and appends its processes to the kernel's. */
export function buildNested<S>(kernel: Kernel, context: Nest, build: (innerKernel: Kernel) => S): S {
  const innerState = runNested(kernel, context, build)
  kernel.processes.push(...context.processes)
  return innerState
}

/** Runs `work` with a kernel that uses the inner world's numbering. */
export function runNested<T>(kernel: Kernel, context: Nest, work: (innerKernel: Kernel) => T): T {
  const { queue, trace } = kernel
  queue.kindOffset = context.kindOffset
  queue.ownerOffset = context.ownerOffset
  trace.codeOffset = context.codeOffset
  try {
    return work(nestedKernel(kernel, context))
  } finally {
    queue.kindOffset = 0
    queue.ownerOffset = 0
    trace.codeOffset = 0
  }
}

/** A read-only view of the kernel for the inner world. Events that it does not own may affect any of its processes. */
export function nestedKernel(
  { now, queue, random, activeProcess, trace }: Kernel,
  { ownerOffset, processes }: Nest,
): Kernel {
  return {
    now,
    queue,
    random,
    processes,
    activeProcess: activeProcess >= ownerOffset ? activeProcess - ownerOffset : ANYONE,
    trace,
  }
}

/** Converts a queue entry to the inner world's numbering; null if it belongs to the outer world. */
export function toNestedEntry({ kindOffset, ownerOffset }: Nest, entry: Scheduled): Scheduled | null {
  if (entry.kind < kindOffset) return null
  return { ...entry, kind: entry.kind - kindOffset, owner: entry.owner === NOBODY ? NOBODY : entry.owner - ownerOffset }
}
