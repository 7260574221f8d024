/**
 * Serves a built deck on localhost. Paths without an extension get `index.html`, as the history router requires. This
 * file ships in the npm package, so it must not import Slidev.
 */
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { resolve } from 'node:path'
import { finished, type Readable } from 'node:stream'
import sirv from 'sirv'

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
  // `dev` looks files up on each request, so a rebuild needs no restart.
  const serveFiles = sirv(dir, {
    single: true,
    etag: true,
    gzip: true,
    dev: true,
    setHeaders: ({ req: { headers } }, _, { size }) => void (headers.range &&= normalizeRange(headers.range, size)),
  })
  function answer(request: IncomingMessage, response: ServerResponse): void {
    const url = request.url ?? '/'
    const notFound = (): void => fail(response, 404, 'Not found')
    if (!LOCAL_HOST.test(request.headers.host ?? '')) {
      fail(response, 403, 'This server answers only to localhost.')
    } else if (url === base.slice(0, -1)) {
      response.writeHead(302, { location: base }).end()
    } else if (url.startsWith(base)) {
      request.url = `/${url.slice(base.length)}`
      if (HASHED_ASSET.test(url)) response.setHeader('Cache-Control', 'max-age=86400, immutable')
      serveFiles(request, response, notFound)
    } else {
      notFound()
    }
  }
  const server = createServer((request, response) => {
    const onError = (error: Error): void => {
      console.error(`A request failed: ${error.message}`)
      fail(response, 500, 'The file cannot be read.')
    }
    // sirv neither handles the errors of the file that it sends, nor closes it when the client hangs up.
    response.once('pipe', (file: Readable) => {
      file.on('error', onError)
      finished(response, () => file.destroy())
    })
    try {
      answer(request, response)
    } catch (error) {
      onError(error as Error)
    }
  })
  const boundPort = await listen(server, port)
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

function fail(response: ServerResponse, status: number, message: string): void {
  if (response.headersSent) return void response.destroy()
  response.removeHeader('Cache-Control')
  response.writeHead(status, { 'Content-Type': 'text/plain' }).end(message)
}

/**
 * Rewrites a `Range` header with both bounds inside the file, since sirv misreads the other forms or throws. A range
 * that selects nothing starts after the end, which sirv answers with 416.
 *
 * @returns undefined for a header to ignore: malformed, or with several ranges
 */
function normalizeRange(header: string, size: number): string | undefined {
  const [, first, last] = /^bytes=(\d*)-(\d*)$/i.exec(header) ?? []
  if (!first && !last) return undefined
  // `bytes=-5` asks for the last five bytes.
  const start = first ? Number(first) : Math.max(0, size - Number(last))
  const end = first && last ? Math.min(Number(last), size - 1) : size - 1
  return start <= end ? `bytes=${start}-${end}` : `bytes=${size}-`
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

/** Windows answers EACCES for the ports that Hyper-V, WSL or Docker reserve, in ranges of a hundred or more. */
const UNAVAILABLE_PORT = ['EADDRINUSE', 'EACCES']

/** Tries `firstPort` and the next ones, then lets the system choose. */
async function listen(server: Server, firstPort: number, attemptsLeft = MAX_PORT_ATTEMPTS): Promise<number> {
  const port = attemptsLeft > 0 && firstPort <= MAX_PORT ? firstPort : 0
  if (port !== 0 && (await isUsedOnLoopback(port))) return listen(server, port + 1, attemptsLeft - 1)
  try {
    await once(server.listen(port, 'localhost'), 'listening')
    return (server.address() as AddressInfo).port
  } catch (error) {
    if (port === 0 || !UNAVAILABLE_PORT.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    return listen(server, port + 1, attemptsLeft - 1)
  }
}

/** Node listens on one address of `localhost`, and a browser may reach another server on the other. */
async function isUsedOnLoopback(port: number): Promise<boolean> {
  for (const address of ['127.0.0.1', '::1']) {
    const probe = createServer()
    try {
      await once(probe.listen(port, address), 'listening')
      await once(probe.close(), 'close')
    } catch (error) {
      // A machine without IPv6 gives another error.
      if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return true
    }
  }
  return false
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
