/** Setting and resetting the timer, and undoing both. */
import { mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { defineComponent, h } from 'vue'
import { STOPPED_TIMER } from '../../core/speaker/pacing.ts'
import { sharedState } from '../../composables/slidev.ts'
import { setTimer } from './timer.ts'
import { trackVisits, EMPTY_VISIT_LOG, startRehearsal, useVisitLog } from './visits.ts'
import { currentSlideNo, slides } from '../../tests/support/slidev-client.ts'
import TimerSetting from './TimerSetting.vue'
import { usePacing } from './usePacing.ts'

const MINUTE = 60_000
let talk: ReturnType<typeof usePacing>
let form: VueWrapper

beforeEach(() => {
  vi.useFakeTimers({ now: new Date(2026, 10, 12, 14, 0) })
  // Three slides of seventeen minutes.
  slides.value = [1, 2, 3].map(no => ({ no, meta: { slide: { title: `Titre ${no}`, frontmatter: { minutes: 17 } } } }))
  currentSlideNo.value = 1
  useVisitLog().value = EMPTY_VISIT_LOG
  form = mount(
    defineComponent({
      setup() {
        trackVisits()
        talk = usePacing()
        return () => h(TimerSetting, { talk })
      },
    }),
  )
})
afterEach(() => {
  setTimer(STOPPED_TIMER)
  form.unmount()
  vi.useRealTimers()
})

async function type(label: string, text: string): Promise<void> {
  await form
    .findAll('label')
    .find(each => each.text().startsWith(label))!
    .get('input')
    .setValue(text)
  await form.get('form').trigger('submit')
}
const isClosed = () => form.getComponent(TimerSetting).emitted('close') !== undefined

async function advanceMinutes(minutes: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(minutes * MINUTE)
}

describe('setting the timer', () => {
  it('a running timer continues from the typed remaining time', async () => {
    talk.toggle()
    await advanceMinutes(5)
    await type('Reste', '37:20')
    expect([talk.remaining.value, isClosed()]).toEqual(['37:20', true])
    await advanceMinutes(1)
    expect(talk.remaining.value).toBe('36:20')
  })

  it('a stopped timer is paused at the typed remaining time', async () => {
    await type('Reste', '45')
    await advanceMinutes(1)
    expect([talk.remaining.value, talk.status.value]).toEqual(['45:00', 'paused'])
  })

  it('counts from a start time in the past', async () => {
    await advanceMinutes(20)
    await type('ou début', '14h05')
    expect([talk.remaining.value, talk.status.value]).toEqual(['36:00', 'running'])
  })

  it('starts automatically at a start time in the future', async () => {
    await type('ou début', '14:10')
    expect([talk.remaining.value, talk.paceLabel.value]).toEqual(['51:00', 'début à 14:10'])
    await advanceMinutes(12)
    expect([talk.remaining.value, talk.paceLabel.value]).toEqual(['49:00', 'à l’heure'])
  })

  it.each([
    ['Reste', 'bientôt', 'Une durée'],
    ['Reste', '52:00', '51:00 au plus'],
    ['ou début', '25:00', 'Une heure'],
  ])('%s “%s” shows an error and leaves the timer unchanged', async (label, text, expectedError) => {
    talk.toggle()
    await advanceMinutes(5)
    await type(label, text)
    expect(form.get('[role="alert"]').text()).toContain(expectedError)
    expect([talk.remaining.value, isClosed()]).toEqual(['46:00', false])
  })

  it('preserves the durations of slides already shown', async () => {
    talk.toggle()
    await advanceMinutes(5)
    currentSlideNo.value = 2
    await advanceMinutes(5)
    await type('Reste', '30:00')
    expect(talk.pacing.value.chapters[0].spentSeconds).toBe(600)
  })

  it('goes on recording slides after the same start time is typed twice', async () => {
    await advanceMinutes(5)
    await type('ou début', '14:00')
    await type('ou début', '14:00')
    currentSlideNo.value = 2
    expect(talk.visitLog.value.visits.map(({ slide }) => slide)).toEqual(['1', '2'])
  })
})

describe('undo', () => {
  const presses: Readonly<Record<string, () => void>> = {
    '« Remettre à zéro » and « Nouvelle séance »': () => talk.reset(),
    'Slidev’s own reset': () => {
      sharedState.timer = { status: 'stopped', slides: {}, startedAt: 0, pausedAt: 0 }
    },
    '« Commencer, chronomètre à zéro »': () => startRehearsal(talk.visitLog, '2'),
    'a wrong time': () => talk.setRemaining(60),
  }

  it.each(Object.keys(presses))('restores the timer after: %s', async press => {
    startRehearsal(talk.visitLog, '1')
    await advanceMinutes(10)
    currentSlideNo.value = 2
    await advanceMinutes(3)
    const { visits, rehearsal } = talk.visitLog.value
    presses[press]()
    expect(talk.remaining.value).not.toBe('38:00')
    await advanceMinutes(2)
    await form
      .findAll('button')
      .find(each => each.text() === 'Revenir à 36:00')!
      .trigger('click')
    expect([talk.remaining.value, talk.status.value]).toEqual(['36:00', 'running'])
    expect(talk.visitLog.value).toMatchObject({ visits, rehearsal })
  })

  it('is not offered when there is nothing to restore', async () => {
    talk.reset()
    talk.toggle()
    await advanceMinutes(1)
    expect(talk.remainingAfterUndo.value).toBeNull()
  })
})
