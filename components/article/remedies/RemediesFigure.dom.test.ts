/** Cuts the link in the figure of the remedies, with the real simulation in a worker that the test drives. */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { composeFile } from '../../../sim/architecture/compose.ts'
import { FakeWorker, stubWorker } from '../../../tests/support/fake-worker.ts'
import { mockMediaQueries } from '../../../tests/support/media-queries.ts'
import { architectureFiles } from '../../../tests/support/scenarios.ts'
import { mockScrolling } from '../../../tests/support/scrolling.ts'
import { loadRenderer } from '../../player/worlds.ts'
import RemediesFigure from './RemediesFigure.vue'
import { waitFor } from '../../../tests/support/wait-for.ts'
import RemediesScene from './RemediesScene.vue'

let scrollTo: ReturnType<typeof mockScrolling>
let prefersReducedMotion: boolean
let figure: VueWrapper

beforeEach(async () => {
  scrollTo = mockScrolling()
  prefersReducedMotion = false
  mockMediaQueries(query => prefersReducedMotion && query.includes('reduce'))
  await Promise.all([stubWorker(() => import('../comparison/failure-worker.ts')), loadRenderer('platform')])
})
afterEach(() => figure.unmount())

async function settle(): Promise<void> {
  await flushPromises()
  // The outcome's worker comes last, and the frame's waits for it.
  for (const worker of FakeWorker.all.toReversed()) await worker.deliverAll()
}

async function mountInView(): Promise<void> {
  figure = mount(RemediesFigure)
  await scrollTo('in-view')
  await waitFor(() => settle().then(() => figure.get('svg.scene')))
  await settle()
}

const cutLink = () => figure.get('[aria-label="Panne"] button').trigger('click').then(settle)

async function moves(): Promise<boolean> {
  const before = figure.get('svg.scene').html()
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 700)
  await new Promise(requestAnimationFrame)
  await flushPromises()
  return figure.get('svg.scene').html() !== before
}

const isBad = () => figure.get('.result').classes('bad')

it('moves its requests only while it is in view', async () => {
  await mountInView()
  expect(await moves()).toBe(true)
  await scrollTo('near')
  expect(await moves()).toBe(false)
})

it('says that a failure is still playing', async () => {
  await mountInView()
  const isInProgress = () => !figure.get('.in-progress').classes('invisible')
  expect(isInProgress()).toBe(false)
  await cutLink()
  await settle()
  expect(isInProgress()).toBe(true)
})

it('fails on a cut link until requests stay in their zone, without motion if the reader wants none', async () => {
  prefersReducedMotion = true
  await mountInView()
  expect([isBad(), await moves()]).toEqual([false, false])
  await cutLink()
  expect(isBad()).toBe(true)
  await figure.get('input').setValue(true)
  await settle()
  expect([figure.find('.link.cut').exists(), isBad()]).toEqual([true, false])
})

it('leaves the database as it is when only the requests stay in their zone', async () => {
  await mountInView()
  const simulatedDatabase = () => {
    const file = composeFile(figure.getComponent(RemediesScene).props('architecture'), architectureFiles)
    return (file as { description: { database: object } }).description.database
  }
  const before = simulatedDatabase()
  await figure.get('input').setValue(true)
  expect(simulatedDatabase()).toEqual(before)
})
