/** A talk of 30 slides, followed by its appendix. */
import { afterEach, expect, it, vi } from 'vitest'
import { nextTick } from 'vue'

vi.mock('../windows/channel.ts', () => ({ openChannel: () => ({ postMessage() {}, addEventListener() {} }) }))

afterEach(() => {
  localStorage.clear()
  vi.useRealTimers()
})

/** Loads the only window. Each step is a jump (`G12`), Backspace (`<`), or a move to a slide and click (`12.1`). */
async function openAt(no: number, slideCount = 40) {
  vi.resetModules()
  const { slides, currentSlideNo, clicks, useNav } = await import('../../tests/support/slidev-client.ts')
  const { useJump, rememberPlaceInTalk, clearJumps } = await import('./useJump.ts')
  slides.value = Array.from({ length: slideCount }, (_, i) => ({
    no: i + 1,
    meta: { slide: { frontmatter: { appendix: i >= 30 } } },
  }))
  currentSlideNo.value = no
  rememberPlaceInTalk()
  /** Returns where each Backspace led. */
  async function play(steps: string): Promise<string> {
    const returns: string[] = []
    for (const step of steps.split(' ')) {
      const [slide, click] = step.replace('G', '').split('.').map(Number)
      if (step === '<') useJump().jumpBack()
      else if (step.startsWith('G')) useJump().jumpTo(slide)
      else await useNav().go(slide, click)
      await nextTick()
      if (step === '<') returns.push(`${currentSlideNo.value}.${clicks.value}`)
    }
    return returns.join(' ')
  }
  return { play, clearJumps }
}

it.each([
  ['walks back through the jumps, then stays', '20.1 G5 G12 G5 G28 < < < < <', '5.0 12.0 5.0 20.1 20.1'],
  ['returns after an answer of a few slides', '20.1 G5 6.0 7.2 G12 13.1 < <', '7.2 20.1'],
  ['leaves the appendix in one press', '20.1 G5 G31 G39 < < <', '5.0 20.1 20.1'],
  ['passes over the appendix', '20.1 G31 G5 < <', '20.1 20.1'],
  ['returns from an appendix opened by a link', '20.1 G5 5.2 35.0 36.0 < <', '5.2 20.1'],
  ['forgets a question that is over', '20.1 G5 < 21.2 G12 < <', '20.1 21.2 21.2'],
  ['forgets a jump from which the talk went on', 'G10 20.1 G5 < <', '20.1 20.1'],
  ['undoes a press made long after a jump', '2.1 G10 20.1 < < <', '2.1 20.1 20.1'],
])('Backspace %s', async (_, steps, returns) => {
  expect(await (await openAt(1)).play(steps)).toBe(returns)
})

it('keeps the jumps across a reload', async () => {
  await (await openAt(1)).play('20.1 G5 G12')
  expect(await (await openAt(12)).play('< <')).toBe('5.0 20.1')
})

it.each([
  ['an earlier slide', 'G5 <'],
  ['the appendix, opened by a link', '35.0 <'],
  ['a press made long after a jump', '< <'],
])('puts the figures back as they were after %s', async (_, steps) => {
  const { play } = await openAt(2)
  const { figureOverrides, setFigureOverrides, clearFigureOverrides } = await import('../player/playback/overrides.ts')
  const figures = { pari: { slideNo: 20, click: 1, value: '3/2' } }
  await play('G10 20.1')
  setFigureOverrides(figures)
  const [away, back] = steps.split(' ')
  await play(away)
  clearFigureOverrides()
  expect([await play(back), figureOverrides()]).toEqual(['20.1', figures])
})

it.each(['a new session', 'a day', 'a change of the slides'])('forgets them after %s', async cause => {
  const { play, clearJumps } = await openAt(20)
  await play('G35')
  if (cause === 'a new session') clearJumps()
  if (cause === 'a day') vi.setSystemTime(Date.now() + 86_400_000)
  expect(await (await openAt(35, cause === 'a change of the slides' ? 39 : 40)).play('<')).toBe('30.0')
})
