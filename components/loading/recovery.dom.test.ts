import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type * as Recovery from './recovery.ts'

const ENTRY = '/assets/index-1.js'
const FAILURE = new TypeError('Failed to fetch dynamically imported module')
let loadProblem: typeof Recovery.loadProblem
let answer: () => Promise<Response>
const online = async () => new Response(`<script src="${ENTRY}">`)

beforeEach(async () => {
  // A page that has given up a load stays stuck until it is reloaded.
  vi.resetModules()
  const recovery = await import('./recovery.ts')
  loadProblem = recovery.loadProblem
  vi.useFakeTimers()
  vi.spyOn(document, 'querySelector').mockReturnValue({ getAttribute: () => ENTRY } as never)
  vi.stubGlobal('fetch', () => answer())
  vi.stubGlobal('loadRecovery', undefined)
  recovery.installLoadRecovery()
})
afterEach(() => void vi.useRealTimers())

it.each([
  ['without a network', () => Promise.reject(new TypeError('offline'))],
  ['behind a Wi-Fi portal', async () => new Response('<h1>Sign in</h1>')],
])('a load waits %s, and ends when the site answers', async (_, outage) => {
  answer = outage
  const load = vi.fn().mockRejectedValueOnce(FAILURE).mockResolvedValue('module')
  const result = loadRecovery!.retry(load)
  await vi.advanceTimersByTimeAsync(10_000)
  expect([loadProblem.value, load.mock.calls.length]).toEqual(['waiting', 1])
  answer = online
  await vi.advanceTimersByTimeAsync(10_000)
  expect([await result, loadProblem.value]).toEqual(['module', null])
})

it('an image is asked for again when the site answers', async () => {
  answer = () => Promise.reject(new TypeError('offline'))
  const image = document.body.appendChild(Object.assign(new Image(), { src: '/logo.png' }))
  const setSource = vi.spyOn(image, 'setAttribute')
  image.dispatchEvent(new Event('error'))
  image.remove()
  answer = online
  await vi.advanceTimersByTimeAsync(10_000)
  expect(setSource).toHaveBeenCalledWith('src', image.src)
})

it('the error of a script that throws is passed on', async () => {
  await expect(loadRecovery!.retry(() => Promise.reject(new TypeError('x is undefined')))).rejects.toThrow('undefined')
})

it('a load that keeps failing on a working site is given up', async () => {
  answer = online
  const load = vi.fn().mockRejectedValue(FAILURE)
  void loadRecovery!.retry(load)
  await vi.advanceTimersByTimeAsync(600_000)
  expect([loadProblem.value, load.mock.calls.length]).toEqual(['stuck', 2])
})
