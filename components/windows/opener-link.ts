/**
 * Links the presenter's window to the one that it opens, with `postMessage`. WebKit gives each window of a file its own
 * origin, which a broadcast does not leave. Storage events would not do: they stop after a reload.
 */
import { notify, setNotice } from '../../composables/notices.ts'

const USE_THE_BUTTON = 'Dans ce navigateur, seule la fenêtre ouverte par le bouton « Fenêtre du public » suit celle-ci.'

/** A presenter's window that is reloaded loses the audience's, which therefore keeps signalling itself. */
const SIGNAL_MS = 250
/** How long the first messages wait for that signal. */
const WAIT_MS = 5000

export interface RelayedMessage {
  readonly name: string
  readonly data: unknown
}

/** Call once per window. Returns a function that opens a channel. */
export function linkWindows() {
  const opener = window.opener as Window | null
  let peer = opener
  let waiting: RelayedMessage[] | null = []
  // The origin of a file cannot be named.
  const send = (envelope: RelayedMessage | null) => peer?.postMessage(envelope, '*')

  if (opener) setInterval(send, SIGNAL_MS, null)
  else notify(USE_THE_BUTTON)
  setTimeout(() => (waiting = null), WAIT_MS)
  window.addEventListener('message', ({ source }) => {
    if (source === peer || (source as Window | null)?.opener !== window) return
    peer = source as Window
    waiting?.splice(0).forEach(send)
    setNotice(USE_THE_BUTTON, { isShown: false })
  })

  return (name: string) => {
    const listening = new AbortController()
    return {
      postMessage: (data: unknown) => (peer ? send({ name, data }) : void waiting?.push({ name, data })),
      addEventListener(_type: 'message', listener: (event: MessageEvent) => void) {
        const receive = ({ source, data: envelope }: MessageEvent<RelayedMessage | null>) => {
          if (source === peer && envelope?.name === name) listener({ data: envelope.data } as MessageEvent)
        }
        window.addEventListener('message', receive, { signal: listening.signal })
      },
      close: () => listening.abort(),
    }
  }
}
