import { once } from 'node:events'
import { mkdirSync, mkdtempSync, ReadStream, rmSync, writeFileSync } from 'node:fs'
import { get as httpGet, type IncomingMessage } from 'node:http'
import { syncBuiltinESMExports } from 'node:module'
import { Server, type AddressInfo } from 'node:net'
import os, { networkInterfaces, tmpdir, type NetworkInterfaceInfo } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { serveDist, type ServedDeck, type ServeOptions } from './server.ts'

const dir = mkdtempSync(join(tmpdir(), 'dist-'))
mkdirSync(join(dir, 'assets'))
writeFileSync(join(dir, 'index.html'), 'the page')
writeFileSync(join(dir, 'assets', 'a.js'), 'the script')

const loopbackAddresses = Object.values(networkInterfaces())
  .flatMap((addresses = []) => addresses.map(({ address }) => address))
  .filter(address => address === '127.0.0.1' || address === '::1')

const served: ServedDeck[] = []

async function serve(options: ServeOptions): Promise<ServedDeck> {
  const deck = await serveDist(dir, options)
  served.push(deck)
  return deck
}

async function get(url: string): Promise<[number, string]> {
  const response = await fetch(url)
  return [response.status, await response.text()]
}

/** Unlike `fetch`, sends the path and the headers as they are given. */
async function send({ port }: ServedDeck, path: string, headers = {}): Promise<IncomingMessage> {
  const [response] = await once(httpGet({ host: 'localhost', port, path, headers, agent: false }), 'response')
  return response as IncomingMessage
}

/** Calls `listener` with each file that the server is about to send, before the file is opened. */
function onFileSent(listener: (file: ReadStream) => void): void {
  const { pipe } = ReadStream.prototype
  vi.spyOn(ReadStream.prototype, 'pipe').mockImplementation(function (this: ReadStream, ...args) {
    listener(this)
    return pipe.apply(this, args)
  })
}

afterEach(async () => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
  await Promise.all(served.splice(0).map(({ close }) => close()))
})
afterAll(() => rmSync(dir, { recursive: true }))

describe('serveDist', () => {
  it('serves files, and index.html for every route', async () => {
    const { url } = await serve({ port: 0 })
    for (const path of ['', '1', '12?clicks=3', 'presenter/1', 'overview'])
      expect(await get(url + path)).toEqual([200, 'the page'])
    expect(await get(`${url}assets/a.js`)).toEqual([200, 'the script'])
  })

  it('serves the page that the build wrote for a route, without a redirection', async () => {
    mkdirSync(join(dir, 'étape.2'))
    writeFileSync(join(dir, 'étape.2', 'index.html'), 'its own page')
    const deck = await serve({ port: 0 })
    for (const path of ['/étape.2', '/étape.2/', '/étape.2?clicks=1'])
      expect(await text(await send(deck, encodeURI(path))), path).toBe('its own page')
  })

  it('lets the browser keep a file only if its name has a hash', async () => {
    writeFileSync(join(dir, 'assets', 'a-12345678.js'), '')
    const deck = await serve({ port: 0 })
    const caching = async (path: string) => (await send(deck, path)).resume().headers['cache-control']
    expect(await caching('/assets/a-12345678.js')).toContain('immutable')
    expect(await caching('/assets/b-12345678.js')).toBe('no-store')
    expect(await caching('/1')).toContain('max-age=0')
  })

  it('returns 404 for a missing file', async () => {
    const { url } = await serve({ port: 0 })
    expect((await get(`${url}assets/b.js`))[0]).toBe(404)
  })

  it('serves under the path for which the deck was built', async () => {
    const { url, port } = await serve({ port: 0, base: '/talk/' })
    expect(url).toBe(`http://localhost:${port}/talk/`)
    expect(await get(`${url}presenter/1`)).toEqual([200, 'the page'])
    expect(await get(`http://localhost:${port}/talk`)).toEqual([200, 'the page'])
    expect((await get(`http://localhost:${port}/1`))[0]).toBe(404)
  })

  it('detects the base path from index.html', async () => {
    writeFileSync(join(dir, 'index.html'), '<script type="module" crossorigin src="/talk/assets/a.js"></script>')
    const { url, port } = await serve({ port: 0 })
    expect(url).toBe(`http://localhost:${port}/talk/`)
    expect(await get(`${url}assets/a.js`)).toEqual([200, 'the script'])
    writeFileSync(join(dir, 'index.html'), 'the page')
  })

  it('uses the next port when the requested one is busy', async () => {
    const first = await serve({ port: 0 })
    const second = await serve({ port: first.port })
    expect(second.port).toBeGreaterThan(first.port)
    expect(await get(second.url)).toEqual([200, 'the page'])
  })

  it.each(loopbackAddresses)('avoids a port that another server uses only on %s', async address => {
    const other = new Server()
    onTestFinished(() => void other.close())
    await once(other.listen(0, address), 'listening')
    const { port } = other.address() as AddressInfo
    expect((await serve({ port })).port).not.toBe(port)
  })

  it('keeps the requested port on a machine without IPv6', async () => {
    const { port, close } = await serve({ port: 0 })
    await close()
    vi.spyOn(os, 'networkInterfaces').mockReturnValue({ lo: [{ address: '127.0.0.1' } as NetworkInterfaceInfo] })
    syncBuiltinESMExports()
    const { listen } = Server.prototype
    vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...args) {
      if (!JSON.stringify(args).includes('::1')) return listen.apply(this, args)
      queueMicrotask(() => this.emit('error', Object.assign(new Error('no such address'), { code: 'EADDRNOTAVAIL' })))
      return this
    })
    expect((await serve({ port })).port).toBe(port)
  })

  it('lets the system choose when a whole range of ports is reserved, as on Windows', async () => {
    const { listen } = Server.prototype
    vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...args) {
      if (args[0] === 0) return listen.apply(this, args)
      queueMicrotask(() => this.emit('error', Object.assign(new Error('permission denied'), { code: 'EACCES' })))
      return this
    })
    expect(await get((await serve({ port: 3030 })).url)).toEqual([200, 'the page'])
  })

  it.each([
    ['bytes=4-6', 206, 'scr'],
    ['bytes=4-', 206, 'script'],
    ['bytes=-3', 206, 'ipt'],
    ['bytes=10-', 416, 'The file cannot be read.'],
    ['lines=a-b', 200, 'the script'],
  ])('answers “Range: %s” with %i', async (range, status, body) => {
    const response = await send(await serve({ port: 0 }), '/assets/a.js', { range })
    expect([response.statusCode, await text(response)]).toEqual([status, body])
  })

  it('answers a malformed path or a folder like any unknown address', async () => {
    const deck = await serve({ port: 0 })
    for (const path of ['/%', '/%E0%A4%A', '/%00', '/assets', '/assets/', '//', `/${'a'.repeat(5000)}`])
      expect(await text(await send(deck, path)), path).toBe('the page')
    for (const path of ['*', '/assets/a.js/b.js', '/%00/a.js'])
      expect((await send(deck, path)).statusCode, path).toBe(404)
  })

  it('fails the request for a file that vanishes, and answers the next', async () => {
    const { url } = await serve({ port: 0 })
    const path = join(dir, 'gone.js')
    writeFileSync(path, 'soon gone')
    onFileSent(() => rmSync(path, { force: true }))
    expect(await get(`${url}gone.js`)).toEqual([404, 'The file cannot be read.'])
    expect(await get(url)).toEqual([200, 'the page'])
  })

  it('closes the file when the client hangs up', async () => {
    const deck = await serve({ port: 0 })
    writeFileSync(join(dir, 'film.mp4'), Buffer.alloc(32e6))
    const files: ReadStream[] = []
    onFileSent(file => files.push(file))
    ;(await send(deck, '/film.mp4')).destroy()
    await expect.poll(() => files[0].closed).toBe(true)
    expect(files[0].readableEnded).toBe(false)
  })

  it.each([
    ...['localhost', 'LOCALHOST:3030', 'talk.localhost:80', '127.0.0.1:3030', '[::1]:3030'].map(
      host => [host, 200] as const,
    ),
    ...['example.org', 'localhost.example.org', '127.0.0.1.example.org:3030', 'notlocalhost'].map(
      host => [host, 403] as const,
    ),
  ])('answers the host name %s with %i', async (host, status) => {
    expect((await send(await serve({ port: 0 }), '/', { host })).statusCode).toBe(status)
  })

  it('says what to do when nothing is built', async () => {
    await expect(serveDist(join(dir, 'nowhere'))).rejects.toThrow('run “npm run build” first')
  })
})
