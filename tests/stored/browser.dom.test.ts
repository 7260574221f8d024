/** Browser storage captured from past releases is still read in full, under the keys that the release used. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { effectScope } from 'vue'
import type { Rehearsal } from '../../components/speaker/rehearsal.ts'
import { withChoice } from '../../sim/run/choices.ts'
import { frozenScenario } from '../support/scenarios.ts'
import { readStored } from './read.ts'

/**
 * Starts every storage key. The French names that follow are 'séance' (simulation states), 'répétitions' (rehearsals),
 * 'passages' (slide visits) and 'chronomètre' (timer).
 */
const PREFIX = 'Deux sites, trois voix / · '
const scope = effectScope()
/** Oldest first. */
const RELEASES = ['36fe56c', '594a066', '53439ae0', 'd61fc179', '5e33a1bd', 'aaf31d1a', 'e819cf64']
const releasesSince = (first: string) => RELEASES.slice(RELEASES.indexOf(first))
/** Its `localStorage` and `sessionStorage`, with each value parsed. */
const storageOf = (release: string) => JSON.parse(readStored(`browser/${release}.json`))

function fill(storage: Storage, values: object): void {
  for (const [key, value] of Object.entries(values)) storage.setItem(key, JSON.stringify(value))
}

describe.each(RELEASES)('localStorage of %s', release => {
  const fixture = storageOf(release).localStorage
  const stored = (name: string) => fixture[PREFIX + name]
  // The first release identified slides by title or number instead of alias.
  const needsMigration = release === '36fe56c'

  beforeEach(() => {
    // Sessions and timers expire, so read them shortly after they were saved.
    vi.useFakeTimers({ now: stored('séance').savedAt + 60_000 })
    vi.resetModules()
    fill(localStorage, fixture)
  })
  afterEach(() => {
    vi.useRealTimers()
    localStorage.clear()
  })

  it('keeps all rehearsal times, by slide alias', async () => {
    const { useRehearsals } = await import('../../components/speaker/rehearsal.ts')
    const [loaded] = scope.run(() => useRehearsals())!.value
    const [saved] = stored('répétitions')
    const total = ({ seconds }: Rehearsal) => Object.values(seconds).reduce((sum, time) => sum + time, 0)
    expect(loaded.startedAt).toBe(saved.startedAt)
    expect(total(loaded)).toBeCloseTo(total(saved), 6)
    expect(Object.keys(loaded.seconds).filter(slide => !/^[a-z0-9-]+$/.test(slide))).toEqual([])
    // 'leader-perdu' is the alias of what was then the 32nd slide.
    if (needsMigration) expect(loaded.seconds['leader-perdu']).toBe(Object.values(saved.seconds)[31])
    else expect(loaded).toEqual(saved)
  })

  it('keeps the visits of a rehearsal in progress', async () => {
    const { useVisitLog } = await import('../../components/speaker/visits.ts')
    const { visits, ...rest } = stored('passages')
    const aliases = ['accueil', 'site-eteint', 'contexte', 'disponibilite', 'disponible', 'leader-perdu']
    expect(scope.run(() => useVisitLog())!.value).toEqual({
      ...rest,
      visits: needsMigration ? aliases.map((slide, i) => ({ at: visits[i].at, slide })) : visits,
    })
  })

  it('keeps the timer', async () => {
    const { deckId, sharedState } = await import('../../composables/slidev.ts')
    const { persistTimer } = await import('../../components/speaker/timer.ts')
    scope.run(() => persistTimer(deckId))
    expect(sharedState.timer).toEqual(stored('chronomètre').timer)
  })

  // A session expires after three hours, so the first release's, which names slides by number, is not converted.
  if (needsMigration) return

  it('keeps the actions applied to a run', async () => {
    const { openSession } = await import('../../components/windows/session.ts')
    const { deckId } = await import('../../composables/slidev.ts')
    const { toStoredPlayback } = await import('../../components/player/playback/stored-playback.ts')
    const session = openSession({
      deck: deckId,
      storage: localStorage,
      isPresenter: () => true,
      position: () => ({ no: 1, clicks: 0 }),
      navigate: () => {},
    })
    const { runs } = stored('séance')
    const restored = Object.entries(session.playbacks).map(([key, playback]) => [key, toStoredPlayback(playback)])
    expect(Object.fromEntries(restored)).toEqual(runs)
    session.close()
  })
})

it.each(releasesSince('53439ae0'))('keeps the challenges won and the replay settings of %s', async release => {
  const fixture = storageOf(release).localStorage
  vi.resetModules()
  fill(localStorage, fixture)
  const { useWonChallenges } = await import('../../components/lab/won-challenges.ts')
  const { usePreferences } = await import('../../components/site/preferences.ts')
  expect(scope.run(() => [useWonChallenges().value, usePreferences().value])).toEqual([
    fixture[`${PREFIX}challenges`],
    fixture[`${PREFIX}replay`],
  ])
})

it.each(releasesSince('594a066'))(
  'restores the runs of the reading page from the sessionStorage of %s',
  async release => {
    const fixture = storageOf(release).sessionStorage
    fill(sessionStorage, fixture)
    const { loadPlayback } = await import('../../components/player/playback/persisted-runs.ts')
    const { toStoredPlayback } = await import('../../components/player/playback/stored-playback.ts')
    const keys = Object.keys(fixture).filter(key => key.startsWith(`${PREFIX}diapositive-`))
    expect(keys).not.toEqual([])
    for (const key of keys) expect(toStoredPlayback(loadPlayback(key.slice(PREFIX.length))!)).toEqual(fixture[key])
  },
)

it('stays at the first cue for the choice under which the article of aaf31d1a stored a reader’s actions', () => {
  const scenario = frozenScenario('leader-lost')
  const firstCue = scenario.story.findIndex(step => 'cue' in step)
  expect(withChoice(scenario, '(attente)').story).toEqual(scenario.story.slice(0, firstCue + 1))
})
