/**
 * Closes the development server to every other device that has not given the password: it serves the whole project
 * folder, private notes included. Slidev only compares the password in the browser, to which it sends it.
 */
import { createHash } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { Plugin } from 'vite'
import { SPEAKER_HOSTS } from '../../core/site-pages.ts'

const LOOPBACK_ADDRESS = /^(?:::1$|(?:::ffff:)?127\.)/

const PASSWORD_FORM = `<!doctype html>
<html lang="fr"><meta name="viewport" content="width=device-width"><title>Mot de passe</title>
<link rel="icon" href="data:,">
<p>Scannez le QR code de <code>npm run dev -- --remote</code>, ou tapez son mot de passe.</p>
<form><label>Mot de passe <input name="password" type="password" autofocus></label> <button>Entrer</button></form>`

/** The same after a restart, so that the phone needs no new sign-in. */
const cookieOf = (password: string) => `deck-remote=${createHash('sha256').update(password).digest('hex')}`

/** @param password undefined to let no other device in */
export function remoteAccess(password: string | undefined): Plugin {
  const hasCookie = ({ headers: { cookie = '' } }: IncomingMessage) =>
    password !== undefined && cookie.split(/;\s*/).includes(cookieOf(password))
  const hasAccess = (request: IncomingMessage) => isFromThisMachine(request) || hasCookie(request)

  return {
    name: 'deck:remote-access',
    apply: 'serve',
    enforce: 'pre',
    configureServer: {
      order: 'pre',
      handler({ middlewares, httpServer }) {
        middlewares.use((request, response, next) => {
          if (password && givesPassword(request.url ?? '', password))
            response.setHeader('set-cookie', `${cookieOf(password)}; Path=/; HttpOnly; SameSite=Lax`)
          else if (!hasAccess(request))
            return void response.writeHead(403, { 'content-type': 'text/html; charset=utf-8' }).end(PASSWORD_FORM)
          next()
        })
        // WebSockets pass through no middleware. This runs before Vite's listener, which would accept them.
        httpServer?.prependListener('upgrade', (request, socket) => {
          if (!hasAccess(request)) socket.destroy()
        })
      },
    },
  }
}

/**
 * Any device can send the name `localhost`, so the address counts too. A tunnel or a proxy connects from this machine,
 * on behalf of another device.
 */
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
