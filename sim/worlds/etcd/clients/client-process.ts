/**
 * Stops and starts a client process, such as an API server. Stopping abandons its requests and closes its watches.
 * Starting rebuilds each cache with a list, then a watch from the list's revision (client-go tools/cache/reflector.go
 * ListAndWatch, also used by apiserver storage/cacher).
 */
import { recordEvent, type Kernel, type Refusal } from '../../../kernel/world.ts'
import { SIGINT_EXIT_CODE, finishCommand } from '../console/console.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import type { Client, EtcdState } from '../state.ts'
import { cachedRangesOf, sendListRequest } from './cache.ts'
import { giveUp } from './request-end.ts'
import { closeWatch, disconnectWatches } from './watcher.ts'
import { runningCommandOf } from '../console/running-commands.ts'
import { refuse } from '../../../kernel/refusals.ts'

export function stopClient(state: EtcdState, kernel: Kernel, client: Client): Refusal | null {
  const { name } = client.description
  if (client.stopped) return refuse('client-already-stopped', name)
  recordEvent(kernel, Code.ClientStopped, client.index)
  // Interrupt the console first, so that an `etcdctl watch` is not mistaken for a cache and resumed later.
  interrupt(state, kernel, client)
  client.cachedRanges = cachedRangesOf(state, client)
  client.stopped = true
  client.stoppedAt = kernel.now
  for (const watcher of state.watchers) {
    if (watcher.client === client.index && watcher.cancelReason === EndReason.None) closeWatch(state, kernel, watcher)
  }
  for (const id of [...client.pendingRequestIds]) giveUp(state, kernel, state.requests[id], EndReason.Interrupted)
  for (const otherClient of state.clients) {
    if (otherClient.description.through !== name) continue
    for (const id of [...otherClient.pendingRequestIds])
      giveUp(state, kernel, state.requests[id], EndReason.ConnectionLost)
    disconnectWatches(state, kernel, otherClient)
  }
  return null
}

/** Restarts the process with empty caches: each range is listed, then watched. */
export function startClient(state: EtcdState, kernel: Kernel, client: Client): Refusal | null {
  if (!client.stopped) return refuse('client-already-up', client.description.name)
  client.stopped = false
  client.restarted = true
  recordEvent(kernel, Code.ClientStarted, client.index)
  for (const i of client.cachedRanges.keys()) sendListRequest(state, kernel, client, i)
  return null
}

/** Ctrl-C. Requests that were already sent may still take effect. */
export function interrupt(state: EtcdState, kernel: Kernel, client: Client): Refusal | null {
  const command = runningCommandOf(state, client)
  if (!command) return refuse('nothing-runs', client.description.name)
  finishCommand(state, kernel, command, { out: [], err: [], exit: SIGINT_EXIT_CODE })
  for (const { request } of command.inFlight) {
    giveUp(state, kernel, state.requests[request], EndReason.Interrupted)
    const watcher = state.watchers.find(w => w.request === request)
    if (watcher) closeWatch(state, kernel, watcher)
  }
  return null
}
