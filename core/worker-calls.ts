/** How a page calls a Web Worker. The worker serves named tasks, and the page runs one at a time. */
import { isLoadFailure } from './load-recovery.ts'

/** Takes one input, and may report progress before it returns. All three must survive `postMessage`. */
type Task = (input: never, onProgress: (progress: unknown) => void) => unknown
type Tasks = Readonly<Record<string, Task>>

export type InputOf<T extends Task> = Parameters<T>[0]
export type ResultOf<T extends Task> = Awaited<ReturnType<T>>

type Request = { readonly task: string; readonly input: unknown }
type Reply = { readonly progress: unknown } | { readonly result: unknown } | { readonly error: string }

/** Call it once in a worker's file. The page's call rejects with the message that `describeError` gives. */
export function serveTasks(tasks: Tasks, describeError = (error: Error) => error.message): void {
  const reply = (message: Reply) => self.postMessage(message)
  self.addEventListener('message', async ({ data: { task, input } }: MessageEvent<Request>) => {
    try {
      reply({ result: await tasks[task](input as never, progress => reply({ progress })) })
    } catch (error) {
      reply({ error: describeError(error as Error) })
    }
  })
}

export interface WorkerClient<T extends Tasks> {
  /** Starts the worker if needed, and cancels the call in progress. A cancelled call resolves to null. */
  readonly call: <Name extends keyof T & string>(
    task: Name,
    input: InputOf<T[Name]>,
    onProgress?: Parameters<T[keyof T]>[1],
  ) => Promise<ResultOf<T[Name]> | null>
  /** Cancels the call in progress and frees the worker. */
  readonly stop: () => void
}

/** @param crashMessage of the rejection when the worker cannot load, or fails outside a task */
export function createWorkerClient<T extends Tasks>(
  startWorker: () => Worker,
  crashMessage = 'La simulation n’a pas pu être chargée.',
): WorkerClient<T> {
  let worker: Worker | undefined
  let pendingCall: ((reply: Reply) => void) | undefined
  let pendingRequest: Request

  function stop(reply: Reply = { result: null }): void {
    worker?.terminate()
    worker = undefined
    pendingCall?.(reply)
  }

  function start(): Worker {
    const started = startWorker()
    // A terminated worker's last events may still arrive.
    started.addEventListener('message', ({ data }: MessageEvent<Reply>) => {
      if ('error' in data && isLoadFailure(data.error)) void recover(started)
      else if (worker === started) pendingCall?.(data)
    })
    started.addEventListener('error', () => void recover(started))
    return started
  }

  /** If the network was the cause, the call starts again in a new worker. */
  async function recover(failed: Worker): Promise<void> {
    const hadOutage = await globalThis.loadRecovery?.waitForSite()
    if (worker !== failed) return
    if (!hadOutage || !pendingCall) return stop({ error: crashMessage })
    failed.terminate()
    worker = start()
    worker.postMessage(pendingRequest)
  }

  function call(task: string, input: unknown, onProgress?: (progress: never) => void): Promise<never> {
    // A busy worker reads no message, so only terminating it interrupts a task.
    if (pendingCall) stop()
    return new Promise((resolve, reject) => {
      worker ??= start()
      pendingRequest = { task, input }
      worker.postMessage(pendingRequest)
      pendingCall = reply => {
        if ('progress' in reply) return onProgress?.(reply.progress as never)
        pendingCall = undefined
        if ('error' in reply) reject(new Error(reply.error))
        else resolve(reply.result as never)
      }
    })
  }

  return { call, stop: () => stop() }
}
