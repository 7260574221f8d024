/** What `npm run dev -- --remote` gives the speaker: a password, and the phone's address as a QR code. */
import { randomBytes } from 'node:crypto'
import { registerHooks } from 'node:module'
import process from 'node:process'
import { renderUnicodeCompact } from 'uqr'
import type { Plugin } from 'vite'

/** Slidev prints its banner just after the server starts, which would push the QR code off a small terminal. */
const BANNER_DELAY_MS = 1000

/**
 * A bare `--remote` gets a random password. A variable keeps it, since Slidev loads this file again at each restart.
 *
 * @param option the value of `--remote`, or undefined without that option
 */
export function remotePassword(option: string | undefined): string | undefined {
  return option === '' ? (process.env.DECK_REMOTE_PASSWORD ||= randomBytes(6).toString('hex')) : option
}

export function remoteAddress(password: string, { hasHashRouter }: { hasHashRouter: boolean }): Plugin {
  const query = `?password=${encodeURIComponent(password)}`
  const path = hasHashRouter ? `${query}#/presenter/1` : `presenter/1${query}`
  return {
    name: 'deck:remote-address',
    configureServer(server) {
      disablePublicAddressLookUp()
      const print = () => {
        // A machine has one address per network, and only the speaker knows which one the phone is on.
        for (const url of server.resolvedUrls?.network ?? [])
          console.log(`\n${renderUnicodeCompact(url + path, { border: 2 })}\n  Téléphone : ${url}${path}`)
        console.log(`  Mot de passe : ${password}`)
      }
      server.httpServer?.once('listening', () => setTimeout(print, BANNER_DELAY_MS))
    },
  }
}

/** Slidev asks outside services for this machine's public address, at the start and on its `c` key. */
function disablePublicAddressLookUp(): void {
  const stub = { url: 'data:text/javascript,export function publicIpv4() {}', shortCircuit: true }
  registerHooks({ resolve: (name, context, next) => (name === 'public-ip' ? stub : next(name, context)) })
}
