/** Stops a long-running command when npm or its shell exits. */
import { constants } from 'node:os'
import process from 'node:process'

const POLL_MS = 500

/** Exits on a signal or when the parent process dies: some shells do not forward the signal that npm sends them. */
export function exitWithNpm(): void {
  // By convention, the exit code is 128 plus the signal's number.
  for (const signal of ['SIGTERM', 'SIGHUP', 'SIGINT'] as const)
    process.once(signal, () => process.exit(128 + constants.signals[signal]))
  // A server started without npm is allowed to outlive its shell.
  if (process.env.npm_lifecycle_event === undefined) return
  const parentPid = process.ppid
  setInterval(() => {
    if (process.ppid !== parentPid || !isRunning(parentPid)) process.exit(143)
  }, POLL_MS).unref()
}

/** Windows does not reparent an orphan, so `process.ppid` never changes there. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}
