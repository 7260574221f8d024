import { expect, it, onTestFinished, vi } from 'vitest'
import { effectScope, nextTick } from 'vue'
import { deckId } from '../../composables/slidev.ts'
import { createBroadcastBus } from '../../tests/support/fake-broadcast.ts'
import { shareValue } from '../windows/shared-value.ts'
import { shareSkippedSlides } from './shared-skips.ts'
import { EMPTY_VISIT_LOG, useVisitLog } from './visits.ts'

const bus = createBroadcastBus()
vi.mock('../windows/channel.ts', () => ({ openChannel: (name: string) => bus.channel(name) }))

it('slides that one device drops or restores are so on the other', async () => {
  const scope = effectScope()
  scope.run(shareSkippedSlides)
  onTestFinished(() => scope.stop())
  const phone = shareValue<string[]>(`${deckId} · skipped slides`, [])
  phone.set(['kafka'])
  bus.deliver()
  await nextTick()
  expect(useVisitLog().value.skipped).toEqual(['kafka'])
  useVisitLog().value = EMPTY_VISIT_LOG
  await nextTick()
  bus.deliver()
  expect(phone.value.value).toEqual([])
})
