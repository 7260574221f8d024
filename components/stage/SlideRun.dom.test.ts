/**
 * Tests playback of a slide's simulation. A cue is a captioned time in a scenario; each slide click leads to the next
 * one. Frames are compared by hash (digest), and `pass` advances the fake timers.
 */
import { flushPromises } from '@vue/test-utils'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { prepare, runOf } from '../../composables/run/runs.ts'
import { scenarios } from '../../sim/catalogue/index.ts'
import { digestOf } from '../../sim/run/digest.ts'
import { journalOf } from '../../sim/run/journal.ts'
import { cueInstant, frameAt, openRun } from '../../sim/run/run.ts'
import { cuesOf } from '../../sim/run/scenario.ts'
import { someOf } from '../../test-support/amount.ts'
import {
  LONG,
  animate,
  at,
  button,
  digest,
  digestAt,
  digestOfCue,
  goTo,
  ID,
  member,
  menu,
  mountRun,
  pass,
  reduceMotion,
  reference,
  run,
  scenario,
  show,
  useSlide,
  world,
} from '../../test-support/slide-run.ts'
import {
  clicks,
  currentSlideNo,
  isPrintMode,
  page,
  renderContext,
  resetSlide,
} from '../../test-support/slidev-client.ts'
import { clockText } from '../../composables/times.ts'
import { loadRenderer } from './worlds.ts'

useSlide()

describe('the scenario of the slide', () => {
  it('shows a loading message, then the scene', async () => {
    mountRun()
    expect(run.get('[role="status"]').text()).toBe('Chargement de la simulation…')
    expect(run.find('.scene').exists()).toBe(false)
    await flushPromises()
    expect(run.find('.scene').exists()).toBe(true)
    expect(run.text()).not.toContain('Chargement')
    expect(run.findAll('.member').map(m => m.get('.name').text())).toEqual(['m1', 'm2', 'm3'])
  })

  it.each([
    [{ scenario: 'replicaton' }, 'Scénario inconnu'],
    [{}, 'sans «'],
  ])('shows an error for frontmatter %j', async (frontmatter, errorText) => {
    resetSlide(frontmatter)
    await show()
    expect(run.get('[role="alert"]').text()).toContain(errorText)
    expect(run.get('[role="alert"]').text()).toContain(ID)
    expect(run.find('.scene').exists()).toBe(false)
    expect(run.findAll('button, [role="button"], [role="status"]')).toHaveLength(0)
  })
})

describe('when the slide is not being viewed', () => {
  const contexts: [string, () => void][] = [
    [
      'in print',
      () => {
        isPrintMode.value = true
      },
    ],
    [
      'in the presenter’s preview',
      () => {
        renderContext.value = 'previewNext'
      },
    ],
    [
      'in the overview',
      () => {
        renderContext.value = 'overview'
      },
    ],
    [
      'outside any slide',
      () => {
        renderContext.value = 'none'
      },
    ],
    [
      'in the background',
      () => {
        currentSlideNo.value = page.value + 1
      },
    ],
    [
      'in a hidden tab',
      () => {
        vi.spyOn(document, 'visibilityState', 'get').mockReturnValue('hidden')
      },
    ],
  ]

  describe.each(contexts)('%s', (_, enter) => {
    beforeEach(() => enter())

    it('has no controls', async () => {
      await show()
      expect(run.find('.scene').exists()).toBe(true)
      expect(run.findAll('button, a, input, [role="button"], [role="menu"], [tabindex]')).toHaveLength(0)
      await member('m1').trigger('click')
      expect(menu().exists()).toBe(false)
    })

    it('shows each click’s cue without timers or animation', async () => {
      await show()
      for (const cue of cuesOf(scenario).keys()) {
        clicks.value = cue
        await flushPromises()
        expect(digest(), `click ${cue}`).toBe(digestOfCue(cue))
        expect(at()).toBe(cueInstant(reference, cue))
      }
      expect(animate).not.toHaveBeenCalled()
      expect(vi.getTimerCount()).toBe(0)
    })
  })

  it.each(someOf(scenarios, 8).map(s => [s.id, s] as const))(
    '%s prints the frames computed in Node',
    async (id, printedScenario) => {
      isPrintMode.value = true
      resetSlide({ scenario: id })
      isPrintMode.value = true
      const expected = openRun(await prepare(printedScenario), printedScenario)
      await loadRenderer(printedScenario.world)
      await show()
      for (const [cue, caption] of cuesOf(printedScenario).entries()) {
        clicks.value = cue
        await flushPromises()
        expect(digest(), `click ${cue}`).toBe(digestOf(frameAt(expected, cueInstant(expected, cue))))
        expect(run.get('.run-caption p').text()).toBe(caption)
      }
    },
  )

  it('prints the console as a read-only strip at the clicks in panelAt', async () => {
    const recovery = scenarios.find(s => s.id === 'recovery')!
    resetSlide({ scenario: 'recovery', panel: 'console', panelAt: [1, 3] })
    isPrintMode.value = true
    await prepare(recovery)
    await loadRenderer(recovery.world)
    await show()
    await vi.dynamicImportSettled()
    const stripTexts: string[] = []
    for (const cue of [0, 1, 2, 3]) {
      clicks.value = cue
      await flushPromises()
      await vi.dynamicImportSettled()
      stripTexts.push(
        run.find('.console-strip').exists() ? run.get('.console-strip').text().replaceAll('\u00A0', ' ') : '',
      )
    }
    expect(stripTexts).toEqual([
      '',
      '$ etcdctl endpoint status → no leader',
      '',
      '$ etcdutl snapshot restore f.db ; etcd --name m4',
    ])
    expect(run.findAll('button, input, [tabindex]')).toHaveLength(0)
  })

  it('leaving the slide mid-transition stops playback at the cue', async () => {
    await show()
    await goTo(1, 300)
    expect(digest()).toBe('')
    currentSlideNo.value++
    await flushPromises()
    expect(digest()).toBe(digestOfCue(1))
    animate.mockClear()
    await pass(LONG)
    expect(animate).not.toHaveBeenCalled()
  })
})

describe('on the active slide', () => {
  it('a click plays to the next cue and pauses there', async () => {
    await show()
    expect(digest()).toBe(digestOfCue(0))
    for (const cue of [...cuesOf(scenario).keys()].slice(1)) {
      await goTo(cue, 50)
      expect(at(), `on the way to ${cue}`).toBeGreaterThanOrEqual(cueInstant(reference, cue - 1))
      expect(at(), `on the way to ${cue}`).toBeLessThan(cueInstant(reference, cue))
      expect(digest()).toBe('')
      await pass(LONG)
      expect(digest(), `click ${cue}`).toBe(digestOfCue(cue))
    }
    animate.mockClear()
    await pass(LONG)
    expect(animate).not.toHaveBeenCalled()
  })

  it('the playhead advances steadily', async () => {
    await show()
    await goTo(1, 0)
    const instants = [at()]
    for (let i = 0; i < 10; i++) {
      await pass(100)
      instants.push(at())
    }
    expect(instants).toEqual([...instants].sort((a, b) => a - b))
    expect(new Set(instants).size).toBeGreaterThan(5)
  })

  it('a click during a transition skips to its end and starts the next', async () => {
    await show()
    await goTo(1, 50)
    expect(at()).toBeLessThan(cueInstant(reference, 1))
    await goTo(2, 0)
    expect(at()).toBe(cueInstant(reference, 1))
    await pass(100)
    expect(at()).toBeGreaterThan(cueInstant(reference, 1))
    expect(at()).toBeLessThan(cueInstant(reference, 2))
    await goTo(1, 0)
    expect(digest()).toBe(digestOfCue(1))
  })

  it.each([
    ['back', 3, 2],
    ['to the start', 3, 0],
    ['two clicks on', 0, 2],
  ])('a jump (%s) is not animated', async (_, from, to) => {
    clicks.value = from
    await show()
    expect(digest()).toBe(digestOfCue(from))
    await goTo(to, 0)
    expect(digest()).toBe(digestOfCue(to))
    expect(animate).not.toHaveBeenCalled()
  })

  it('with reduced motion the next click is drawn at once', async () => {
    reduceMotion()
    await show()
    await goTo(1, 0)
    expect(digest()).toBe(digestOfCue(1))
    expect(animate).not.toHaveBeenCalled()
  })

  it('a slide opened at its third click shows it at once', async () => {
    clicks.value = 3
    await show()
    expect(digest()).toBe(digestOfCue(3))
    expect(animate).not.toHaveBeenCalled()
  })

  it('the caption is removed at the click, and the next is shown and announced on its cue', async () => {
    await show()
    const liveRegion = run.get('[aria-live="polite"]')
    const cues = cuesOf(scenario)
    for (const [cue, caption] of cues.entries()) {
      await goTo(cue, 20)
      expect(at() < cueInstant(reference, cue)).toBe(cue > 0)
      while (at() < cueInstant(reference, cue)) {
        expect(run.get('.run-caption').text()).toBe('')
        await pass(250)
      }
      await pass(LONG)
      expect(run.get('.run-caption').text()).toBe(caption)
      expect(run.get('[aria-live="polite"]').element).toBe(liveRegion.element)
      expect(liveRegion.text().startsWith(caption)).toBe(true)
    }
  })

  it('shows no caption while paused between two cues', async () => {
    await show()
    await goTo(1, 200)
    await run.get('[aria-label="Mettre en pause"]').trigger('click')
    expect(run.get('.run-caption').text()).toBe('')
  })

  it('the journal lists past events, newest first', async () => {
    await show()
    await goTo(2)
    const { rows } = frameAt(reference, cueInstant(reference, 2))
    const entries = run
      .get('[role="log"]')
      .findAll('li')
      .map(li => li.text().replace(/\s+/g, ' '))
    expect(entries).toEqual(journalOf(reference, rows, 9).map(e => `${clockText(e.at)} ${e.text}`.replace(/\s+/g, ' ')))
    expect(entries.length).toBeGreaterThan(3)
  })

  it('the journal filter works after the run was evicted from the cache', async () => {
    await show()
    await goTo(2)
    for (let seed = 100; seed < 120; seed++) runOf({ ...scenario, seed }, [])
    await run.get('.filter > button').trigger('click')
    await run.get('.choices button:last-child').trigger('click')
    const { rows } = frameAt(reference, cueInstant(reference, 2))
    const entries = run
      .get('[role="log"]')
      .findAll('li')
      .map(li => li.text().replace(/\s+/g, ' '))
    expect(entries).toEqual(
      journalOf(reference, rows, 9, world.groups!.at(-1)!.id).map(e =>
        `${clockText(e.at)} ${e.text}`.replace(/\s+/g, ' '),
      ),
    )
    expect(entries.length).toBeGreaterThan(0)
  })

  it('plays and pauses on demand', async () => {
    await show()
    await button('Lire la suite')!.trigger('click')
    await pass(1_500)
    expect(digest()).toBe('')
    await button('Mettre en pause')!.trigger('click')
    await pass(0)
    const paused = at()
    expect(paused).toBeGreaterThan(cueInstant(reference, 0))
    expect(digest()).toBe(digestAt(paused))
    await pass(LONG)
    expect(at()).toBe(paused)
    expect(button('Lire la suite')).toBeDefined()
  })

  it('leaves no timer or animation frame after unmounting', async () => {
    await show()
    await goTo(1, 100)
    run.unmount()
    expect(vi.getTimerCount()).toBe(0)
  })
})
