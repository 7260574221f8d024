/** Another device is played by a request that names the server by another host, as one through a tunnel does. */
import { once } from 'node:events'
import { request, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { createServer, type Plugin } from 'vite'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import setUpPlugins from '../../setup/vite-plugins.ts'

const OTHER_DEVICE = { host: 'laptop.localhost' }
const PRIVATE_TEXT = 'a private note'

/** @param remote the value of `--remote` */
async function startServer(remote: string | undefined) {
  const slidevOptions = { mode: 'dev', remote, data: { config: { drawings: {} } }, utils: { shiki: {} } }
  const plugins = (await setUpPlugins(slidevOptions as never)) as Plugin[]
  const server = await createServer({
    configFile: false,
    logLevel: 'silent',
    optimizeDeps: { noDiscovery: true },
    server: { host: '127.0.0.1', port: 0, watch: null },
    plugins: [
      {
        name: 'answer-all',
        configureServer: ({ middlewares }) => void middlewares.use((_, response) => response.end(PRIVATE_TEXT)),
      },
      plugins.find(({ name }) => name === 'deck:remote-access'),
    ],
  })
  await server.listen()
  onTestFinished(() => server.close())
  const address = `127.0.0.1:${(server.httpServer!.address() as AddressInfo).port}`

  return {
    async send(path: string, headers = {}, method = 'GET') {
      const sent = request(`http://${address}${path}`, { method, headers, agent: false }).end()
      const [response] = (await once(sent, 'response')) as [IncomingMessage]
      const cookie = response.headers['set-cookie']?.[0].split(';')[0] ?? ''
      return { cookie, status: response.statusCode, isServed: (await text(response)) === PRIVATE_TEXT }
    },
    opensSocket: (protocol: string, headers = {}) =>
      new Promise<boolean>(resolve => {
        const socket = new WebSocket(`ws://${address}`, { protocols: [protocol], headers } as never)
        socket.onopen = () => resolve(true)
        socket.onerror = () => resolve(false)
      }),
    nextComesFrom: (value: string) =>
      server.httpServer!.once('connection', socket => Object.defineProperty(socket, 'remoteAddress', { value })),
  }
}

describe.each([
  ['a password', 'a+b'],
  ['a bare --remote', ''],
  ['no --remote', undefined],
])('with %s', (_, remote) => {
  it('serves this machine, and nothing to another device', async () => {
    vi.stubEnv('DECK_REMOTE_PASSWORD', undefined)
    const { send } = await startServer(remote)
    for (const [method, path] of [
      ['GET', '/'],
      ['GET', '/presenter/1?password='],
      ['GET', '/presenter/1?password=undefined'],
      ['GET', '/pages/01-contexte.md'],
      ['GET', '/__open-in-editor?file=slides.md'],
      ['POST', '/__slidev/slides/1.json'],
    ]) {
      expect(await send(path, OTHER_DEVICE, method), path).toEqual({ status: 403, isServed: false, cookie: '' })
      expect((await send(path, {}, method)).isServed, path).toBe(true)
    }
  })

  it.each(['vite-hmr', 'vite-ping'])('opens a %s socket for this machine only', async protocol => {
    vi.stubEnv('DECK_REMOTE_PASSWORD', undefined)
    const { opensSocket } = await startServer(remote)
    expect(await opensSocket(protocol)).toBe(true)
    expect(await opensSocket(protocol, { forwarded: 'for=phone' })).toBe(false)
  })
})

it.each([
  ['a%2Bb', true],
  ['a+b', true],
  ['a+b/', true],
  ['wrong', false],
])('after the password “%s”, lets the device in: %s', async (password, hasAccess) => {
  const { send, opensSocket } = await startServer('a+b')
  const { cookie, isServed } = await send(`/presenter/1?password=${password}`, OTHER_DEVICE)
  const headers = { forwarded: 'for=phone', cookie: `other=1; ${cookie}` }
  expect(isServed).toBe(hasAccess)
  expect((await send('/__slidev/slides/1.json', headers, 'POST')).isServed).toBe(hasAccess)
  expect(await opensSocket('vite-hmr', headers)).toBe(hasAccess)
})

it.each([
  ['192.0.2.7', false],
  ['::ffff:192.0.2.127', false],
  ['2001:db8::1', false],
  ['::1', true],
  ['::ffff:127.0.0.1', true],
])('serves a request that names localhost, from the address %s: %s', async (address, isServed) => {
  const { send, nextComesFrom } = await startServer('a+b')
  nextComesFrom(address)
  expect((await send('/', { host: 'localhost' })).isServed).toBe(isServed)
})
