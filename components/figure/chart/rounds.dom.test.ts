/** Tests the table of how many attempts an Elasticsearch election takes, which a Web Worker computes. */
import { mount } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { winProbabilityByFormula } from '../../../sim/study/election-attempts.ts'
import { FakeWorker, stubWorker } from '../../../tests/support/fake-worker.ts'
import Rounds from './Rounds.vue'
import { shareText } from './number-formats.ts'
import { simulateWinRates } from '../../../tests/support/sim/study/win-rates.ts'

beforeEach(() => stubWorker(() => import('../study/study-worker.ts')))
afterEach(() => vi.unstubAllGlobals())

it('starts on mount, can be cancelled and restarted, and shows simulated and formula results', async () => {
  const page = mount(Rounds)
  const cells = (source: string) => page.findAll(`tr.${source}`).map(row => row.findAll('td').map(cell => cell.text()))
  const expected = (sharesAt: (delay: number) => readonly number[]) =>
    [5, 10, 20, 50].map(delay => sharesAt(delay).map(shareText))
  expect(cells('formula')).toEqual(expected(delay => [1, 2, 3].map(n => winProbabilityByFormula(delay, n))))
  expect(
    cells('engine')
      .flat()
      .every(text => text === '…'),
  ).toBe(true)

  const first = FakeWorker.newest
  await page.get('.study button').trigger('click')
  expect(first.isTerminated).toBe(true)
  expect(page.get('[role=status]').text()).toMatch(/^Arrêté en route/)
  await page.get('.study button').trigger('click')

  await FakeWorker.newest.deliverAll()
  expect(cells('engine').flat()).not.toContain('…')
  expect(cells('engine')[1]).toEqual(simulateWinRates(10, 1_000, 3).map(shareText))
  expect(page.find('.study button').exists()).toBe(false)
  expect(page.text()).toContain('graines 1 à 1\u202F000')
  page.unmount()
})
