/**
 * Serves a built deck on localhost. Paths without an extension get `index.html`, as the history router requires. This
 * file ships in the npm package, so it must not import Slidev.
 */
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import { extname, resolve } from 'node:path'
import { checkPort } from 'get-port-please'
import serveStatic from 'serve-static'

export interface ServeOptions {
  /** First port to try; 0 lets the system choose. */
  port?: number
  /** Base path, starting and ending with `/`. Detected from `index.html` by default. */
  base?: string
}

export interface ServedDeck {
  /** URL of the deck, ending with its base path. */
  url: string
  presenterUrl: string
  port: number
  close: () => Promise<void>
}

/** Marks the `index.html` of a deck built with `--router-mode hash`. */
export const HASH_ROUTER_TAG = '<meta name="deck:router" content="hash">'

const MAX_PORT = 65535
const MAX_PORT_ATTEMPTS = 20

/** The name changes with the content, so a second window or a reload need not ask for these hundreds of files again. */
const HASHED_ASSET = /\/assets\/.+-[\w-]{8}\.(?:js|css|woff2)$/

/** A site that points its own name at this machine could otherwise read the notes from the speaker's browser. */
const LOCAL_HOST = /^(?:(?:[\w-]+\.)*localhost\.?|127(?:\.\d{1,3}){3}|\[::1\])(?::\d+)?$/i

/**
 * Serves a built deck on localhost until `close` is called.
 *
 * @param dir folder of the built deck
 * @throws Error when the folder holds no deck or no port is free
 */
export async function serveDist(
  dir: string,
  { port = 3030, base = baseOf(dir) }: ServeOptions = {},
): Promise<ServedDeck> {
  if (!existsSync(resolve(dir, 'index.html')))
    throw new Error(`There is no built deck in ${dir}: run “npm run build” first.`)
  const serveFile = serveStatic(dir, { extensions: ['html'], redirect: false, setHeaders: cacheHashedAsset })
  function serveFirstFound([file, ...others]: string[], response: ServerResponse): void {
    if (file === undefined) return fail(response, 404, 'Not found')
    serveFile(Object.assign(response.req, { url: file }), response, error =>
      error ? fail(response, error.statusCode, 'The file cannot be read.') : serveFirstFound(others, response),
    )
  }
  const server = createServer(({ url = '/', headers }, response) => {
    if (!LOCAL_HOST.test(headers.host ?? '')) return fail(response, 403, 'This server answers only to localhost.')
    if (url === base.slice(0, -1)) return void response.writeHead(302, { location: base }).end()
    if (!url.startsWith(base)) return fail(response, 404, 'Not found')
    const [path] = url.slice(base.length - 1).split('?')
    serveFirstFound([path, `${path}/index.html`, ...(extname(path) ? [] : ['/index.html'])], response)
  })
  await once(server.listen(await findPort(port), 'localhost'), 'listening')
  const boundPort = (server.address() as AddressInfo).port
  // A connection that cannot be accepted, for lack of file descriptors for example, must not end the process.
  server.on('error', error => console.error(`A connection failed: ${error.message}`))
  const url = `http://localhost:${boundPort}${base}`
  return {
    url,
    presenterUrl: `${url}${usesHashRouter(dir) ? '#/' : ''}presenter/1`,
    port: boundPort,
    close: () =>
      new Promise(done => {
        server.close(() => done())
        server.closeAllConnections()
      }),
  }
}

function cacheHashedAsset(response: ServerResponse): void {
  if (HASHED_ASSET.test(response.req.url ?? '')) response.setHeader('Cache-Control', 'max-age=86400, immutable')
}

function fail(response: ServerResponse, status: number, message: string): void {
  if (response.headersSent) return void response.destroy()
  // The headers of a file may be set already.
  const headers = { 'Content-Type': 'text/plain', 'Content-Length': message.length, 'Cache-Control': 'no-store' }
  response.writeHead(status, headers).end(message)
}

export function baseOf(dir: string): string {
  const page = resolve(dir, 'index.html')
  return (
    (existsSync(page) && /<script type="module"[^>]* src="(\/[^"]*?)assets\//.exec(readFileSync(page, 'utf8'))?.[1]) ||
    '/'
  )
}

/** `scripts/build/site/plugin.ts` writes the marker. */
function usesHashRouter(dir: string): boolean {
  return readFileSync(resolve(dir, 'index.html'), 'utf8').includes(HASH_ROUTER_TAG)
}

/**
 * The first free port from `first`, or else 0 to let the system choose: Windows reserves ranges of a hundred or more.
 * Node listens on one address of `localhost`, and a browser may reach another server on the other.
 */
async function findPort(first: number): Promise<number> {
  const addresses = Object.values(networkInterfaces()).flatMap((list = []) => list.map(({ address }) => address))
  const loopbacks = ['127.0.0.1', '::1'].filter(address => addresses.includes(address))
  for (let port = first; port > 0 && port <= Math.min(first + MAX_PORT_ATTEMPTS, MAX_PORT); port++)
    if (await checkPort(port, loopbacks)) return port
  return 0
}

export function parsePort(text: string): number {
  const port = Number(text)
  if (text.trim() === '' || !Number.isInteger(port) || port < 0 || port > MAX_PORT)
    throw new Error(`--port ${text} is not a port: give a number between 0 and ${MAX_PORT}.`)
  return port
}

export function startupMessage({ url, presenterUrl }: ServedDeck): string {
  return `
  La présentation est prête.

  Public :        ${url}
  Présentateur :  ${presenterUrl}

  Ctrl + C pour arrêter.
`
}
