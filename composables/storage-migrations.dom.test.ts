/** Rehearsals, won challenges and replay settings survive a change of the deck's title. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

const SHIPPED_TITLE = 'Deux sites, trois voix'

const save = (deck: string, name: string, value: unknown) =>
  localStorage.setItem(`${deck} · ${name}`, JSON.stringify(value))

beforeEach(() => {
  vi.resetModules()
  vi.doMock('./slidev.ts', () => ({ deckId: 'Present title /' }))
})
afterEach(() => {
  vi.doUnmock('./slidev.ts')
  vi.resetModules()
  localStorage.clear()
})

it('merges rehearsals saved under other titles, without duplicates, and ignores a deck at another path', async () => {
  const { useRehearsals } = await import('../components/speaker/rehearsal.ts')
  const rehearsal = (startedAt: number) => ({ startedAt, seconds: { intro: 5 } })
  save(`${SHIPPED_TITLE} /`, 'répétitions', [rehearsal(2)])
  save('Another title /', 'répétitions', [rehearsal(1), rehearsal(2)])
  save('Another title /other/', 'répétitions', [rehearsal(3)])
  expect(useRehearsals().value).toEqual([rehearsal(1), rehearsal(2)])
  expect(useRehearsals().value).toEqual([rehearsal(1), rehearsal(2)])
  expect(Object.keys(localStorage)).toHaveLength(2)
})

it('keeps the challenges won under every title, and leaves an entry that holds something else', async () => {
  const { useWonChallenges } = await import('../components/lab/won-challenges.ts')
  save('Former title /', 'challenges', ['a', 'b'])
  save('Present title /', 'challenges', ['b', 'c'])
  save('Another program /', 'challenges', 7)
  expect(useWonChallenges().value).toEqual(['a', 'b', 'c'])
  expect(Object.keys(localStorage).sort()).toEqual([
    'Another program / · challenges',
    `${SHIPPED_TITLE} / · challenges`,
  ])
})

it('keeps the replay settings of the present title rather than older ones', async () => {
  const { usePreferences } = await import('../components/site/preferences.ts')
  const settings = { position: { alias: '', click: 0 }, isShort: false, readsAloud: false, bets: {} }
  save('Present title /', 'replay', { ...settings, speed: 2 })
  save('Former title /', 'replay', { ...settings, speed: 1.5 })
  save(`${SHIPPED_TITLE} /`, 'replay', { ...settings, speed: 0.75 })
  expect(usePreferences().value.speed).toBe(2)
})
