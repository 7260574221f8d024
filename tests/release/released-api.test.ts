/** The package API keeps the field names and types, or `Shape`, that past releases gave its results and frames. */
import { describe, expect, it } from 'vitest'
import * as api from '../../sim/index.ts'
import { sampleForSuite } from '../support/amount.ts'
import { readFixture } from '../support/released/fixtures.ts'
import { RELEASES, releasesSince } from '../support/released/releases.ts'
import { breakingChanges, shapeOf, type Shape } from '../support/shapes.ts'

const apiReleases = [...sampleForSuite(releasesSince('594a066').slice(0, -2), 1), ...RELEASES.slice(-2)]

describe.each(apiReleases)('the package API of %s', release => {
  const released = readFixture<{ api: Shape; frames: Record<string, Shape> }>(`${release}/package`)
  const files = readFixture<api.Scenario[]>(`${release}/scenarios`)

  it('keeps its functions and the fields of their results', async () => {
    const run = await api.openRun('election')
    const current = shapeOf([
      { ...api, run, cues: run.cues(), end: run.end(), report: run.report() },
      // The tests' catalogue is frozen, so the fields that scenarios gained later come from the release's files.
      {
        scenarios: files,
        run: await api.openRun(files.find(({ id }) => id === 'election')!),
      },
    ])
    expect(breakingChanges(released.api, current)).toEqual([])
  })

  it.each(Object.keys(released.frames))(
    'plays the released %s scenarios and keeps the fields of their frames',
    async world => {
      const runs = await Promise.all(files.filter(file => file.world === world).map(file => api.openRun(file)))
      const frames = runs.flatMap(run => run.cues().map(cue => run.frameAt(Math.ceil(cue.ms))))
      expect(breakingChanges(released.frames[world], shapeOf(frames))).toEqual([])
    },
  )
})
