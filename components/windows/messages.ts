/** What the sessions of a talk send each other. */
import { openChannel } from './channel.ts'
import { newId } from './ids.ts'
import type { Claim } from './leadership.ts'
import type { Request } from './requests.ts'
import type { Stamp } from './stamps.ts'
import type { TalkState } from './talk-state.ts'

export type Message =
  | { readonly kind: 'hello' }
  | { readonly kind: 'reply'; readonly to: string; readonly state: TalkState }
  | { readonly kind: 'update'; readonly state: TalkState }
  // Only the sender's claim has changed.
  | { readonly kind: 'claim' }
  | ({ readonly kind: 'request' } & Request)
  // A leader cannot apply a change to a simulation that it does not display.
  | { readonly kind: 'ack'; readonly to: string; readonly stamp: Stamp; readonly isApplied: boolean }

/** `from` is the id of the sending window. */
export type Received = Message & { readonly from: string; readonly claim: Claim }

/** Change it with the messages, so that a tab left open from another version is not heard. */
export const channelNameOf = (deck: string) => `${deck} · session`

/** For a window without slides: calls back if a presenter's window is open, or opens. Returns a function to stop. */
export function watchForPresenter(deck: string, onPresenter: () => void): () => void {
  const channel = openChannel(channelNameOf(deck))
  channel.addEventListener('message', ({ data: message }: MessageEvent<Received>) => {
    if (message.claim !== null) onPresenter()
  })
  channel.postMessage({ kind: 'hello', from: newId(), claim: null } satisfies Received)
  return () => channel.close()
}
