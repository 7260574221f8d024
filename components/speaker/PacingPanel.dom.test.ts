import { mount } from '@vue/test-utils'
import { expect, it, onTestFinished } from 'vitest'
import { defineComponent, h } from 'vue'
import { STOPPED_TIMER } from '../../core/speaker/pacing.ts'
import { currentSlideNo, slides } from '../../tests/support/slidev-client.ts'
import PacingPanel from './PacingPanel.vue'
import { setTimer } from './timer.ts'
import { usePacing } from './usePacing.ts'
import { EMPTY_VISIT_LOG, useVisitLog } from './visits.ts'

const KEY = 'Deux sites, trois voix / · répétitions'

it('adds a rehearsal to all the earlier ones, however many', async () => {
  const earlier = Array.from({ length: 100 }, (_, startedAt) => ({ startedAt, seconds: { intro: 5 } }))
  localStorage.setItem(KEY, JSON.stringify(earlier))
  slides.value = [{ no: 1, meta: { slide: { title: 'Titre', frontmatter: { minutes: 1 } } } }]
  currentSlideNo.value = 1
  useVisitLog().value = EMPTY_VISIT_LOG
  const panel = mount(
    defineComponent(() => {
      const talk = usePacing()
      return () => h(PacingPanel, { talk })
    }),
  )
  onTestFinished(() => {
    panel.unmount()
    setTimer(STOPPED_TIMER)
    localStorage.clear()
  })
  for (const label of ['Commencer', 'Terminer'])
    await panel
      .findAll('button')
      .find(button => button.text().startsWith(label))!
      .trigger('click')
  expect(JSON.parse(localStorage.getItem(KEY)!)).toEqual([...earlier, expect.any(Object)])
})
