import { expect, it } from 'vitest'
import { withoutRegionMarks } from './region-marks.ts'

it.each(['\n', '\r\n'])('removes only the marks from a file whose lines end in %j', ending => {
  const kept = ['spec:', '', '  # region and zone are labels', '  region: paris']
  const file = ['# region all', ...kept, '  # endregion all'].join(ending)
  expect(withoutRegionMarks(file)).toBe(kept.join(ending) + ending)
})

it.each(['utf8', 'latin1'] as const)(
  'removes a mark that follows a byte order mark, in a file read as %s',
  encoding => {
    expect(withoutRegionMarks(Buffer.from('\uFEFF# region all\r\nspec:\r\n').toString(encoding))).toBe('spec:\r\n')
  },
)
