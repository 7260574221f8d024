/** What the slide `deja-etire` advises, played in the lab on every failure. Where chance decides, the worst counts. */
import { expect, it } from 'vitest'
import { composeFile } from '../../../sim/architecture/compose.ts'
import { failuresOf } from '../../../sim/architecture/failures.ts'
import { worstOf } from '../../../sim/architecture/harm.ts'
import { COMPARED, withSettings, type Architecture } from '../../../sim/architecture/settings.ts'
import { architectureFiles } from '../../../sim/catalogue/architecture-files.ts'
import { architectures } from '../../../sim/catalogue/architectures.ts'
import { architectureWith, measureFailure } from '../../../sim/catalogue/outcomes.ts'

const MINUTE = 60_000_000
const remedies = ['sameZone', 'releaseVip'] as const

/** For each failure: whether it needs a person or else how long it lasts, then what the database loses. */
const CASES: [string, Partial<Architecture>, Record<string, unknown>][] = [
  ['2/1 with both settings', { remedies }, { lostA: 'person lag', lostB: 'short none', linkCut: 'short none' }],
  ['2/1 without them', {}, { lostA: 'person lag', lostB: 'minutes none', linkCut: 'person none' }],
  [
    '3/0 with both settings',
    { remedies, controlPlanes: [3, 0, 0] },
    { lostA: 'person lag', lostB: 'short none', linkCut: 'short none' },
  ],
  [
    'a primary away from the majority',
    { remedies, controlPlanes: [1, 2, 0] },
    { lostA: 'minutes lag', lostB: 'person none', linkCut: 'minutes writes' },
  ],
  [
    '2/2, which the settings do not help',
    { remedies, controlPlanes: [2, 2, 0] },
    { lostA: expect.stringMatching(/^person/), lostB: 'person none', linkCut: 'person none' },
  ],
  [
    'a third vote without a copy of the database',
    { remedies, controlPlanes: [1, 1, 1] },
    {
      lostA: 'minutes lag',
      lostB: 'short none',
      lostC: 'short none',
      linkCut: 'short none',
      isolatedA: 'minutes writes',
    },
  ],
]

it.each(CASES)('plays %s', async (_, change, expected) => {
  const architecture = withSettings(COMPARED.twoOne, change)
  const file = composeFile(architecture, architectureFiles)
  const scenario = await architectureWith(file, architectures.assumed)
  const results: Record<string, string> = {}
  for (const failure of failuresOf(architecture)) {
    const worst = worstOf(await measureFailure(scenario, failure, architectures.assumed.vmStart))
    const duration = Math.max(worst.api!, worst.shop!) < MINUTE ? 'short' : 'minutes'
    results[failure] = `${worst.manual ? 'person' : duration} ${worst.databaseLoss}`
  }
  expect(results).toEqual(expected)
})
