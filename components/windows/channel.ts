/**
 * Messaging between the deck's windows. A build uses BroadcastChannel, or `opener-link.ts` for a file in WebKit. The
 * dev server relays messages instead (`scripts/build/relay.ts`), so other devices get them too. All three deliver in
 * order to every window except the sender.
 */
import type { ViteHotContext } from 'vite/types/hot.js'
import { RELAY_EVENT } from '../../core/relay-event.ts'
import { notify } from '../../composables/notices.ts'
import { linkWindows, type RelayedMessage } from './opener-link.ts'

export interface Channel {
  /** `data` must survive a structured clone. */
  readonly postMessage: (data: unknown) => void
  readonly addEventListener: (type: 'message', listener: (event: MessageEvent) => void) => void
  readonly close: () => void
}

export const WINDOWS_DO_NOT_FOLLOW =
  'Dans ce navigateur, les fenêtres ne se suivent pas : changez de navigateur, ou conduisez dans celle du public.'

let openLinkedChannel: ((name: string) => Channel) | undefined

/** Opens a channel. `name` must be unique to the deck within its origin. */
export function openChannel(name: string): Channel {
  if (import.meta.hot) return openRelayChannel(import.meta.hot, name)
  if (globalThis.location?.protocol === 'file:' && navigator.vendor.startsWith('Apple'))
    return (openLinkedChannel ??= linkWindows())(name)
  // Detects the no-op BroadcastChannel stub installed by `index.html`.
  if (!('onmessage' in BroadcastChannel.prototype)) notify(WINDOWS_DO_NOT_FOLLOW)
  return new BroadcastChannel(name)
}

export function openRelayChannel(hot: Pick<ViteHotContext, 'on' | 'off' | 'send'>, name: string): Channel {
  const listeners = new Set<(event: MessageEvent) => void>()
  const receive = (message: RelayedMessage) => {
    if (message.name === name) for (const listener of listeners) listener({ data: message.data } as MessageEvent)
  }
  hot.on(RELAY_EVENT, receive)
  return {
    postMessage: data => hot.send(RELAY_EVENT, { name, data } satisfies RelayedMessage),
    addEventListener: (_type, listener) => void listeners.add(listener),
    close: () => hot.off(RELAY_EVENT, receive),
  }
}
