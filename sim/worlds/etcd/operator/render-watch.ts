/**
 * Output of `etcdctl watch` (watch_command.go printWatchCh): each event's type, key and value on separate lines, then
 * the reason if the server cancelled the watch.
 */
import { EndReason, END_REASONS } from '../end-reasons.ts'
import type { WatchEvent } from '../clients/request.ts'
import { ExitCode, type OutputOptions } from './operation.ts'
import type { CommandOutput } from './result.ts'

/** `exit` is null while the watch is running. Only `-w simple` is supported. */
export function renderWatch(
  events: readonly WatchEvent[],
  cancelReason: EndReason,
  outputOptions: OutputOptions,
): Omit<CommandOutput, 'exit'> & { readonly exit: number | null } {
  const out = events.flatMap(({ type, kv, prevKv }) => [
    type.toUpperCase(),
    ...(outputOptions.prevKv && prevKv ? [prevKv.key, prevKv.value] : []),
    kv.key,
    kv.value,
  ])
  if (cancelReason === EndReason.None) return { out, err: [], exit: null }
  return {
    out,
    err: [`watch was canceled (${END_REASONS[cancelReason].text})`, 'Error: watch is canceled by the server'],
    exit: ExitCode.Interrupted,
  }
}
