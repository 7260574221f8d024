/** Runs the real thread on a small application, whose slides misbehave. */
import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { takeSnapshots } from './snapshots.ts'

const APPLICATION = `
  const app = document.getElementById('app')
  app.innerHTML = '<p class="replay-player"></p>' +
    ['page-root', 'slide-container', 'slide-content', 'slideshow'].map(id => '<div id="' + id + '">').join('')
  async function replace(path) {
    const { default: text } = await import('.' + path + 'é.js')
    document.getElementById('slideshow').innerHTML =
      '<div class="slidev-page-' + path.slice(1) + '"><p class="slidev-layout">' + text
  }
  app.__vue_app__ = { config: { globalProperties: { $router: { replace } } } }`
const GOOD = 'export default "Bonjour"'

async function snapshotsOf(...slides: string[]) {
  const scripts = { 'index.js': APPLICATION, ...Object.fromEntries(slides.map((code, i) => [`${i + 1}é.js`, code])) }
  const pages = slides.map((_, i) => String(i + 1))
  const failed: string[] = []
  const snapshots = await takeSnapshots({ base: '/', entry: 'index.js', scripts, pages }, page => failed.push(page))
  for (const [{ html }] of Object.values(snapshots).map(each => each!)) expect(html).toContain('Bonjour')
  return { taken: Object.keys(snapshots), failed }
}

it('loses only the snapshots of the slides that go wrong', async () => {
  const faulty = ['throw 1', 'console.error("caught by Vue")', 'export default location.href', 'import "./unknown.js"']
  expect(await snapshotsOf(GOOD, ...faulty, GOOD)).toEqual({ taken: ['1', '6'], failed: ['2', '3', '4', '5'] })
})

it('lets no slide reach a server', async () => {
  const onConnection = vi.fn(socket => socket.destroy())
  const server = createServer(onConnection).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const { failed } = await snapshotsOf(
    `await new Promise(done => new WebSocket('ws://${host}').onerror = done); ${GOOD}`,
    `await new Promise(done => new window.WebSocket('wss://${host}').addEventListener('error', done)); ${GOOD}`,
    `const request = new XMLHttpRequest(); request.open('GET', 'https://${host}', false); request.send(); ${GOOD}`,
  )
  expect(onConnection).not.toHaveBeenCalled()
  expect(failed).toEqual(['1', '2', '3'])
})

it.each([
  [1, { taken: ['2'], failed: ['1'] }],
  [2, { taken: [], failed: ['1', '2', '3'] }],
])('ends a thread that stops progressing, and gives up the second time: %i', async (count, expected) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const channel = new BroadcastChannel('looping')
  channel.onmessage = () => vi.advanceTimersByTime(30_000)
  onTestFinished(() => {
    channel.close()
    vi.useRealTimers()
  })
  const looping = `new BroadcastChannel('looping').postMessage(''); for (;;);`
  expect(await snapshotsOf(...Array<string>(count).fill(looping), GOOD)).toEqual(expected)
})
