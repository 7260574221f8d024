/**
 * Benchmarks use this thread's CPU time, because wall time includes other processes on a shared machine. Background
 * garbage collection and compilation threads are not counted.
 */
import process from 'node:process'

/** CPU seconds used by this thread. Only differences are meaningful. */
export function threadSeconds(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1e6
}
