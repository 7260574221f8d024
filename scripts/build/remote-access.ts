/**
 * Enforces `--remote=PASSWORD` on the development server. Another device can read the deck and follow the talk, but
 * changes nothing until it has given the password. Slidev only compares it in the browser, to which it sends it.
 */
import { createHash } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { Plugin, ViteDevServer } from 'vite'
import { ACCESS_PATH, RELAY_EVENT } from '../../core/relay-event.ts'
import { SPEAKER_HOSTS } from '../../core/site-pages.ts'

const LOOPBACK_ADDRESS = /^(?:::1$|(?:::ffff:)?127\.)/
/** These act on the speaker's machine even for a GET. */
const COMMAND_URL = /\/__(?:open-in-editor|mcp|inspect)/i

/** The same after a restart, so that the phone needs no new sign-in. */
const cookieOf = (password: string) => `deck-remote=${createHash('sha256').update(password).digest('hex')}`

/** @param password undefined or empty to let every device in */
export function remoteAccess(password: string | undefined): Plugin {
  const hasAccess = (request: IncomingMessage) =>
    !password || isFromThisMachine(request) || (request.headers.cookie ?? '').split(/;\s*/).includes(cookieOf(password))

  return {
    name: 'deck:remote-access',
    apply: 'serve',
    configureServer: {
      order: 'pre',
      handler({ middlewares, ws }) {
        middlewares.use((request, response, next) => {
          const { url = '', method = '' } = request
          if (password && givesPassword(url, password))
            response.setHeader('set-cookie', `${cookieOf(password)}; Path=/; HttpOnly; SameSite=Lax`)
          if (url === ACCESS_PATH)
            return void response.setHeader('cache-control', 'no-store').end(String(hasAccess(request)))
          const isReading = ['GET', 'HEAD'].includes(method) && !COMMAND_URL.test(url)
          if (isReading || hasAccess(request)) return next()
          response.writeHead(403, { 'content-type': 'text/plain; charset=utf-8' })
          response.end('cet appareil n’a pas donné le mot de passe.')
        })
        ws.on('connection', (socket, request) => {
          if (hasAccess(request)) return
          // By then, Vite and every plugin have added their listeners. One of Slidev's writes files.
          queueMicrotask(() => socket.removeAllListeners('message').on('message', text => relayHello(ws, String(text))))
        })
      },
    },
  }
}

/** A tunnel or a proxy connects from this machine too, on behalf of another device. */
function isFromThisMachine({ socket, headers }: IncomingMessage): boolean {
  const isForwarded = 'x-forwarded-for' in headers || 'forwarded' in headers
  const host = (headers.host ?? '').replace(/:\d+$/, '')
  return LOOPBACK_ADDRESS.test(socket.remoteAddress ?? '') && SPEAKER_HOSTS.includes(host) && !isForwarded
}

/** People type a “+” or a “&” as it is, and the address that Slidev prints has a slash after the password. */
function givesPassword(url: string, password: string): boolean {
  const query = url.slice(url.indexOf('?') + 1)
  const readings = [new URLSearchParams(query).get('password'), /^password=(.*)/.exec(query)?.[1]]
  return readings.some(given => given === password || given === `${password}/`)
}

/** A device may ask where the talk is. Its message is rebuilt, so that it can say nothing else. */
function relayHello(ws: ViteDevServer['ws'], text: string): void {
  try {
    const { event, data: relayed } = JSON.parse(text) as {
      event: string
      data: { name: string; data: { kind: string } }
    }
    if (event === RELAY_EVENT && relayed.data.kind === 'hello')
      ws.send(RELAY_EVENT, { name: relayed.name, data: { kind: 'hello', from: 'audience', claim: null } })
  } catch {
    // Not a message of the deck.
  }
}
