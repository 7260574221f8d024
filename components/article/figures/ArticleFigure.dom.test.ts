/** Scrolls to the article's figures: a drawing that has steps, and a run. */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { h } from 'vue'
import type { FrameBlock, Section } from 'virtual:deck-reading'
import { frameWith, sectionWith } from '../../../tests/support/deck-reading.ts'
import { mockMediaQueries } from '../../../tests/support/media-queries.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'
import { mockScrolling } from '../../../tests/support/scrolling.ts'
import { slides } from '../../../tests/support/slidev-client.ts'
import { BREAKPOINTS } from '../../../core/breakpoints.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { wantsFlows } from '../../player/flows-option.ts'
import { runOf } from '../../player/playback/runs.ts'
import { loadRenderer } from '../../player/worlds.ts'
import ArticleFold from '../ArticleFold.vue'
import ArticleFigure from './ArticleFigure.vue'
import { waitFor } from '../../../tests/support/wait-for.ts'
import './InlineRun.vue'

// It draws a slide with Slidev's own components.
vi.mock('./Still.vue', () => ({ __esModule: true, default: { render: () => null } }))

const STEP_MS = 3_500

let scrollTo: ReturnType<typeof mockScrolling>
let prefersReducedMotion: boolean
let figures: VueWrapper[]

beforeEach(() => {
  vi.useFakeTimers()
  scrollTo = mockScrolling()
  prefersReducedMotion = false
  mockMediaQueries(query => prefersReducedMotion && query.includes('reduce'))
  figures = []
})
afterEach(() => {
  for (const figure of figures) figure.unmount()
  wantsFlows.value = true
  sessionStorage.clear()
  localStorage.clear()
})

function mountFigure(frame: Partial<FrameBlock>, section: Partial<Section> = {}): VueWrapper {
  const props = { frame: frameWith(frame), section: sectionWith(section), storageKey: 'figure' }
  figures.push(mount(ArticleFigure, { props }))
  return figures.at(-1)!
}

/** Moves the page every 50 ms, without a rest. */
async function keepScrolling(durationMs: number, stepPx = 30): Promise<void> {
  for (let elapsed = 0; elapsed < durationMs; elapsed += 50) {
    vi.stubGlobal('scrollY', scrollY + stepPx)
    dispatchEvent(new Event('scroll'))
    await vi.advanceTimersByTimeAsync(50)
  }
}

it('draws a folded figure only once its fold is open', async () => {
  const figure = () => h(ArticleFigure, { frame: frameWith({}), section: sectionWith({}), storageKey: 'figure' })
  const fold = mount(ArticleFold, { props: { label: 'Annexe' }, slots: { default: figure } })
  figures.push(fold)
  await scrollTo('in-view')
  expect(fold.find('.undrawn').exists()).toBe(true)
  fold.element.open = true
  await fold.trigger('toggle')
  await flushPromises()
  expect(fold.find('.undrawn').exists()).toBe(false)
})

describe('while the page scrolls', () => {
  async function scrollToDrawing(screen: 'touch' | 'mouse', stepPx: number): Promise<VueWrapper> {
    mockMediaQueries(query => screen === 'touch' && query === BREAKPOINTS.touch)
    const figure = mountFigure({})
    await keepScrolling(300, stepPx)
    await scrollTo('in-view')
    await keepScrolling(600, stepPx)
    return figure
  }

  it('draws no figure during a swipe, then draws it once the page stops', async () => {
    const figure = await scrollToDrawing('touch', 30)
    expect(figure.find('.undrawn').exists()).toBe(true)
    await vi.advanceTimersByTimeAsync(300)
    expect(figure.find('.undrawn').exists()).toBe(false)
  })

  it.each([
    ['a finger that follows the reading', 'touch', 2],
    ['a mouse', 'mouse', 30],
  ] as const)('draws it at once for %s', async (_, screen, stepPx) => {
    expect((await scrollToDrawing(screen, stepPx)).find('.undrawn').exists()).toBe(false)
  })
})

describe('a drawing with steps', () => {
  const mountDrawing = () => mountFigure({ click: 2, lastClick: 3 })
  const clickOf = (figure: VueWrapper) => Number(/\d+/.exec(figure.get('.step').text())) - 1
  async function clickAfter(ms: number, figure: VueWrapper): Promise<number> {
    await vi.advanceTimersByTimeAsync(ms)
    return clickOf(figure)
  }

  it('rewinds when near, plays to its key frame once in view, and only once', async () => {
    const figure = mountDrawing()
    expect(clickOf(figure)).toBe(2)
    await scrollTo('near')
    expect(await clickAfter(2 * STEP_MS, figure)).toBe(0)
    await scrollTo('in-view')
    expect(await clickAfter(STEP_MS - 1, figure)).toBe(0)
    expect(await clickAfter(1, figure)).toBe(1)
    expect(await clickAfter(3 * STEP_MS, figure)).toBe(2)
    expect(figure.get('[role="status"]').text()).toBe('')
    await scrollTo('far')
    await scrollTo('in-view')
    expect(await clickAfter(STEP_MS, figure)).toBe(2)
  })

  it('starts only when the page comes to rest, and goes on if it moves again', async () => {
    const figure = mountDrawing()
    await keepScrolling(50)
    await scrollTo('in-view')
    await keepScrolling(2 * STEP_MS)
    expect(clickOf(figure)).toBe(0)
    expect(await clickAfter(STEP_MS + 500, figure)).toBe(1)
    await keepScrolling(STEP_MS)
    expect(clickOf(figure)).toBe(2)
  })

  it('stays on its key frame with reduced motion', async () => {
    prefersReducedMotion = true
    const figure = mountDrawing()
    await scrollTo('in-view')
    expect(await clickAfter(STEP_MS, figure)).toBe(2)
  })

  it.each([
    ['scrolls away', () => scrollTo('near')],
    ['prints', () => dispatchEvent(new Event('beforeprint'))],
  ])('jumps to its key frame when the reader %s', async (_, interrupt) => {
    const figure = mountDrawing()
    await scrollTo('in-view')
    await interrupt()
    expect(await clickAfter(0, figure)).toBe(2)
  })

  it('keeps the step that the reader chooses, and joins the ends', async () => {
    const figure = mountDrawing()
    await scrollTo('in-view')
    await figure.get('[aria-label="Étape suivante"]').trigger('click')
    expect(figure.get('[role="status"]').text()).toBe(figure.get('.step').text())
    expect(await clickAfter(2 * STEP_MS, figure)).toBe(1)
    await scrollTo('far')
    expect(clickOf(figure)).toBe(1)
    await figure.get('[aria-label="Étape précédente"]').trigger('click')
    await figure.get('[aria-label="Étape précédente"]').trigger('click')
    expect(clickOf(figure)).toBe(3)
  })

  it('shows its caption only under the step that it describes', async () => {
    const figure = mountFigure({ click: 1, lastClick: 1, captionHtml: 'La fin.' })
    await scrollTo('in-view')
    expect(figure.get('figcaption').classes()).toContain('of-other-step')
    await clickAfter(STEP_MS, figure)
    expect(figure.get('figcaption').classes()).toEqual([])
  })

  it('waits for another drawing to end', async () => {
    const [first, second] = [mountDrawing(), mountDrawing()]
    await scrollTo('in-view')
    expect([await clickAfter(STEP_MS, first), clickOf(second)]).toEqual([1, 0])
    expect([await clickAfter(2 * STEP_MS, first), clickOf(second)]).toEqual([2, 1])
  })
})

describe('a run', () => {
  async function mountRun(
    start: FrameBlock['start'] = 'plays',
    distance: 'near' | 'in-view' = 'in-view',
    scenario = 'replication',
  ): Promise<VueWrapper> {
    slides.value = [{ no: 1, meta: { slide: { frontmatter: { scenario } } } }]
    const { world } = frozenScenario(scenario)
    await Promise.all([loadWorld(world), loadRenderer(world)])
    const figure = mountFigure({ click: 1, captionHtml: 'La fin.', start }, { runs: 'single' })
    await scrollTo(distance)
    await waitFor(() => figure.get('svg.scene'))
    return figure
  }

  it('plays when in view, and jumps to its key frame when the reader scrolls away', async () => {
    const figure = await mountRun()
    expect(figure.get('.play').attributes('aria-label')).toBe('Pause')
    expect(figure.get('.result').text()).not.toBe('La fin.')
    await scrollTo('near')
    expect(figure.get('.play').attributes('aria-label')).toBe('Jouer')
    expect(figure.get('.result').text()).toBe('La fin.')
  })

  it('keeps its story for later when the reader only scrolls past', async () => {
    const figure = await mountRun('plays', 'near')
    await keepScrolling(50)
    await scrollTo('in-view')
    await keepScrolling(1_000)
    expect(figure.get('.play').attributes('aria-label')).toBe('Jouer')
    await scrollTo('near')
    await scrollTo('in-view')
    await vi.advanceTimersByTimeAsync(500)
    expect(figure.get('.play').attributes('aria-label')).toBe('Pause')
  })

  it('waits for the reader, alive and on its first caption, and again after a reset', async () => {
    const figure = await mountRun('waits')
    const [firstCaption] = cuesOf(frozenScenario('replication'))
    const pictures = new Set<string>()
    for (let i = 0; i < 8; i++) {
      await vi.advanceTimersByTimeAsync(500)
      pictures.add(figure.get('svg.scene').html())
      expect(figure.get('.result').text()).toBe(firstCaption)
    }
    expect(pictures.size).toBeGreaterThan(1)

    await figure.get('[aria-label="Jouer"]').trigger('click')
    await scrollTo('near')
    expect(figure.get('.result').text()).toBe('La fin.')
    await figure.get('[aria-label="Revenir au départ"]').trigger('click')
    await vi.advanceTimersByTimeAsync(100)
    expect(figure.get('.result').text()).toBe(firstCaption)
    // Out of view, it asks for no frame.
    expect(vi.getTimerCount()).toBe(0)
  })

  async function movesDuring(figure: VueWrapper, wait: (ms: number) => Promise<unknown> = vi.advanceTimersByTimeAsync) {
    await wait(350)
    const before = figure.get('svg.scene').html()
    await wait(450)
    return figure.get('svg.scene').html() !== before
  }

  it('stops its flows while the page scrolls, and when the reader switches them off', async () => {
    const figure = await mountRun('waits')
    expect(await movesDuring(figure, keepScrolling)).toBe(false)
    expect(await movesDuring(figure)).toBe(true)
    wantsFlows.value = false
    expect(await movesDuring(figure)).toBe(false)
  })

  it('stops its flows on a pause at a cue, until it plays again', async () => {
    const figure = await mountRun()
    await figure.get('[aria-label="Pause"]').trigger('click')
    expect(await movesDuring(figure)).toBe(false)
    await figure.get('[aria-label="Jouer"]').trigger('click')
    expect(await movesDuring(figure)).toBe(true)
  })

  it('shows the key frame of a still figure at once', async () => {
    expect((await mountRun('still')).get('.result').text()).toBe('La fin.')
  })

  it('does at once the only action that a touch offers, and announces no menu', async () => {
    const figure = await mountRun('waits')
    expect(figure.get('.site-name').attributes('aria-haspopup')).toBeUndefined()
    await figure.get('.site-name').trigger('click')
    await vi.advanceTimersByTimeAsync(100)
    expect(figure.find('[role="menu"]').exists()).toBe(false)
    expect(figure.find('.site.off').exists()).toBe(true)
  })

  it('still answers after other figures have pushed its run out of the cache', async () => {
    const figure = await mountRun('still')
    for (let seed = 1_000; seed < 1_020; seed++) runOf({ ...frozenScenario('replication'), seed }, [])
    await figure.get('.site-name').trigger('click')
    await vi.advanceTimersByTimeAsync(100)
    expect(figure.find('.site.off').exists()).toBe(true)
  })

  it('applies the action that the reader chooses in a menu', async () => {
    prefersReducedMotion = true
    const figure = await mountRun()
    const member = () => figure.get('.member[aria-label^="m2,"]')
    const before = member().attributes('aria-label')
    await member().trigger('click')
    expect(figure.get('[role="menu"]').text()).toContain('m2')
    await figure.get('[role="menuitem"]').trigger('click')
    await flushPromises()
    expect(figure.find('[role="menu"]').exists()).toBe(false)
    expect(member().attributes('aria-label')).not.toBe(before)
  })
})
