import { expect, it } from 'vitest'
import { threeSites } from '../../../tests/support/sim/platform/helpers.ts'
import { validateDescription } from './description-schema.ts'

it.each([
  ['requests', 'service.workload'],
  ['entry-point', 'service'],
  ['storage', 'stretched'],
  ['spread', 'application'],
  ['unknown', 'requests'],
])('refuses the drawing %s for a bare cluster, and names %s', (drawing, missing) => {
  expect(validateDescription({ ...threeSites(1, 1), settings: { drawing } })).toContain(missing)
})
