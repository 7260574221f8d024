import type { LinkEnds } from '../../core/drawing/link-name.ts'

/** Message filter: all, protocol only (no client traffic or heartbeats), or those between two members. */
export type MessageMode = 'all' | 'protocol' | readonly [string, string]

const NON_PROTOCOL_TYPES = ['request', 'answer', 'MsgHeartbeat', 'MsgHeartbeatResp']

export function matchesMessageMode(
  mode: MessageMode | undefined,
  { type, from, to }: LinkEnds & { readonly type: string },
): boolean {
  if (!mode || mode === 'all') return true
  return mode === 'protocol' ? !NON_PROTOCOL_TYPES.includes(type) : mode.includes(from) && mode.includes(to)
}
